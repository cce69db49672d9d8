"""The program under test, in a folder and an environment of its own."""

import json
import os
import pty
import select
import shlex
import subprocess
import time

# Only for a program that hangs. Beside the tests, a command may get a twentieth of a core.
DEADLINE_SECONDS = 900


class Program:
    def __init__(self, executable, folder):
        self.executable = executable
        self.folder = folder

    def write(self, path, text):
        file = self.folder / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text, encoding="utf-8")
        return file

    def run(self, line, typed="", **variables):
        return subprocess.run(
            **self._process(line, variables),
            input=typed,
            capture_output=True,
            encoding="utf-8",
            timeout=DEADLINE_SECONDS,
        )

    def status(self, line, **variables):
        return self.run(line, **variables).returncode

    def output(self, line, **variables):
        return self.run(line, **variables).stdout

    def json(self, line):
        result = self.run(line)
        assert result.stdout, f"`{line}` prints nothing: {result.stderr}"
        return json.loads(result.stdout)

    def status_after(self, signal, line):
        """Of a command that gets the signal as soon as it has printed something."""
        with subprocess.Popen(**self._process(line, {}), stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as process:
            try:
                process.stdout.readline()
                process.send_signal(signal)
                return process.wait(DEADLINE_SECONDS)
            finally:
                process.kill()

    def shows(self, text, line, keys="", **variables):
        """Whether the text comes to a terminal. The keys are typed once the lab has drawn its key bar."""
        ours, theirs = pty.openpty()
        process = subprocess.Popen(
            **self._process(line, variables), stdin=theirs, stdout=theirs, stderr=theirs, start_new_session=True
        )
        os.close(theirs)
        seen, deadline = b"", time.monotonic() + DEADLINE_SECONDS
        try:
            while text.encode() not in seen and time.monotonic() < deadline:
                if select.select([ours], [], [], 1)[0]:
                    seen += os.read(ours, 1 << 16)
                if keys and b"quit" in seen:
                    os.write(ours, keys.encode())
                    keys = ""
        except OSError:
            pass  # That is how a terminal tells that the program has ended.
        finally:
            process.kill()
            process.wait()
            os.close(ours)
        return text.encode() in seen

    def _process(self, line, variables):
        usual = {"PATH": "/usr/bin:/bin", "HOME": self.folder / "home", "LANG": "C.UTF-8", "TERM": "xterm"}
        return {"args": [self.executable, *shlex.split(line)], "cwd": self.folder, "env": usual | variables}
