"""Headless Chromium for tests of pages. Import it before sys.argv is changed: it may start the test
again with another Python, or skip it."""

import os
import sys
from pathlib import Path

DEBIAN_PYTHON = "/usr/bin/python3"  # It, and no other Python of a machine, has Debian's packages.

try:
    from selenium import webdriver
    from selenium.webdriver.chrome.options import Options
    from selenium.webdriver.chrome.service import Service
    from selenium.webdriver.common.by import By
    from selenium.webdriver.common.keys import Keys
except ImportError:
    if os.path.realpath(sys.executable) != os.path.realpath(DEBIAN_PYTHON):
        os.execv(DEBIAN_PYTHON, [DEBIAN_PYTHON, "-B", *sys.argv])
    print("python3-selenium is not installed")
    sys.exit(77)

CHROMIUM, DRIVER = "/usr/bin/chromium", "/usr/bin/chromedriver"
if not (Path(CHROMIUM).exists() and Path(DRIVER).exists()):
    print("chromium and chromium-driver are not installed")
    sys.exit(77)

# CI runs as root, and its /dev/shm may be small.
OPTIONS = ["--headless=new", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage",
           "--window-size=1300,1000", "--no-first-run", "--force-prefers-reduced-motion"]


def open_browser() -> "webdriver.Chrome":
    options = Options()
    options.binary_location = CHROMIUM
    for option in OPTIONS:
        options.add_argument(option)
    options.set_capability("goog:loggingPrefs", {"browser": "ALL"})
    return webdriver.Chrome(options=options, service=Service(DRIVER))
