"""Debian's Firefox for tests of pages. Debian has no geckodriver, so Selenium's commands go to
Marionette, which is the WebDriver server inside Firefox."""

import json
import socket
import subprocess
import tempfile
import time
from pathlib import Path

from selenium import webdriver

COMMANDS = {
    "newSession": "NewSession", "get": "Navigate", "getCurrentUrl": "GetCurrentURL",
    "goBack": "Back", "w3cExecuteScript": "ExecuteScript", "findElement": "FindElement",
    "w3cExecuteScriptAsync": "ExecuteAsyncScript", "findElements": "FindElements",
    "clickElement": "ElementClick", "clearElement": "ElementClear", "actions": "PerformActions",
    "sendKeysToElement": "ElementSendKeys", "getElementText": "GetElementText",
    "w3cGetActiveElement": "GetActiveElement", "setWindowRect": "SetWindowRect",
    "printPage": "Print",
}


class Marionette:
    def __init__(self):
        self.profile = tempfile.TemporaryDirectory(ignore_cleanup_errors=True)
        folder = Path(self.profile.name)
        (folder / "user.js").write_text('user_pref("marionette.port", 0);\n'
                                        'user_pref("ui.prefersReducedMotion", 1);\n')
        self.process = subprocess.Popen(
            ["firefox-esr", "--headless", "--marionette", "--no-remote", "--profile", folder],
            env={"HOME": str(folder), "PATH": "/usr/bin:/bin"},
            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        port = folder / "MarionetteActivePort"
        while not (port.exists() and port.read_text()):
            assert self.process.poll() is None, "Firefox has ended"
            time.sleep(0.1)
        with socket.create_connection(("127.0.0.1", int(port.read_text()))) as connection:
            self.stream = connection.makefile("rwb")
        self.receive()

    def receive(self):
        length = b"".join(iter(lambda: self.stream.read(1) or b":", b":"))
        return json.loads(self.stream.read(int(length)))

    def execute(self, command, parameters):
        if command == "quit":
            self.process.terminate()
            self.process.wait()
            self.stream.close()
            return self.profile.cleanup()
        request = json.dumps([0, 1, f"WebDriver:{COMMANDS[command]}",
                              {} if command == "newSession" else parameters]).encode()
        self.stream.write(b"%d:%s" % (len(request), request))
        self.stream.flush()
        _, _, error, result = self.receive()
        assert not error, error
        return result if isinstance(result, dict) and "value" in result else {"value": result}

    def close(self):
        pass


def open_firefox():
    return webdriver.Remote(command_executor=Marionette(), options=webdriver.FirefoxOptions())
