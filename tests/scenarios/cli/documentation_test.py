#!/usr/bin/env python3
"""The faults in docs/scenarios.md and the caveats in docs/caveats.md are what the program knows.

    documentation_test.py PROGRAM

ASSIZE_REWRITE=1 writes them anew.
"""

import json
import os
import re
import subprocess
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "peers"))
from confirmed_pages import mechanism

PROGRAM = Path(sys.argv.pop(1)).resolve()
PAGE = Path(__file__).resolve().parents[3] / "docs/scenarios.md"
TABLE = re.compile(r"(?<=\| action \| what happens \| ends \|\n\|---\|---\|---\|\n)(?:\|.*\n)*")
CAVEATS_PAGE = PAGE.parents[1] / "docs/caveats.md"
GENERATED = "<!-- The rest is generated from: assize list caveats --json -->\n"
SECTIONS = {"kafka-bug": "Bugs of Kafka", "open": "Open", "limit": "Limits",
            "outside-fault-model": "Outside the fault model"}
EVIDENCE = ["reproduced", "documented", "source", "model-only"]
CAUSES = {None: "", "nodes": "- Cause: in the nodes\n",
          "client": "- Cause: in the Java client, which {client_does}\n",
          "both": "- Cause: in the nodes, and in the Java client, which {client_does}\n"}


def assize(*arguments: str) -> dict | list:
    done = subprocess.run([PROGRAM, *arguments], check=True, capture_output=True, text=True,
                          encoding="utf-8")
    return json.loads(done.stdout)


def keys_of(schema: dict) -> dict:
    """The keys of an action's table. The short form of an action, if any, comes first."""
    return schema.get("anyOf", [schema])[-1].get("properties", {})


def row(fault: dict, schema: dict) -> str:
    keys = keys_of(schema)
    said = "".join(f"<br>`{name}`: {key['description']}" for name, key in keys.items())
    meaning = fault["meaning"] + (said if len(keys) > 1 else "")
    ends = "at once" if fault["lasting"] == "at_once" else "after `for`"
    return f"| `{fault['example']}` | {meaning} | {ends} |\n"


def section_of(caveat: dict) -> str:
    is_open = caveat["kind"] == "model-gap" or caveat["evidence"] == "model-only"
    return "open" if is_open else caveat["kind"]


def entry(caveat: dict, paths: dict) -> str:
    path = paths[caveat["scenario"]].relative_to(PAGE.parents[1])
    reference = re.sub(r"docs/([\w/-]+\.md)", r"[\1](\1)", caveat["reference"])
    page = f"kafka/confirmed/{caveat['id']}.md"
    real_runs = f"- On real nodes: [{page}]({page})\n" if (PAGE.parent / page).exists() else ""
    text = (f"\n### {caveat['id']}\n\n{caveat['summary']}.\n\n"
            f"- Evidence: `{caveat['evidence']}`. {reference}\n"
            f"{CAUSES[caveat.get('cause_in')].format_map(caveat)}{real_runs}"
            f"- Versions: {caveat['versions'] or 'not known'}\n"
            f"- Workaround: {caveat['workaround']}\n"
            f"- Example: [`{caveat['scenario']}`](../{path})\n")
    return re.sub(r"(?<![\w`])__\w+", r"`\g<0>`", text)  # Markdown reads __ as emphasis.


def catalogue(caveats: list) -> str:
    paths = {path.stem: path for path in (PAGE.parents[1] / "scenarios/library").rglob("*.toml")}
    counts = (f"\n## The catalogue in numbers\n\n| | {' | '.join(EVIDENCE)} |\n"
              f"|---|{'---|' * len(EVIDENCE)}\n")
    entries = ""
    for section, title in SECTIONS.items():
        chosen = [each for each in caveats if section_of(each) == section]
        if not chosen:
            continue
        chosen.sort(key=lambda each: EVIDENCE.index(each["evidence"]))
        cells = [str(sum(each["evidence"] == one for each in chosen)) for one in EVIDENCE]
        counts += f"| [{title}](#{title.lower().replace(' ', '-')}) | {' | '.join(cells)} |\n"
        entries += f"\n## {title}\n" + "".join(entry(each, paths) for each in chosen)
    return counts + entries


class Documentation(unittest.TestCase):
    def test_has_all_faults_with_their_keys(self):
        schema = assize("list", "schema")["properties"]["fault"]["items"]["properties"]
        table = "".join(row(fault, schema[fault["name"]])
                        for fault in assize("list", "faults", "--json")["faults"])
        page = PAGE.read_text(encoding="utf-8")
        self.assertIsNotNone(TABLE.search(page))
        if os.environ.get("ASSIZE_REWRITE"):
            PAGE.write_text(TABLE.sub(lambda _: table, page), encoding="utf-8")
            return
        self.assertEqual(table, TABLE.search(page)[0])

    def test_has_all_caveats(self):
        head, mark, rest = CAVEATS_PAGE.read_text(encoding="utf-8").partition(GENERATED)
        self.assertTrue(mark)
        caveats = assize("list", "caveats", "--json")
        if os.environ.get("ASSIZE_REWRITE"):
            CAVEATS_PAGE.write_text(head + mark + catalogue(caveats), encoding="utf-8")
            return
        self.assertEqual(catalogue(caveats).splitlines(), rest.splitlines())

    def test_the_pages_of_real_runs_describe_their_caveats_as_the_catalogue_does(self):
        description = re.compile(r"(?<=\n```\n\n).*?(?=\n## Result\n)", re.DOTALL)
        for caveat in assize("list", "caveats", "--json"):
            file = PAGE.parent / f"kafka/confirmed/{caveat['id']}.md"
            if not file.exists():
                continue
            wanted, page = "\n".join(mechanism(caveat)), file.read_text(encoding="utf-8")
            if os.environ.get("ASSIZE_REWRITE"):
                file.write_text(description.sub(lambda _: wanted, page, 1), encoding="utf-8")
            else:
                self.assertEqual(description.search(page)[0], wanted)

    def test_each_bug_of_kafka_was_shown_with_real_nodes_and_the_java_clients(self):
        for caveat in assize("list", "caveats", "--json"):
            if section_of(caveat) != "kafka-bug":
                continue
            with self.subTest(caveat["id"]):
                self.assertEqual(caveat["evidence"], "reproduced")
                page = (PAGE.parent / f"kafka/confirmed/{caveat['id']}.md").read_text("utf-8")
                self.assertIn("--clients java:", page)
                self.assertRegex(page, r"shows\sthe\sanomaly\swith\sseed\s\d")

    def test_the_readme_names_only_reproduced_bugs_that_the_findings_describe(self):
        caveats = {each["id"]: each for each in assize("list", "caveats", "--json")}
        readme = (PAGE.parents[1] / "README.md").read_text(encoding="utf-8")
        findings = (PAGE.parents[1] / "docs/kafka/README.md").read_text(encoding="utf-8")
        named = {name for name in caveats if f"`{name}`" in readme}
        self.assertEqual(named, set(re.findall(r"^\| \[`(.*?)`", findings, re.MULTILINE)))
        self.assertEqual({caveats[name]["evidence"] for name in named}, {"reproduced"})
        for name in re.findall(r"caveats\.md#([\w-]+)", findings):
            self.assertEqual(caveats[name]["kind"], "kafka-bug", name)


if __name__ == "__main__":
    unittest.main()
