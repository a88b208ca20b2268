#!/usr/bin/env python3
"""Fails on code that compiles but violates the design, and prints an alternative.

    tests/tidy/tidy.py [ROOT]      one line per finding: file:line: the problem, and an alternative

The rules are the tables below. Rules do not apply to comments and literals.
"""

import re
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from citations import Pages
from cpp_source import CppSource
from event_words import Vocabulary
from hidden_names import Name, clashes, names, twins

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "cmake"))
import events

# Functions without state or knowledge of the simulation, for all libraries.
STATELESS_HEADERS = ["sim/cached_map.h", "sim/containers.h", "sim/enum_names.h",
                     "sim/non_copyable.h", "sim/numbers.h", "sim/quoting.h", "sim/ranges.h",
                     "sim/result.h", "sim/running_hash.h", "sim/sentence.h", "sim/spelling.h",
                     "sim/stable_sort.h", "sim/unicode.h"]
# The types of the events in a trace.
EVENT_TYPES = ["model/events.h", "model/events/names.h", "sim/events.h", "sim/disk/events.h",
               "sim/network/events.h", "model/events/members.h", "sim/event_members.h",
               "sim/member_list.h"]
# The allowed includes between folders, or from a folder to single headers.
MAY_INCLUDE = {
    "sim": ["sim/"],
    "model": ["model/", "sim/"],
    "checkers": ["checkers/", "sim/trace.h", "sim/invariant.h", *EVENT_TYPES, *STATELESS_HEADERS],
    "reports": [
        "reports/", "sim/trace.h", "checkers/verdict.h", "checkers/core/property_table.h",
        "checkers/effects.h", "checkers/state/history.h", *EVENT_TYPES, *STATELESS_HEADERS,
    ],
    "scenarios": ["sim/", "model/", "checkers/", "reports/", "scenarios/"],
    "tests": ["sim/", "model/", "checkers/", "reports/", "scenarios/", "tests/"],
}

# Within model/: the subfolders that each subfolder may include, besides its own, types.h,
# planted_bug*.h, delay.h, limit_reached.h and events/. Files in model/ itself (cluster.h) may
# include all of them.
MODEL_ROOMS = {
    "wire": [],
    "config": ["wire"],
    "events": [],
    "security": ["wire", "config"],
    "rpc": ["wire", "config", "security"],
    "metadata": ["wire", "config", "security", "rpc"],
    "log": ["wire"],
    "replication": ["wire", "config", "rpc", "metadata", "log"],
    "coordinator": ["wire", "config", "metadata", "log", "replication"],
    "group": ["wire", "config", "metadata", "replication", "coordinator"],
    "transaction": ["wire", "config", "rpc", "metadata", "replication", "coordinator"],
    "zookeeper": ["wire", "rpc", "log"],
    "znodes": ["wire", "config", "metadata", "zookeeper"],
    "controller": ["wire", "config", "security", "metadata", "log"],
    "broker": ["wire", "config", "rpc", "metadata", "log", "replication", "coordinator",
               "group", "transaction", "zookeeper", "znodes", "security"],
    "node": ["wire", "config", "rpc", "metadata", "log", "replication", "controller", "broker",
             "zookeeper", "znodes", "security"],
    "client": ["wire", "config", "security", "rpc", "group"],
}

# Within these folders: the subfolders and the files beside them (without suffix), lowest first.
# Each may include itself and those before it; "a+b" is one layer, and "." means all those files.
LAYERS = {
    "checkers": ["core+verdict+caveat_list", "objections", "lead", "effects", "jepsen", "state",
                 "invariants", "run", "properties", "contract", "caveats", "explain",
                 "verdict_inputs", "decision", "without_nodes", "consistency", "check", "app",
                 "share", "files"],
    "checkers/caveats": ["matching", "catalogue"],
    "reports": ["trace", "about", "words", "outline", "timeline", "drawing", "document", "story",
                "json", "html", "live"],
    "sim": [".+disk+kernel+network+sync", "native"],
    "sim/native": ["os", "supervisor"],
    "scenarios": ["plan", "run", "kafka", "console", "launch", "serve", "search", "testing",
                  "audit", "cli"],
    "scenarios/plan": [".+faults+records", "generate", "format"],
    "scenarios/run": ["target", "workloads", "faults", ".", "runner", "experiments", "monitor"],
    "scenarios/search": ["batch", "hunt", "sweep", "confirm", "real_hunt"],
}

# Exceptions: the rule, the path or folder, and the reason.
PLACES = [
    ("wall clock", "tests/bench/", "a benchmark measures real time"),
    ("wall clock", "tests/conformance/real/socket_cluster.cpp", "a real node has the real date"),
    ("wall clock", "sim/native/os/stopwatch.cpp", "real durations and dates, outside a trace"),
    ("wall clock", "sim/native/os/machine_state.cpp", "the logs of real nodes have its times"),
    *((rule, place, "the supervisor replaces the clocks and the random bytes of real programs")
      for rule in ("wall clock", "random", "thread")
      for place in ("sim/native/supervisor/", "tests/sim/native/supervisor/")),
    ("wall clock", "scenarios/launch/limits.", "a timer ends a run that makes no progress"),
    ("wall clock", "tests/scenarios/cli/limit_guard_test.cpp", "that timer counts processor time"),
    *((rule, place, "HTTP clients have threads and deadlines, outside the simulation")
      for rule in ("thread", "wall clock")
      for place in ("scenarios/serve/http/", "scenarios/serve/sockets/mailbox.cpp")),
    ("thread", "scenarios/serve/app/virtual_time_runner.",
     "a thread has only one simulation, and the two threads take turns"),
    ("thread", "scenarios/audit/live/scram_relay.", "it serves librdkafka's own threads"),
    ("thread", "tests/bench/serve_report.cpp", "a page polls while a producer writes"),
    ("thread", "tests/bench/proxy_report.cpp", "a caller stands for a JVM beside the loop"),
    ("random", "scenarios/serve/http/access.cpp", "the token must not follow from the seed"),
    ("floating point", "model/wire/float64.h", "Kafka sends quotas so; they become integers"),
    ("wall clock", "sim/kernel/boost_algorithm.", "Boost asks for the type; it is not read"),
    *((f"word {word}", place, reason) for words, place, reason in (
        ("changelog", "checkers/core/changelog_topic.h", "Kafka Streams names its topics so"),
        ("repartition", "checkers/app/traffic.cpp", "Kafka Streams names its topics so"),
        ("sends_ sends_at_several_offsets", "checkers/consistency.cpp", "counters of a verdict"),
        ("AAAAAAAAAAAAAAAAAAAAAQ", "checkers/invariants/kraft/", "the model formats this id"),
        ("partition.metadata.tmp", "checkers/invariants/log/", "the model appends the suffix"),
    ) for word in words.split()),
    ("name", "model/", "Kafka's own names for its parts: LogManager, ReplicaManager"),
]

MAX_COLUMNS = 100
MAX_FUNCTION_LINES = 70
MAX_FILE_LINES = 600

DETERMINISTIC = ("sim", "model")  # The code that determines a simulation.
EVERYWHERE = tuple(MAY_INCLUDE)


@dataclass(frozen=True)
class Ban:
    rule: str
    pattern: str  # A regular expression for code; may span lines.
    instead: str
    folders: tuple[str, ...] = EVERYWHERE


def headers(*names: str) -> str:
    return r"#\s*include\s*<(?:" + "|".join(re.escape(name) for name in names) + ")>"


def calls(*names: str) -> str:
    """Returns a pattern for calls of the C library: qualified with std:: or ::, or not a member."""
    return r"(?<![\w.:>])(?:(?:std)?::)?(?:" + "|".join(names) + r")\s*\("


POINTER = r"<\s*(?:const\s+)?[\w:]+(?:<[^<>]*>)?(?:\s*const)?\s*\*"

BANS = [
    Ban("wall clock", r"\b(?:system|steady|high_resolution|utc|tai|gps|file)_clock\b",
        "a clock of sim"),
    Ban("wall clock", headers("chrono", "ctime", "time.h", "sys/time.h"), "sim/time.h"),
    Ban("wall clock", calls("gettimeofday", "clock_gettime", "timespec_get", "nanosleep", "usleep",
                            "localtime(?:_r)?", "gmtime(?:_r)?", "mktime", "__rdtscp?",
                            "__builtin_ia32_rdtscp?"), "a clock of sim"),
    Ban("wall clock", r"(?:\bstd|(?<![\w>]))::(?:time|clock)\s*\(", "a clock of sim"),
    Ban("wall clock", r"\btime\s*\(\s*(?:NULL|nullptr|0)\b", "a clock of sim"),
    Ban("wall clock", r"\b__(?:DATE|TIME|TIMESTAMP)__\b", "the git revision"),
    Ban("thread", r"\bstd::(?:jthread|thread|async|future|promise|packaged_task|barrier|latch|"
                  r"call_once|(?:binary|counting)_semaphore|condition_variable(?:_any)?|"
                  r"(?:recursive_|shared_|timed_)*mutex)\b", "fibers and the primitives of sim"),
    Ban("thread", r"\bpthread_\w+", "fibers of sim"),
    Ban("thread", headers("thread", "mutex", "shared_mutex", "future", "condition_variable",
                          "semaphore", "barrier", "latch", "stop_token", "pthread.h"),
        "fibers of sim"),
    Ban("stock fiber primitive", r"\bboost::(?:this_fiber::|fibers::(?:(?:recursive_|timed_)*mutex|"
                                 r"condition_variable(?:_any)?|(?:un)?buffered_channel|future|"
                                 r"promise|packaged_task|async|barrier)\b)",
        "the primitives of sim, which wait in virtual time"),
    Ban("random", headers("random"), "sim/random.h"),
    Ban("random", r"\bstd::(?:random_device|mt19937(?:_64)?|minstd_rand0?|knuth_b|"
                  r"default_random_engine|ranlux\w+|\w+_distribution|"
                  r"(?:ranges::)?(?:random_)?(?:shuffle|sample))\b", "a stream of sim::Random"),
    Ban("random", calls("s?rand", "rand_r", "[dlm]rand48", r"arc4random\w*", "getrandom",
                        "getentropy"), "a stream of sim::Random"),
    Ban("unordered container", r"\bunordered_(?:flat_|node_)?(?:multi)?(?:map|set)\b",
        "std::map, std::set or a sorted vector, whose order is the same in every run"),
    Ban("pointer order", r"\bstd::(?:multi)?(?:set|map)" + POINTER, "an id of your own as the key"),
    Ban("pointer order", r"\bstd::(?:hash|less|greater|priority_queue)" + POINTER,
        "an id of your own"),
    Ban("pointer order", r"\breinterpret_cast\s*<\s*(?:std::)?u?intptr_t\b", "an id of your own"),
    Ban("pointer order", r"\bfmt::ptr\s*\(", "an id of your own: addresses differ in every run"),
    Ban("locale", headers("locale", "clocale", "locale.h"), "fmt::format"),
    Ban("locale", r"\bstd::(?:locale|use_facet)\b|\bsetlocale\s*\(|\.imbue\s*\(", "fmt::format"),
    Ban("regular expression", headers("regex"), "plain code: std::regex overflows a fiber's stack"),
    Ban("floating point", r"\b(?:double|float)\b", "integers: nanoseconds, parts per million",
        DETERMINISTIC),
    Ban("libm", headers("cmath", "math.h", "complex"), "integers or a table", DETERMINISTIC),
    Ban("libm", r"\bstd::(?:log(?:2|10|1p)?|exp(?:2|m1)?|pow|sqrt|cbrt|hypot|a?(?:sin|cos|tan)h?|"
                r"atan2|[lt]gamma|erfc?)[fl]?\s*\(", "integers or a table", DETERMINISTIC),
    Ban("name", r"\b(?:class|struct)\s+\w*(?:Manager|Helper|Utils?)\b",
        "the name of what it holds or does"),
]
PATTERNS = [(ban, re.compile(ban.pattern)) for ban in BANS]

VAGUE_FILE = re.compile(r"(?:utils?|commons?|helpers?|misc)\.\w+")
ORPHAN_TODO = re.compile(r"\b(?:TODO|FIXME|XXX)\b(?!\(#\d+\))")
CPP = {".h", ".cpp"}
SCRIPTS = {".py", ".cmake", ".txt"}
NOT_OURS = {"build", "out", "__pycache__"}


@dataclass(frozen=True)
class Finding:
    path: str  # Relative to the root, with forward slashes.
    line: int
    what: str

    def __str__(self) -> str:
        return f"{self.path}:{self.line}: {self.what}"


def is_allowed(rule: str, path: str) -> bool:
    return any(rule == allowed and path.startswith(place) for allowed, place, _ in PLACES)


def check_includes(path: str, source: CppSource) -> Iterator[Finding]:
    folder = path.split("/")[0]
    allowed = MAY_INCLUDE[folder]
    for include in source.includes():
        if include.path.startswith("."):
            yield Finding(path, include.line, f"relative include {include.path}; "
                          "write the path from the repository root")
        if include.path.split("/")[0] not in MAY_INCLUDE:
            continue
        if folder == "model" and include.path.startswith("sim/native/"):
            yield Finding(path, include.line, f"forbidden include {include.path}; the model "
                          "must not use the real operating system")
        if not any(include.path.startswith(prefix) for prefix in allowed):
            yield Finding(path, include.line, f"forbidden include {include.path}; "
                          f"{folder} may include only {', '.join(allowed)}")


def check_rooms(path: str, source: CppSource) -> Iterator[Finding]:
    folder, *rest = path.split("/")
    if folder != "model" or len(rest) < 2:
        return
    room = rest[0]
    if room not in MODEL_ROOMS:
        yield Finding(path, 1, f"unknown room model/{room}; say in MODEL_ROOMS what it may include")
        return
    allowed = [room, "types.h", "planted_bug.h", "planted_bug_list.h", "delay.h", "events",
               "limit_reached.h",
               "events.h", *MODEL_ROOMS[room]]
    if path.startswith("model/controller/zookeeper/"):
        allowed += ["rpc", "zookeeper", "znodes"]  # This controller sends requests itself.
    if path.startswith("model/broker/zookeeper/"):
        allowed.append("controller")  # With ZooKeeper, the controller is a part of each broker.
    for include in source.includes():
        parts = include.path.split("/")
        # The generated lists of names contain no code, so the events can use them.
        if parts[0] == "model" and parts[1] not in allowed and include.path != "model/wire/names.h":
            yield Finding(path, include.line, f"forbidden include {include.path}; model/{room} "
                          f"may enter only {', '.join(MODEL_ROOMS[room]) or 'itself'}")


def layer_of(folder: str, path: str) -> int | None:
    """Returns the position of a file in LAYERS[folder], or None if its subfolder is not listed."""
    first, *rest = path.removeprefix(folder + "/").split("/")
    own = {first} if rest else {Path(first).stem, "."}
    return next((at for at, names in enumerate(LAYERS[folder]) if own & {*names.split("+")}), None)


def check_layers(path: str, source: CppSource) -> Iterator[Finding]:
    for folder in (folder for folder in LAYERS if path.startswith(folder + "/")):
        own = layer_of(folder, path)
        if own is None:
            yield Finding(path, 1, f"in no layer of {folder}; move it into one, or add to LAYERS")
            continue
        for include in source.includes():
            if not include.path.startswith(folder + "/"):
                continue
            if (layer_of(folder, include.path) or 0) > own:
                yield Finding(path, include.line, f"upward include {include.path}; this file may "
                              f"include only {', '.join(LAYERS[folder][:own + 1])}")


def check_bans(path: str, source: CppSource) -> Iterator[Finding]:
    folder = path.split("/")[0]
    for ban, pattern in PATTERNS:
        if folder not in ban.folders or is_allowed(ban.rule, path):
            continue
        for match in pattern.finditer(source.code):
            words = " ".join(match[0].split())
            yield Finding(path, source.line_of(match.start()),
                          f"{ban.rule}: {words}; use {ban.instead}")


def check_functions(path: str, source: CppSource) -> Iterator[Finding]:
    for function in source.functions():
        if function.lines > MAX_FUNCTION_LINES:
            yield Finding(path, function.line, f"function of {function.lines} lines; "
                          f"split it: {MAX_FUNCTION_LINES} are allowed")


def check_hidden_names(found: list[Name]) -> Iterator[Finding]:
    for name, header in clashes(found):
        yield Finding(name.path, name.line, f"hides {name.word} of {header.path}:{header.line} "
                      "from sources that are compiled together with it; name it otherwise")
    for name, first in twins(found):
        yield Finding(name.path, name.line, f"{name.space} has a {name.word} already, in "
                      f"{first.path}:{first.line}; name it otherwise")


def check_type_names(path: str, text: str, homes: dict[tuple[str, str], str]) -> Iterator[Finding]:
    """`homes` has the header of each type so far, by its top-level folder and its name."""
    definition = r"^(?:(?:enum class|class|struct) (\w+)(?: [^;{]*)? \{|using (\w+) =)"
    for found in re.finditer(definition, text, re.MULTILINE):
        name = found[1] or found[2]
        home = homes.setdefault((path.split("/")[0], name), path)
        if home != path:
            yield Finding(path, text.count("\n", 0, found.start()) + 1,
                          f"{home} also defines a type {name}; a public name has one meaning")


def check_event_words(root: Path, sources: dict[str, CppSource]) -> Iterator[Finding]:
    vocabulary = Vocabulary([table for table in files_of(root, {".tsv"})
                             if not table.is_relative_to(root / "tests")])
    for path, source in sources.items():
        vocabulary.learn(path, source)
    for path, source in sources.items():
        for line, word in vocabulary.unknown_in(path, source):
            if not is_allowed(f"word {word}", path):
                yield Finding(path, line, f"no event contains the word {word}; use the word that "
                              "the model emits, or delete the check")


def check_header(path: str, source: CppSource) -> Iterator[Finding]:
    if path.endswith(".h") and not source.code.lstrip().startswith("#pragma once"):
        yield Finding(path, 1, "no include guard; begin with #pragma once")


def check_text(path: str, text: str) -> Iterator[Finding]:
    lines = text.splitlines()
    for number, line in enumerate(lines, start=1):
        if len(line) > MAX_COLUMNS:
            yield Finding(path, number, f"{len(line)} columns; {MAX_COLUMNS} are allowed")
        if path.endswith(tuple(CPP)) and (match := ORPHAN_TODO.search(line)):
            yield Finding(path, number, f"{match[0]} without an issue; write TODO(#12)")
    if len(lines) > MAX_FILE_LINES:
        yield Finding(path, MAX_FILE_LINES + 1, f"file of {len(lines)} lines; "
                      f"name its second purpose and split: {MAX_FILE_LINES} are allowed")
    if VAGUE_FILE.fullmatch(path.split("/")[-1]):
        yield Finding(path, 1, "a file name that says nothing; name what it holds")


def check_readmes(root: Path) -> Iterator[Finding]:
    for folder in MAY_INCLUDE:
        if (root / folder).is_dir() and not (root / folder / "README.md").is_file():
            yield Finding(f"{folder}/README.md", 1,
                          "missing; say what the folder knows and what it must not know")


def check_is_built(root: Path, file: Path) -> Iterator[Finding]:
    """Finds a source that is in no CMakeLists.txt of its parent folders: a test would never run."""
    for folder in file.relative_to(root).parents:
        lists = root / folder / "CMakeLists.txt"
        name = re.escape(file.relative_to(root / folder).as_posix())
        if lists.is_file() and re.search(rf"(?<![\w/.]){name}(?![\w/.])|GLOB", lists.read_text()):
            return
    yield Finding(file.relative_to(root).as_posix(), 1, "not built; name it in a CMakeLists.txt")


def code_files(folder: Path) -> Iterator[Path]:
    return files_of(folder, CPP | SCRIPTS)


def check_citations(root: Path) -> Iterator[Finding]:
    pages = Pages(root)
    for file in files_of(root, CPP | SCRIPTS | {".md", ".toml", ".tsv"}):
        path = file.relative_to(root).as_posix()
        if path.startswith("tests/tidy/"):
            continue  # They contain invalid references.
        for dead in pages.dead_citations(path, file.read_text(encoding="utf-8")):
            yield Finding(path, dead.line, dead.what)


def files_of(folder: Path, kinds: set[str]) -> Iterator[Path]:
    for entry in sorted(folder.iterdir()):
        if entry.is_dir() and not entry.name.startswith(".") and entry.name not in NOT_OURS:
            yield from files_of(entry, kinds)
        elif entry.suffix in kinds:
            yield entry


def event_headers(root: Path) -> Iterator[tuple[str, CppSource]]:
    """Returns the paths and the code of the headers that are generated from tables of events."""
    for table in files_of(root, {".tsv"}):
        if table.name == "events.tsv":
            for path, header in events.Table(table).headers.items():
                yield path, CppSource(str(header))


def check_tree(root: Path) -> Iterator[Finding]:
    yield from check_readmes(root)
    names_found: list[Name] = []
    sources: dict[str, CppSource] = {}
    homes: dict[tuple[str, str], str] = {}
    for file in code_files(root):
        path = file.relative_to(root).as_posix()
        text = file.read_text(encoding="utf-8")
        yield from check_text(path, text)
        if file.suffix == ".cpp" and path.startswith("tests/"):
            yield from check_is_built(root, file)
        if file.suffix == ".h" and not path.startswith("tests/"):
            yield from check_type_names(path, text, homes)
        if file.suffix in CPP and path.split("/")[0] in MAY_INCLUDE:
            source = sources[path] = CppSource(text)
            for check in (check_header, check_includes, check_rooms, check_layers, check_bans,
                          check_functions):
                yield from check(path, source)
            names_found += names(path, source)
    for path, source in event_headers(root):
        for check in (check_includes, check_rooms, check_layers, check_bans):
            yield from check(path, source)
        names_found += names(path, source)
    yield from check_hidden_names(names_found)
    yield from check_event_words(root, sources)
    yield from check_citations(root)


def main(arguments: list[str]) -> int:
    root = Path(arguments[0]) if arguments else Path(__file__).resolve().parents[2]
    findings = sorted(set(check_tree(root)), key=lambda each: (each.path, each.line))
    for finding in findings:
        print(finding)
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
