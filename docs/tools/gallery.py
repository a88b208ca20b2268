"""Generates the gallery from runs of the scenarios in scenarios/library/gallery.

The test `documentation` compares the page and its pictures with the result, and ASSIZE_REWRITE=1
writes them.
"""

import json
import shlex
import subprocess
import tempfile
import textwrap
from dataclasses import dataclass
from pathlib import Path

from reference import ROOT, escaped

LIBRARY = ROOT / "scenarios/library/gallery"
# The effects of tested advice in verdict.json.
EFFECTS = {"lost": "Lost records", "skipped": "Skipped records", "failed_sends": "Failed sends",
           "repeated": "Duplicated records", "torn": "Torn or aborted results",
           "reordered": "Reordered records", "write_outage_ms": "Write outage",
           "read_outage_ms": "Read outage", "lag_ms": "Lag of readers",
           "stopped_clients": "Stopped clients", "stuck": "Stuck clients or partitions"}
# The scenarios whose effect no fix removes. All others fail, and pass with each of their fixes.
PASSING = {"crash_between_commits"}


@dataclass(frozen=True)
class Section:
    title: str
    introduction: str
    scenarios: dict[str, str]  # The effect that each scenario shows, and that its fixes reduce.


SECTIONS = (
    Section("Lost records", "These runs break at-least-once delivery. A record was acknowledged, "
            "but it is gone from the log, or a consumer group never processes it.",
            {"isolated_leader_acks_one": "lost", "crash_with_acks_zero": "lost",
             "last_replica_loses_power": "lost", "stale_replica_elected": "lost",
             "all_brokers_lose_power": "lost", "commit_then_crash": "skipped",
             "consumer_misses_retention": "skipped", "new_partitions_read_late": "skipped"}),
    Section("Repeated records", "These runs break at-most-once delivery. A record is written "
            "twice, or a consumer group processes it twice.",
            {"crash_between_commits": "repeated", "batch_outlasts_poll_interval": "repeated",
             "response_lost_before_retry": "repeated", "resend_after_timeout": "repeated"}),
    Section("Transactions", "These runs break exactly-once processing, although the applications "
            "use transactions.",
            {"offsets_outside_transaction": "repeated", "default_reader_sees_aborts": "torn",
             "end_txn_arrives_late": "torn"}),
    Section("Reordered records", "Kafka keeps the order of a producer's records in a partition "
            "only if no retry can be overtaken.", {"retry_is_overtaken": "reordered"}),
    Section("Delayed records", "These runs lose nothing that was acknowledged, but clients wait "
            "for much longer than an election takes.",
            {"leader_freezes": "write_outage_ms", "every_replica_required": "write_outage_ms",
             "outage_outlasts_producer": "failed_sends",
             "group_waits_for_dead_member": "read_outage_ms",
             "open_transaction_blocks_readers": "read_outage_ms"}))


def paragraph(text: str, indent="") -> str:
    return "\n" + textwrap.fill(text, 100, subsequent_indent=indent, break_long_words=False,
                                break_on_hyphens=False) + "\n"


def result_of(fix: dict, main: str) -> str:
    """Describes the effect that a fix is for, and each effect that it makes clearly worse."""
    clauses = []
    for effect in dict.fromkeys([main, *EFFECTS]):
        before, after = (fix[when].get(effect, 0) for when in ("before", "after"))
        is_time = effect.endswith("_ms")
        if effect == main or after > before + (1000 if is_time else 0):
            old, new = ("none" if size == 0 else f"{size // 1000} s" if is_time else f"{size:,}"
                        for size in (before, after))
            clauses.append(f"{EFFECTS[effect]}: {new} instead of {old}.")
    return " ".join(clauses)


def fixes_in(verdict: dict, effect: str) -> list[dict]:
    """Returns the fixes that pass and at least halve the effect. A fix can be several changes."""
    fixes: dict[tuple, dict] = {}
    for each in verdict["advice"]:
        if each.get("passes") and each["after"].get(effect, 0) * 2 <= each["before"][effect]:
            fix = fixes.setdefault(tuple(each["set"]), {**each, "costs": {}})
            fix["costs"][each["cost"]] = None
    return list(fixes.values())


def entry(verdict: dict, effect: str) -> str:
    name, fixes = verdict["scenario"], fixes_in(verdict, effect)
    assert fixes, f"{name} has no tested fix for the effect {effect}"
    source = (LIBRARY / f"{name}.toml").read_text(encoding="utf-8")
    comment = " ".join(line[2:] for line in source.splitlines() if line.startswith("# "))
    fixed = shlex.join(word for each in fixes[0]["set"] for word in ("--set", each))
    picture = f"pictures/gallery/{name}.svg"
    items = (paragraph(f"- **Fix:** {' and '.join(f'`{each}`' for each in fix['set'])}. "
                       f"{result_of(fix, effect)} Cost: {escaped('; '.join(fix['costs']))}.", "  ")
             for fix in fixes)
    return (f"\n### {verdict['title']}\n" + paragraph(escaped(comment)) +
            f"\n[![The timeline of this run]({picture})]({picture})\n" + "".join(items) +
            f"\nRun [the scenario](../scenarios/library/gallery/{name}.toml), "
            "and then its first fix:\n"
            f"\n```text\n./assize run {name}\n./assize run {name} {fixed}\n```\n")


def run(program: Path, folder: str, exit_code: int, *arguments: str) -> dict:
    """Returns the verdict of a run, which must have this exit code."""
    done = subprocess.run([program, "run", *arguments, "--json"], cwd=folder, check=False,
                          capture_output=True, encoding="utf-8")
    assert done.returncode == exit_code, f"{arguments}: exit code {done.returncode} {done.stderr}"
    return json.loads(done.stdout)


def generate(program: Path) -> tuple[str, dict[str, str]]:
    """Returns the generated part of the page, and each picture by the name of its file."""
    text, pictures = "", {}
    for section in SECTIONS:
        text += f"\n## {section.title}\n" + paragraph(section.introduction)
        for name, effect in section.scenarios.items():
            with tempfile.TemporaryDirectory() as folder:
                verdict = run(program, folder, 0 if name in PASSING else 1, name)
                pictures[f"{name}.svg"] = Path(folder, "out/latest/timeline.svg").read_text("utf-8")
                for fix in fixes_in(verdict, effect):
                    run(program, folder, 0, name, "--max-rerun-events=0",
                        *(f"--set={each}" for each in fix["set"]))
            text += entry(verdict, effect)
    return text, pictures
