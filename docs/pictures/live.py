#!/usr/bin/env python3
"""Takes live.png, the live page after a loss: docs/pictures/live.py PROGRAM"""

import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.dont_write_bytecode = True
sys.path.insert(0, str(HERE.parents[1] / "tests" / "serve"))

from live_page import ACKS_ONE, LivePage, open_browser
from serving import Server

with tempfile.TemporaryDirectory() as out, open_browser() as browser:
    server = Server(Path(out), *ACKS_ONE)
    try:
        page = LivePage(browser, server.page)
        page.resize(1280, 820)
        page.lose_records()
        page.wait_for("#topic-list .status", "under-replicated")
        browser.execute_script("document.activeElement.blur()")
        browser.save_screenshot(HERE / "live.png")
    finally:
        server.kill()
