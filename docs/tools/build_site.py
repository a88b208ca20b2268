#!/usr/bin/python3
"""Builds the manual as a site with MkDocs. `./assize docs` runs this script.

    build_site.py FOLDER

The pages link to other files of the repository, such as scenarios and examples. The site gets a
page for each of these files, so it needs no other host. A link to a missing file or heading, and a
page that the navigation leaves out, are errors.
"""

import html
import json
import os
import re
import shutil
import sys
import tempfile
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import unquote, urlsplit

from mkdocs.commands.build import build
from mkdocs.config import load_config

TOOLS = Path(__file__).resolve().parent
DOCS, ROOT = TOOLS.parent, TOOLS.parents[1]
sys.path.insert(0, str(ROOT / "tests/tidy"))
from citations import anchor_of

LINK = re.compile(r"^```.*?^```|(?<=\]\()([^)#\s:]+)(#[^)\s]*)?(?=\))", re.MULTILINE | re.DOTALL)
PICTURES = {".svg", ".png"}
HEADING = re.compile(r"^```.*?^```|^#{1,3} +([^\n]+)$", re.MULTILINE | re.DOTALL)
FILE_PAGE = """<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<title>{name}</title><body style="font-family: sans-serif; margin: 1em">
<p><a href="{home}">Assize</a>: <code>{name}</code></p>
<pre style="white-space: pre-wrap; overflow-wrap: anywhere">{body}</pre></body></html>
"""


class Sources:
    """The folder from which MkDocs builds: the pages, and everything that they link to."""

    def __init__(self, folder: Path):
        self.folder = folder
        self.errors: list[str] = []

    def add_page(self, page: Path) -> None:
        copy = self.folder / page.relative_to(DOCS)

        def relink(match: re.Match) -> str:
            if not match[1]:
                return match[0]  # A block of code.
            target = (page.parent / match[1]).resolve()
            if not target.exists() or not target.is_relative_to(ROOT):
                self.errors.append(f"{page.relative_to(ROOT)}: {match[1]} does not exist")
            elif target.suffix in PICTURES and target.is_relative_to(DOCS):
                self._write(self.folder / target.relative_to(DOCS), target.read_bytes())
            elif target.suffix != ".md" or not target.is_relative_to(DOCS):
                return os.path.relpath(self._add_file(target), copy.parent)
            return match[0]

        self._write(copy, LINK.sub(relink, page.read_text(encoding="utf-8")).encode())

    def _add_file(self, path: Path) -> Path:
        """Writes a page that shows a file or lists a folder, and returns the page's path."""
        name = path.relative_to(ROOT).as_posix()
        # MkDocs leaves out the files whose names start with a dot.
        page = self.folder / "repository" / (re.sub(r"(^|/)\.", r"\1_", name) + ".html")
        if path.is_dir():
            entries = (each for each in sorted(path.iterdir()) if each.name[0] not in "._")
            body = "\n".join(f'<a href="{os.path.relpath(self._add_file(each), page.parent)}">'
                             f"{html.escape(each.name)}</a>" for each in entries)
        else:
            body = html.escape(path.read_text(encoding="utf-8", errors="replace"))
        home = os.path.relpath(self.folder / "index.html", page.parent)
        self._write(page, FILE_PAGE.format(name=html.escape(name), home=home, body=body).encode())
        return page

    @staticmethod
    def _write(path: Path, content: bytes) -> None:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)


class BuiltPage(HTMLParser):
    def __init__(self, path: Path):
        super().__init__()
        self.anchors: set[str] = set()
        self.addresses: list[tuple[str, str]] = []  # Each with the tag that has it.
        self.feed(path.read_text(encoding="utf-8"))

    def handle_starttag(self, tag: str, attrs: list) -> None:
        named = dict(attrs)
        self.anchors.add(named.get("id", ""))
        self.addresses += [(tag, named[key]) for key in ("href", "src") if named.get(key)]


def errors_in(site: Path) -> list[str]:
    """Finds the broken links of a built site, and whatever it would load from another host."""
    pages = {path: BuiltPage(path) for path in sorted(site.rglob("*.html"))
             if path.name != "404.html"}
    errors = []
    for path, page in pages.items():
        for tag, address in page.addresses:
            url = urlsplit(address)
            target = (path.parent / unquote(url.path)).resolve() if url.path else path
            if url.scheme or url.netloc:
                problem = "" if tag == "a" else "is loaded from another host"
            elif not target.exists():
                problem = "does not exist"
            else:
                is_lost = url.fragment and target in pages and \
                    unquote(url.fragment) not in pages[target].anchors
                problem = "names no heading" if is_lost else ""
            if problem:
                errors.append(f"{path.relative_to(site)}: {address} {problem}")
    return errors


def sections_of(page: Path) -> list[dict[str, str]]:
    """Returns the sections of a page for search.js, with links and code marks as plain text."""
    text = re.sub(r"!?\[([^]]*)\]\([^)]*\)", r"\1", page.read_text(encoding="utf-8"))
    headings = [match for match in HEADING.finditer(text) if match[1]]
    path = re.sub(r"README$", "index", page.relative_to(DOCS).with_suffix("").as_posix())
    ends = [match.start() for match in headings[1:]] + [len(text)]
    return [{"address": f"{path}.html#{anchor_of(match[1])}",
             "page": headings[0][1].replace("`", ""), "heading": match[1].replace("`", ""),
             "text": text[match.end():end].replace("`", "")}
            for match, end in zip(headings, ends)]


def pages_in(navigation: list | dict | str) -> list[str]:
    if isinstance(navigation, str):
        return [navigation]
    parts = navigation.values() if isinstance(navigation, dict) else navigation
    return [page for part in parts for page in pages_in(part)]


def build_site(site: Path) -> list[str]:
    """Replaces the folder `site`, and returns the errors of the manual."""
    with tempfile.TemporaryDirectory() as folder:
        sources = Sources(Path(folder))
        pages = sorted(DOCS.rglob("*.md"))
        pages = [page for page in pages if not page.is_relative_to(DOCS / "examples")]
        for page in pages:
            sources.add_page(page)
        if sources.errors:
            return sources.errors
        for name in "site.css", "search.js":
            shutil.copy(TOOLS / name, folder)
        sections = [section for page in pages for section in sections_of(page)]
        Path(folder, "sections.js").write_text(f"const SECTIONS = {json.dumps(sections)};\n")
        config = load_config(str(TOOLS / "mkdocs.yml"), docs_dir=folder, site_dir=str(site))
        # The same link must work on the site and in the repository.
        config["mdx_configs"]["toc"]["slugify"] = lambda heading, _: anchor_of(heading)
        build(config)
    names = {page.relative_to(DOCS).as_posix() for page in pages} - set(pages_in(config["nav"]))
    return errors_in(site) + [f"docs/{name}: add this page to docs/tools/mkdocs.yml"
                              for name in sorted(names)]


if __name__ == "__main__":
    SITE = Path(sys.argv[1]).resolve()
    if found := build_site(SITE):
        sys.exit("\n".join(found))
    print(f"The manual is in {SITE}/index.html")
