#!/usr/bin/env python3
"""Takes live.png, the live page after a loss: docs/pictures/live.py PROGRAM"""

import base64
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.dont_write_bytecode = True
sys.path.insert(0, str(HERE.parents[1] / "tests/scenarios/serve"))

from live_page import ACKS_ONE, LivePage, open_browser
from serving import Server
import chromium

chromium.OPTIONS += ["--hide-scrollbars"]

with tempfile.TemporaryDirectory() as out, open_browser() as browser:
    server = Server(Path(out), *ACKS_ONE)
    try:
        page = LivePage(browser, server.page)
        page.resize(1280, 768)
        page.lose_records()
        page.wait_for("#topic-list .status", "under-replicated")
        page.until(lambda: max(ends := page.log_ends()) - sorted(ends)[1] < 3)
        page.click("#what")  # Moves the pointer and the focus out of the picture.
        # The scale keeps the file below 150 kB.
        clip = {"x": 0, "y": 0, "width": 1280, "height": 768, "scale": 0.85}
        shot = browser.execute_cdp_cmd("Page.captureScreenshot", {"clip": clip})
        (HERE / "live.png").write_bytes(base64.b64decode(shot["data"]))
    finally:
        server.kill()
