"""Finds references in comments whose page, heading or invariant does not exist.

A comment refers to a page of the repository by its path, and to a section by GitHub's anchor of its
heading: docs/internals/rules.md#produce. The table of invariants refers to a row by its id: R7. All
must exist.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

INVARIANTS = "docs/internals/invariants.md"

_PAGE = re.compile(r"(?<![\w./-])([\w./-]+\.md)\b(?:#([\w-]+))?")
_OLD_NUMBER = re.compile(r"\b(?:semantics|interface|protocol)\b[^\n]{0,12}\b\d+\.\d+")
_INVARIANT = re.compile(r"\b([CKLPR][1-9]\d?)\b")
_HEADING = re.compile(r"^#+ +(.+?) *$", re.MULTILINE)
_ROW = re.compile(r"^\| `\w+` \| ([A-Z]\d+) \|", re.MULTILINE)


@dataclass(frozen=True)
class DeadCitation:
    line: int
    what: str


def anchor_of(heading: str) -> str:
    """Returns GitHub's anchor: lower case, without punctuation, with dashes for spaces."""
    return re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-")


class Pages:
    """The pages of a repository. Each is read once."""

    def __init__(self, root: Path):
        self._root = root
        self._anchors: dict[str, set[str]] = {}
        invariants = root / INVARIANTS
        text = invariants.read_text(encoding="utf-8") if invariants.is_file() else ""
        self._invariants = set(_ROW.findall(text))

    def _has(self, page: str, anchor: str) -> bool:
        if page not in self._anchors:
            text = (self._root / page).read_text(encoding="utf-8")
            self._anchors[page] = {anchor_of(heading) for heading in _HEADING.findall(text)}
        return anchor in self._anchors[page]

    def _page_of(self, path: str, cited: str) -> str | None:
        """Finds a page by its path from the root, or from the folder of the file that cites it."""
        beside = (self._root / path).parent / cited
        for page in (self._root / cited, beside):
            if page.is_file():
                return page.resolve().relative_to(self._root.resolve()).as_posix()
        return None

    def dead_citations(self, path: str, text: str) -> Iterator[DeadCitation]:
        is_code = path.endswith((".h", ".cpp"))
        for number, line in enumerate(text.splitlines(), start=1):
            prose = line.partition("//")[2] if is_code else line
            for match in _PAGE.finditer(prose):
                page = self._page_of(path, match[1])
                if page is None:
                    yield DeadCitation(number, f"cites {match[1]}, which is not in the repository")
                elif match[2] and not self._has(page, match[2]):
                    yield DeadCitation(number, f"cites {match[0]}; {page} has no such heading")
            if _OLD_NUMBER.search(prose):
                yield DeadCitation(number, "cites a section by its number; name its heading")
            if not path.startswith("checkers/"):
                continue
            for match in _INVARIANT.finditer(line):
                if match[1] not in self._invariants:
                    yield DeadCitation(number, f"names {match[1]}, which {INVARIANTS} lacks")
