"""A page as a browser prints it on A4."""

import base64
import subprocess
import tempfile
from pathlib import Path

from selenium.webdriver.common.print_page_options import PrintOptions

DOTS_PER_INCH = 60


class Paper:
    def __init__(self, browser):
        options = PrintOptions()
        options.page_width, options.page_height = 21.0, 29.7
        with tempfile.TemporaryDirectory() as folder:
            pdf = Path(folder, "page.pdf")
            pdf.write_bytes(base64.b64decode(browser.print_page(options)))
            text = subprocess.check_output(["pdftotext", "-layout", pdf, "-"], text=True)
            subprocess.check_call(["pdftoppm", "-r", str(DOTS_PER_INCH), pdf, f"{folder}/page"])
            self.images = [each.read_bytes() for each in sorted(Path(folder).glob("*.ppm"))]
        self.pages = [" ".join(page.split()) for page in text.split("\f")[:-1]]
        self.text = " ".join(self.pages)

    def pixels_of_fault_bands(self):
        """Counts the pale orange pixels of the page that has the most of them."""
        def count(image):
            data = image.split(b"\n", 3)[3]
            return sum(red > 245 and 230 < green < 245 and 200 < blue < 225
                       for red, green, blue in zip(data[0::3], data[1::3], data[2::3]))
        return max(map(count, self.images))
