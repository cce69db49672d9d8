"use strict";
const byId = id => document.getElementById(id);
const run = JSON.parse(byId("run").textContent), last = run.frames.length - 1;
const slider = byId("slider"), speed = byId("speed"), link = byId("link");
const lines = Array.from({length: run.rows}, () => byId("screen").appendChild(document.createElement("div")));
const notable = run.frames.flatMap((frame, index) => frame[1] ? [index] : []);
let rows = lines.map(() => []), drawn = [], position = 0, timer = null;

// Frames share the rows that did not change.
const screens = run.frames.map(([, , ...changes]) => {
  rows = rows.slice();
  for (const [y, start, count, ...added] of changes) (rows[y] = rows[y].slice()).splice(start, count, ...added);
  return rows;
});

// A glyph outside ASCII may come from another font, so each is held to the width of its cells.
function spans([text, cells, role, classes]) {
  return text.match(/[ -~]+|[^]/gu).map((part, _, parts) => {
    const span = document.createElement("span");
    span.textContent = part;
    span.className = classes;
    span.style.setProperty("--ink", `var(--ink${role})`);
    span.style.width = `${parts.length == 1 ? cells : [...part].length}ch`;
    return span;
  });
}

function show(index) {
  position = Math.max(0, Math.min(last, index));
  screens[position].forEach((row, y) => {
    if (row != drawn[y]) lines[y].replaceChildren(...row.flatMap(number => spans(run.pieces[number])));
  });
  drawn = screens[position];
  slider.value = position;
  link.href = `#${position}`;
  link.textContent = `step ${position} of ${last}`;
}

function stopAt(index) {
  clearInterval(timer);
  timer = null;
  byId("play").firstChild.textContent = "Play";
  show(index);
}

// Browsers limit how often the address may change, so playing and dragging leave it alone.
function go(index) {
  stopAt(index);
  try { history.replaceState(null, "", link.href); } catch { /* A sandboxed frame has no address to change. */ }
}

function play() {
  stopAt(position == last ? 0 : position);
  const from = position, start = performance.now();
  byId("play").firstChild.textContent = "Pause";
  timer = setInterval(() => {
    const index = from + Math.floor((performance.now() - start) * speed.value / 1000);
    if (index >= last) go(last); else show(index);
  }, 25);
}

function followAddress() {
  const wanted = /^#(\d+)$/.exec(location.hash);
  stopAt(wanted ? Number(wanted[1]) : run.frames.findIndex(frame => frame[0] >= run.opening));
}

const actions = new Map([
  [" ", () => timer ? go(position) : play()],
  [".", () => go(position + 1)], ["ArrowRight", () => go(position + 1)],
  [",", () => go(position - 1)], ["ArrowLeft", () => go(position - 1)],
  ["g", () => go(0)], ["G", () => go(last)],
  [">", () => go(notable.find(index => index > position) ?? position)],
  ["<", () => go(notable.filter(index => index < position).pop() ?? position)],
]);
addEventListener("keydown", event => {
  if (event.ctrlKey || event.metaKey || event.altKey || !actions.has(event.key)) return;
  event.preventDefault();
  actions.get(event.key)();
});
// Firefox would also click the focused button.
addEventListener("keyup", event => { if (event.key == " ") event.preventDefault(); });
addEventListener("hashchange", followAddress);
for (const button of document.querySelectorAll("button")) button.onclick = actions.get(button.dataset.key);
for (const rate of [...new Set([1, 2, 5, 10, 20, 50, 100, 500, run.speed])].sort((a, b) => a - b)) {
  speed.add(new Option(`${rate} steps/s`, rate, false, rate == run.speed));
}
speed.onchange = () => { if (timer) play(); };
slider.max = last;
slider.oninput = () => stopAt(Number(slider.value));
slider.onchange = () => go(Number(slider.value));
followAddress();
