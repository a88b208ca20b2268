"""Names that clash when sources are compiled together.

The sources of a folder are compiled in one file or a few (docs/internals/building.md#units), so
what one of them declares in an unnamed namespace (a hidden name) is visible in the others.
Two hidden names that are
equal do not compile. If a header declares the same name in an outer namespace, the other sources
use the hidden one without a warning.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from cpp_source import CppSource

_TOKEN = re.compile(
    r"""
      \bnamespace\b \s* (?P<space> [\w:]+ )? \s* (?P<opens_space> \{ )
    | (?P<brace> [{}] )
    | ^ (?:template\s*<.*>\s*)? (?:struct|class|enum\s+class|enum(?!\s+class)|union|concept) \s+
        (?:\[\[.*?\]\]\s*)? (?P<type> \w+ ) \b (?! \s* (?: :[\w:\s]+ )? ; | < | :: )
    | ^ (?:template\s*<.*>\s*)? using \s+ (?P<alias> \w+ ) \s* = (?P<aliased> [^;]* )
    | ^ (?:(?:inline|static)\s+)* (?:constexpr|constinit|const) \s [^;={(]*?
        \b (?P<constant> k[A-Z]\w* )
    | (?<! template[ ]<>\n ) ^ (?! namespace | struct | class | enum | union | using | template )
        [\w\[] [\w:<>,*&\s\[\]]*? [\s&*] (?P<function> \w+ ) \(
        (?P<parameters> [^()]* (?: \( [^()]* \) [^()]* )* ) \)
        (?= [^;{}()]* \{ )
    """,
    re.VERBOSE | re.MULTILINE,
)


@dataclass(frozen=True)
class Name:
    path: str
    line: int
    word: str
    space: str  # The innermost named namespace around it.
    hidden: bool  # Declared in an unnamed namespace.
    aliased: str = ""  # The type of an alias. Aliases of the same type do not clash.

    def would_hide(self, other: "Name") -> bool:
        return (self.hidden and not other.hidden and self.path.endswith(".cpp")
                and f"{self.space}::".startswith(f"{other.space}::"))


def names(path: str, source: CppSource) -> Iterator[Name]:
    """Finds the types, constants and functions at namespace level, which begin at column one."""
    around: list[str | None] = []  # The namespace of each open brace, or None.
    for token in _TOKEN.finditer(source.code):
        word = token["type"] or token["alias"] or token["constant"] or _signature(token)
        if token["opens_space"]:
            around.append(token["space"] or "")
        elif token["brace"] == "{":
            around.append(None)
        elif token["brace"] and around:
            around.pop()
        elif None not in around:
            space = "::".join(each for each in around if each)
            line = source.line_of(token.end() - 1)
            yield Name(path, line, word, space, hidden="" in around,
                       aliased=" ".join((token["aliased"] or "").split()))


def _signature(token: re.Match) -> str | None:
    """Returns the name of a function with the types of its parameters."""
    if not token["function"]:
        return None
    types = [re.sub(r"(?<=[\s&*>])\w+$", "", parameter.partition("=")[0].strip())
             for parameter in token["parameters"].split(",")]
    return token["function"] + "(" + re.sub(r"\s", "", ",".join(types)) + ")"


def clashes(found: list[Name]) -> Iterator[tuple[Name, Name]]:
    """Returns each hidden name with the name in a header that it would hide."""
    of_headers: dict[str, list[Name]] = {}
    for name in found:
        if name.path.endswith(".h"):
            of_headers.setdefault(name.word, []).append(name)
    for name in found:
        for other in of_headers.get(name.word, []):
            if name.would_hide(other) and _may_meet(name.path, other.path):
                yield name, other


def twins(found: list[Name]) -> Iterator[tuple[Name, Name]]:
    """Finds names that two files define in the same namespace. Hidden names clash when they are
    compiled together. For other names the linker uses one without a warning (One Definition Rule).
    """
    first_of: dict[tuple[str, ...], Name] = {}
    for name in found:
        if not name.space and name.word.startswith(("main(", "LLVMFuzzer")):
            continue  # Each program has its own.
        folder = name.path.partition("/")[0]
        if folder == "tests":  # The compiler reports a clash between the folders of a unit.
            folder = name.path.rpartition("/")[0]
        where = folder if name.hidden else ""
        first = first_of.setdefault((where, name.space, name.word), name)
        if first.path != name.path and not (name.aliased and name.aliased == first.aliased):
            yield name, first


def _may_meet(source: str, header: str) -> bool:
    """Returns true if another source of the same library may include the header. For a test, the
    header is in the folder of the test or of the tested code."""
    folder, *rest = source.split("/")
    if folder != "tests":
        return header.startswith(f"{folder}/")
    beside = source.rpartition("/")[0]
    return header.startswith((f"{beside}/", f"{rest[0]}/"))
