"""The page of `headway record` in Chromium, against the stills of the same run. Called by `browser`."""

import json
import pathlib
import subprocess
import sys
import tempfile

from chromium import Tab

ROWS = "[...document.querySelectorAll('#screen div')]"
PAUSED = "document.getElementById('play').textContent.startsWith('Play')"
TITLE = "</title></script><script>alert(1)</script>"
# Names of nodes and effects cannot contain a slash or U+2028, so an error and the file's name have those.
NAMES = ["<!--<script>", "\"'&amp;\\", "支払い💳", "<img src=x>"]
HOSTILE = f"""
name: {json.dumps(TITLE)}
nodes:
  web: {{kind: client, do: [{{call: NAME0, retry: 1}}]}}
  NAME0: {{do: [{{call: NAME1}}]}}
  NAME1: {{do: [{{call: NAME2}}]}}
  NAME2: {{do: [{{effect: NAME3}}, {{fail: {json.dumps(TITLE)}}}]}}
"""


def complaints(tab: Tab) -> list[object]:
    kinds = ("Log.entryAdded", "Runtime.exceptionThrown", "Runtime.consoleAPICalled")
    return [event["params"] for event in tab.events if event["method"] in kinds]


class Checks:
    def __init__(self, headway: str, tab: Tab, folder: pathlib.Path) -> None:
        self.headway, self.tab, self.folder = headway, tab, folder
        self.passed = self.failed = 0

    def expect(self, claim: str, seen: object, wanted: object = True) -> None:
        if seen == wanted:
            self.passed += 1
        else:
            self.failed += 1
            print(f"FAIL  {claim}: {seen!r}, not {wanted!r}")

    def record(self, *arguments: str) -> str:
        return subprocess.run([self.headway, "record", *arguments], stdout=subprocess.PIPE, check=True).stdout.decode()

    def open(self, *arguments: str) -> str:
        page = self.folder / "run.html"
        self.record(*arguments, "-o", str(page))
        self.tab.open(page.as_uri())
        return page.as_uri()

    def step(self) -> int:
        return int(self.tab.value("document.getElementById('slider').value"))

    def expect_still(self, run: list[str], step: int) -> None:
        """The page has the rows of the lab above its key bar and status line."""
        still = self.record(*run, "--still", "text", "--step", str(step)).split("\n")[:-3]
        shown = [row.rstrip(" ") for row in self.tab.value(f"{ROWS}.map(row => row.textContent)")]
        self.expect(f"the screen at step {step}", shown, still)

    def controls(self, run: list[str]) -> None:
        tab, address = self.tab, self.open(*run)
        last = int(tab.value("document.getElementById('slider').max"))
        for keys, step in [(",", 0), ("...", 3), (",", 2), ("G.", last), (",,", last - 2), ("g", 0)]:
            tab.type(keys)
            self.expect(f"the address after {keys}", tab.value("location.hash"), f"#{step}")
            self.expect_still(run, step)
        tab.type(">")
        event = self.step()
        tab.type("><")
        self.expect("> skips to an event, and < returns to it", (1 < event < last, self.step()), (True, event))
        tab.click("[data-key='.']")
        self.expect("the button for a step", self.step(), event + 1)
        tab.type(" ")
        self.expect("Space plays, also on a focused button", tab.value(PAUSED), False)
        tab.click("#play")
        self.expect("the button pauses", tab.value(PAUSED))
        tab.click("#slider")
        self.expect("the middle of the slider", abs(self.step() - last / 2) <= 1)
        self.expect_still(run, self.step())
        tab.value("document.getElementById('speed').value = 500")
        tab.type(" ")
        tab.value(f"new Promise(done => setInterval(() => {PAUSED} && done(), 20))")
        self.expect("playing stops at the end", self.step(), last)
        for link, step in [("#37", 37), ("#99999", last), ("#<b>", 0)]:
            tab.open(address + link)
            self.expect(f"the link {link}", self.step(), step)
        self.open(*run, "--step", "12")
        self.expect("--step", self.step(), 12)

    def colours(self) -> None:
        for scheme in ("light", "dark"):
            self.tab.call("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": scheme}])
            paper, ink = (
                int(self.tab.value(f"getComputedStyle({element}.match(/\\d+/)[0]"))
                for element in ("document.documentElement).backgroundColor", f"{ROWS}[0].firstChild).color")
            )
            self.expect(f"contrast in {scheme}", (paper - ink if scheme == "light" else ink - paper) > 150)

    def names(self) -> None:
        design, text = self.folder / "a\u2028b.yaml", HOSTILE
        for number, name in enumerate(NAMES):
            text = text.replace(f"NAME{number}", json.dumps(name, ensure_ascii=False))
        design.write_text(text, encoding="utf-8")
        run = [str(design), "--size", "160x48"]
        self.open(*run)
        self.tab.type("G")
        self.expect_still(run, self.step())
        shown = ""
        for _ in range(self.step()):
            shown += self.tab.value("document.getElementById('screen').textContent")
            self.tab.type(",")
        self.expect("names that are missing", [name for name in [TITLE, *NAMES] if name not in shown], [])
        self.expect("the title", self.tab.value("document.title").startswith(TITLE))
        self.expect("scripts and images", self.tab.value("document.querySelectorAll('script, img').length"), 2)
        ends = self.tab.value(f"{ROWS}.map(row => row.lastChild.getBoundingClientRect().right)")
        self.expect("rows with wide characters end with the others", max(ends) - min(ends) < 4)

    def silence(self) -> None:
        """No request but for the page, and nothing in the console. Then the policy must stop a foreign script."""
        events = self.tab.events
        requests = [e["params"]["request"]["url"] for e in events if e["method"] == "Network.requestWillBeSent"]
        self.expect("requests", set(requests), {(self.folder / "run.html").as_uri()})
        self.expect("the console", complaints(self.tab), [])
        script = "Object.assign(document.createElement('script'), {text: 'window.ran = 1'})"
        self.expect("another script", self.tab.value(f"document.body.append({script}); window.ran"), None)


def main() -> None:
    headway, browser = sys.argv[1:]
    design = pathlib.Path(__file__).resolve().parents[2] / "Graphs/ticket-sales/retries-without-keys.yaml"
    run = [str(design), "--scenario", "payment-reply-is-lost", "--size", "160x48"]
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as name:
        folder = pathlib.Path(name)
        tab = Tab(browser, folder)
        checks = Checks(headway, tab, folder)
        try:
            checks.open(*run)
            if not tab.value(f"{ROWS}.length"):
                sys.exit(f"the player did not start: {complaints(tab)}")
            checks.controls(run)
            checks.colours()
            checks.names()
            checks.silence()
        finally:
            tab.close()
    print(f"browser: {checks.passed} passed, {checks.failed} failed")
    sys.exit(1 if checks.failed else 0)


if __name__ == "__main__":
    main()
