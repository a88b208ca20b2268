#!/usr/bin/env python3
"""Generates C++ from keys.tsv, the table of Kafka's configuration keys.

    keys.py OUTPUT          writes the source that defines definitions_of() of key_definitions.h,
                            and keys() of key.h

A member of a config struct holds the value of each key that has the member's name, without the
unit: `replica_lag_time_max` holds `replica.lag.time.max.ms`.
"""

import re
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
CONFIGS = ["broker", "topic", "producer", "consumer", "admin"]  # The scopes that have a struct.
HEADERS = ["broker_config.h", "topic_config.h", "client_config.h", "client_security.h"]
# The members with irregular names, and their keys. The last key takes precedence.
IRREGULAR = {
    "log_dirs": ["log.dir", "log.dirs"],
    "metadata_log_segment_bytes": ["metadata.log.segment.bytes",
                                   "internal.metadata.log.segment.bytes"],
    "transaction_abort_timed_out_interval": [
        "transaction.abort.timed.out.transaction.cleanup.interval.ms"],
    "transaction_remove_expired_interval": [
        "transaction.remove.expired.transaction.cleanup.interval.ms"],
    "security.protocol": ["security.protocol"],
}
# The optional members for which Kafka writes "none" as a number.
NONE_TEXTS = {
    "log_retention": "-1", "log_retention_bytes": "-1", "retention": "-1", "retention_bytes": "-1",
    "metadata_max_retention": "-1", "metadata_max_retention_bytes": "-1",
    "metadata_log_max_snapshot_interval": "0", "metadata_max_idle_interval": "0",
}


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


def members(headers: str, struct: str) -> list[str]:
    """Returns the data members of a struct, including those inside its member `security`."""
    body = headers.split(f"\nstruct {struct} {{")[1].split("\n};")[0]
    found = []
    for name in re.findall(r"^    [\w:<> ]+ (\w+)(?: = |\{)", body, flags=re.MULTILINE):
        inner = members(headers, "ClientSecurity") if name == "security" else []
        found += [f"{name}.{each}" for each in inner] or [name]
    return found


def bindings(headers: str, struct: str, known: dict[str, str]) -> list[str]:
    """Returns the definition of keys() for a config struct."""
    code = ["template <>", f"const std::vector<Key<{struct}>>& keys() {{",
            f"    using C = {struct};", "    static const std::vector<Key<C>> kKeys = {"]
    for member in members(headers, struct):
        stem = member.removeprefix("security.").replace("_", ".")
        names = [stem + unit for unit in ("", ".hours", ".minutes", ".seconds", ".ms")]
        names = [name for name in IRREGULAR.get(member, names) if name in known]
        for name in names:
            code.append(
                f"        {{find_key(kScope<C>, {text(name)}), {text(NONE_TEXTS.get(member, ''))}, "
                f"{str(name != names[-1]).lower()}, "
                "[](C& config, std::string_view text, const ValueFormat& format) "
                f"{{ return read_member(config.{member}, text, format); }}, "
                "[](const C& config, const ValueFormat& format) "
                f"{{ return write_member(config.{member}, format); }}}},"
            )
    return code + ["    };", "    return kKeys;", "}", ""]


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
    code = ['#include "model/config/key.h"', "", "namespace assize::model::config {", ""]
    code.append("namespace {")
    for scope, name in SCOPES.items():
        code.append(f"constexpr KeyDefinition {name}Keys[] = {{")
        code.extend(rows[scope][key] for key in sorted(rows[scope]))
        code.append("};")
    code += ["}  // namespace", "", "std::span<const KeyDefinition> definitions_of(Scope scope) {"]
    code.append("    switch (scope) {")
    code += [f"        case Scope::{name}: return {name}Keys;" for name in SCOPES.values()]
    code += ["    }", "    return {};", "}", ""]
    headers = "".join((table.parent / name).read_text(encoding="utf-8") for name in HEADERS)
    for scope in CONFIGS:
        code += bindings(headers, f"{scope.capitalize()}Config", rows[scope])
    return "\n".join([*code, "}  // namespace assize::model::config", ""])


if __name__ == "__main__":
    output = Path(sys.argv[1])
    output.parent.mkdir(parents=True, exist_ok=True)
    output.write_text(source(Path(__file__).parent / "keys.tsv"), encoding="utf-8")
