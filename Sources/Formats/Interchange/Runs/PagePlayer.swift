/// The parts of a `RunPage` that are the same for every run. None of them holds text from a design.
enum PagePlayer {
  /// Allows no request, and no script but `script`. `Scripts/check-formats browser` prints the hash after an edit.
  static let policy =
    "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'; "
    + "script-src 'sha256-sr3Lb82H6LFVmZlGalY2xWfsfXc8/RzxaqSYeMEIdPQ='"

  static let style = """
    :root { color-scheme: light dark; background: var(--paper); color: var(--ink0); font: 14px system-ui, sans-serif; }
    body { margin: 12px auto; width: fit-content; }
    #screen { font-family: "DejaVu Sans Mono", Menlo, Consolas, monospace; white-space: pre; line-height: 1.17;
      font-size: clamp(8px, min((100vw - 40px) / var(--columns) / 0.61, (100vh - 100px) / var(--rows) / 1.17), 18px); }
    #screen div { height: 1.17em; }
    #screen span { display: inline-block; vertical-align: top; color: var(--ink); font-variant-ligatures: none; }
    .b { font-weight: bold; }
    .u { text-decoration: underline; }
    .d { opacity: 0.8; }
    #screen .r { color: var(--paper); background: var(--ink); }
    nav { display: flex; flex-wrap: wrap; gap: 6px; align-items: center; margin-top: 10px; }
    button, select { font: inherit; padding: 3px 8px; color: inherit; background: var(--paper);
      border: 1px solid var(--ink1); border-radius: 4px; }
    button:hover { border-color: var(--ink2); }
    #play { min-width: 8em; }
    #slider { flex: 1; min-width: 12em; }
    #link { color: var(--ink2); min-width: 9em; text-align: right; font-variant-numeric: tabular-nums; }
    kbd { color: var(--ink1); }
    """

  static let markup = """
    <main id="screen" aria-label="The screen of the lab at this step"></main>
    <noscript>This recording needs JavaScript.</noscript>
    <nav>
    <button data-key="g">Start <kbd>g</kbd></button>
    <button data-key="&lt;">Previous event <kbd>&lt;</kbd></button>
    <button data-key=",">Back <kbd>,</kbd></button>
    <button data-key=" " id="play"><span>Play</span> <kbd>Space</kbd></button>
    <button data-key=".">Step <kbd>.</kbd></button>
    <button data-key="&gt;">Next event <kbd>&gt;</kbd></button>
    <button data-key="G">End <kbd>G</kbd></button>
    <select id="speed" aria-label="Speed"></select>
    <input type="range" id="slider" min="0" aria-label="Step">
    <a id="link" title="A link to this step"></a>
    </nav>
    """

  static let script = #"""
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
    """#
}
