"""Finds checkers that wait for a word which no event can contain.

The checkers do not include the model, so the compiler cannot see that `event.reason == "expired"`
is never true after the model has renamed that reason.
"""

import re
from collections.abc import Iterator
from pathlib import Path

from cpp_source import CppSource

# The code that emits events. Its literals, enumerators and tables contain the words of events.
EMITTERS = ("sim/", "model/", "scenarios/plan/", "scenarios/run/", "scenarios/serve/recorder/")
SILENT = ("sim/native/", "scenarios/plan/format/", "scenarios/plan/generate/",
          "scenarios/run/experiments/", "scenarios/run/monitor/")
# This code reads the histories of other tools, and no events.
NOT_OF_EVENTS = "checkers/jepsen/"

_LITERAL = re.compile(r'"[^"\n]*"')
_WORD = re.compile(r"\w+(?:[.-]\w+)*")
_ENUM = re.compile(r"\benum\s+class\s+(\w+)[^{;]*\{([^}]*)\}")
_TEXT_FIELD = re.compile(r"^\t(\w+)[^\t]*\t[^\t]*\bstring", re.MULTILINE)
_ERROR_NAME = re.compile(r"\b(?!ASSIZE_)[A-Z]+(?:_[A-Z]+)+\b")
_COMPARISON = re.compile(r'\b(\w+)\s*(?:([=!]=)\s*|(?:\.|->)(?:starts|ends)_with\(\s*)("[^"\n]*")')
_CONSTANT = re.compile(r'\bstd::string_view\s+(k\w+)\s*=\s*("[^"\n]*")\s*;')
_WITH_CONSTANT = re.compile(r"\b(\w+)\s*[=!]=\s*(k[A-Z]\w*)")


def text_of(source: CppSource, match: re.Match, group: int = 0) -> str:
    """Returns the content of a literal that was matched in `source.code`."""
    return source.text[match.start(group) + 1:match.end(group) - 1]


class Vocabulary:
    """The words that the emitters of events know, and the names of the text fields of events."""

    def __init__(self, tables: list[Path]):
        self._words: set[str] = set()
        self._fields: set[str] = set()
        for table in tables:
            text = table.read_text(encoding="utf-8")
            if table.name == "events.tsv":  # Its descriptions may be as outdated as a checker.
                self._fields.update(_TEXT_FIELD.findall(text))
            else:
                self._words.update(_WORD.findall(text))

    def learn(self, path: str, source: CppSource) -> None:
        if not (path.startswith(EMITTERS) and not path.startswith(SILENT)):
            return
        for literal in _LITERAL.finditer(source.code):
            self._words.update(_WORD.findall(text_of(source, literal)))
        for enum, enumerators in _ENUM.findall(source.code):
            if f"ENUM_NAMES({enum})" in source.code:
                self._words.update(re.sub(r"\B(?=[A-Z])", "_", name).lower()
                                   for name in re.findall(r"\bk(\w+)", enumerators))

    def unknown_in(self, path: str, source: CppSource) -> Iterator[tuple[int, str]]:
        """Returns the line and the word for each name of an error, and for each text that is
        compared with a text field, if the emitters do not know it."""
        if not path.startswith("checkers/") or path.startswith(NOT_OF_EVENTS):
            return
        for position, word, is_whole in self._awaited(source):
            if word in self._words or (not is_whole and any(word in each for each in self._words)):
                continue
            yield source.line_of(position), word

    def _awaited(self, source: CppSource) -> Iterator[tuple[int, str, bool]]:
        for literal in _LITERAL.finditer(source.code):
            for name in _ERROR_NAME.findall(text_of(source, literal)):
                yield literal.start(), name, True
        for match in _COMPARISON.finditer(source.code):
            if match[1] in self._fields:
                for word in _WORD.findall(text_of(source, match, 3)):
                    yield match.start(), word, bool(match[2])
        constants = {each[1]: text_of(source, each, 2) for each in _CONSTANT.finditer(source.code)}
        for match in _WITH_CONSTANT.finditer(source.code):
            if match[1] in self._fields:
                for word in _WORD.findall(constants.get(match[2], "")):
                    yield match.start(), word, True
