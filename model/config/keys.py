#!/usr/bin/env python3
"""Generates C++ from keys.tsv, the table of Kafka's configuration keys.

    keys.py OUTPUT          writes the source that defines facts_of() of key_facts.h
"""

import sys
from pathlib import Path

SCOPES = {
    "broker": "kBroker",
    "topic": "kTopic",
    "group": "kGroup",
    "client-metrics": "kClientMetrics",
    "producer": "kProducer",
    "consumer": "kConsumer",
    "admin": "kAdmin",
}
TYPES = "boolean string int short long double list class password".split()
UPDATES = {"dynamic": "kDynamic", "own": "kOwn", "listener": "kListener"}


def text(value: str) -> str:
    return '"' + value.replace("\\", "\\\\").replace('"', '\\"') + '"'


def optional(value: str, none: str) -> str:
    return "std::nullopt" if value == none else text("" if value == "''" else value)


def row(number: int, fields: dict[str, str]) -> str:
    if fields["type"] not in TYPES:
        sys.exit(f"keys.tsv:{number}: no such type: {fields['type']}")
    flags = fields["flags"].split()
    update = [UPDATES[flag] for flag in flags if flag in UPDATES] or ["kReadOnly"]
    return (
        f"    {{{text(fields['key'])}, KeyType::k{fields['type'].capitalize()}, "
        f"{optional(fields['default'], 'null')}, "
        f"{text(fields['allowed'])}, Update::{update[0]}, "
        f"{str('internal' in flags or 'unlisted' in flags).lower()}, "
        f"{str('threads' in flags).lower()}, {str('zookeeper' in flags).lower()}, "
        f"{str('plugin' in flags).lower()}, "
        f"{optional(fields['default_in_3.9'], '')}, "
        f"{text(fields['broker_keys'])}, {text(fields['documentation'])}}},"
    )


def source(table: Path) -> str:
    lines = table.read_text(encoding="utf-8").splitlines()
    names = lines[0].split("\t")
    rows: dict[str, dict[str, str]] = {scope: {} for scope in SCOPES}
    for number, line in enumerate(lines[1:], 2):
        fields = dict(zip(names, line.split("\t"), strict=True))
        for scope in fields["scopes"].split(","):
            if fields["key"] in rows[scope]:
                sys.exit(f"keys.tsv:{number}: {scope} has {fields['key']} twice")
            rows[scope][fields["key"]] = row(number, fields)
    code = ['#include "model/config/key_facts.h"', "", "namespace assize::model::config {", ""]
    code.append("namespace {")
    for scope, name in SCOPES.items():
        code.append(f"constexpr KeyFacts {name}Keys[] = {{")
        code.extend(rows[scope][key] for key in sorted(rows[scope]))
        code.append("};")
    code += ["}  // namespace", "", "std::span<const KeyFacts> facts_of(Scope scope) {"]
    code.append("    switch (scope) {")
    code += [f"        case Scope::{name}: return {name}Keys;" for name in SCOPES.values()]
    code += ["    }", "    return {};", "}", "", "}  // namespace assize::model::config", ""]
    return "\n".join(code)


if __name__ == "__main__":
    output = Path(sys.argv[1])
    output.parent.mkdir(parents=True, exist_ok=True)
    output.write_text(source(Path(__file__).parent / "keys.tsv"), encoding="utf-8")
