#!/usr/bin/env python3
"""Makes page.cpp, the fixed parts of each .html page, out of the files of this folder.

    assemble.py OUT.cpp FILE...

In each .html file, a line <!-- style: A.css B.css --> becomes the style sheets of those names, in
this order, <!-- script: A.js B.js --> the scripts, and <!-- data --> is where the data go.
"""

import re
import sys
from pathlib import Path

PIECE = 8000  # Characters of a string literal; compilers need not take more than 65536.


def inline(tag: str, names: str, files: dict[str, str]) -> str:
    parts = []
    for name in names.split():
        text = files[name]
        if f"</{tag}" in text.lower():
            sys.exit(f"{name} holds </{tag}, which would end it in the middle")
        text = re.sub(r"^(//|/\*)# sourceMappingURL=.*$", "", text, flags=re.MULTILINE)
        parts.append(f"<{tag}>\n{text}\n</{tag}>\n")
    return "".join(parts)


def fill(page: str, files: dict[str, str]) -> str:
    for tag in ("style", "script"):
        page = re.sub(rf"^<!-- {tag}: (.*?) -->\n",
                      lambda match, tag=tag: inline(tag, match[1], files), page,
                      flags=re.MULTILINE)
    return page


def pieces(text: str) -> str:
    cut = [text[at:at + PIECE] for at in range(0, len(text), PIECE)]
    return ",\n".join(f'    R"~~~({piece})~~~"' for piece in cut)


def function(name: str, text: str) -> str:
    return (f"std::span<const std::string_view> {name}() {{\n"
            f"    static constexpr std::string_view kPieces[] = {{\n{pieces(text)}}};\n"
            "    return kPieces;\n}\n")


def main(out: str, *names: str) -> None:
    files = {Path(name).name: Path(name).read_text(encoding="utf-8") for name in names}
    functions = ""
    for page in (Path(name) for name in files if name.endswith(".html")):
        before, after = fill(files[page.name], files).split("<!-- data -->\n")
        functions += function(f"{page.stem}_before_data", before) + "\n"
        functions += function(f"{page.stem}_after_data", after) + "\n"
    Path(out).write_text(
        '// Made by assemble.py: do not edit.\n#include "reports/html/page.h"\n\n'
        "namespace assize::reports {\n\n" + functions +
        "}  // namespace assize::reports\n", encoding="utf-8")


if __name__ == "__main__":
    main(*sys.argv[1:])
