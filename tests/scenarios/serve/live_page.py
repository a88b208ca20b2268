"""The live page in a browser, used as a person does: by the texts of its buttons."""

import sys
import time
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "reports" / "html"))
from chromium import By, Keys, open_browser

# The cluster and the clients of acks_one_loses, without its faults.
ACKS_ONE = ["acks_one_loses", "--traffic", "--set", "fault=[]", "--set", "expect={}"]


class LivePage:
    def __init__(self, browser, address: str):
        self.browser = browser
        browser.get(address)

    def until(self, condition):
        """Returns the first true value of a function. CTest ends a test that waits in vain."""
        while not (value := condition()):
            time.sleep(0.1)
        return value

    def texts(self, selector: str) -> list[str]:
        """Reads all in one script, since the page may change between two calls."""
        return self.browser.execute_script(
            "return [...document.querySelectorAll(arguments[0])].map((each) => each.textContent)",
            selector)

    def wait_for(self, selector: str, text: str = "") -> str:
        return self.until(lambda: [each for each in self.texts(selector) if text in each])[0]

    def click(self, selector: str, text: str = ""):
        self.until(lambda: self.browser.execute_script(
            """const found = [...document.querySelectorAll(arguments[0])].find((each) =>
                 (each.ariaLabel ?? each.textContent).includes(arguments[1]) && each.offsetWidth);
               found?.scrollIntoView({block: "nearest"});
               return found;""", selector, text)).click()

    def choose(self, selector: str, text: str, item: str):
        self.click(selector, text)
        self.click("#menu button", item)

    def press(self, *keys: str):
        for each in keys:
            self.browser.switch_to.active_element.send_keys(each)

    def focused(self) -> str:
        return self.browser.execute_script(
            "const one = document.activeElement; return one.ariaLabel ?? one.textContent")

    def tab_to(self, text: str):
        while not self.focused().startswith(text):
            self.press(Keys.TAB)

    def fill(self, name: str, text: str):
        field = self.browser.find_element(By.NAME, name)
        field.clear()
        field.send_keys(text)

    def resize(self, width: int, height: int):
        self.browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {
            "width": width, "height": height, "deviceScaleFactor": 1, "mobile": False})

    def log_ends(self) -> list[int]:
        texts = self.texts("#picture .end")
        return [int("0" + "".join(filter(str.isdigit, text))) for text in texts]

    def lose_records(self):
        """Cuts the leader of orders-0 from its followers, and crashes it once it is ahead."""
        self.until(lambda: min(self.log_ends(), default=0) > 0)
        self.choose("#picture .replica.leader", "orders-0", "Cut the leader from its followers")
        self.wait_for(".link.broken")
        self.until(lambda: max(ends := self.log_ends()) - min(ends) > 20)
        self.choose("#picture .replica.leader", "orders-0", "Crash the leader")
        self.wait_for("#story.bad h1", "LOST")
