#!/usr/bin/env python3
"""Tests that tidy.py finds violations in a temporary source tree."""

import tempfile
import unittest
from pathlib import Path

import tidy

HEADER = "#pragma once\n"


def findings(files: dict[str, str], built: str = "GLOB") -> list[str]:
    """Returns the output of tidy for a tree with these files, a README in each of their folders,
    and a CMakeLists.txt with the text `built`."""
    with tempfile.TemporaryDirectory() as folder:
        root = Path(folder)
        for path, text in files.items():
            (root / path).parent.mkdir(parents=True, exist_ok=True)
            (root / path).write_text(text, encoding="utf-8")
            (root / path.split("/")[0] / "README.md").touch()
            (root / path.split("/")[0] / "CMakeLists.txt").write_text(built, encoding="utf-8")
        return [str(finding) for finding in tidy.check_tree(root)]


def words_of(length: int) -> str:
    return "\n".join("    step();" for _ in range(length))


class Planted(unittest.TestCase):
    def assert_caught(self, path: str, text: str, line: int, words: str):
        found = findings({path: text})
        self.assertTrue(
            any(each.startswith(f"{path}:{line}: ") and words in each for each in found),
            f"expected {path}:{line} ... {words}, found {found}",
        )

    def assert_clean(self, path: str, text: str):
        self.assertEqual(findings({path: text}), [])

    def test_a_public_type_name_has_one_meaning_in_a_top_level_folder(self):
        first = {"model/a.h": HEADER + "namespace a {\nstruct Leader {};\n}\n"}
        other = HEADER + "namespace b {\nclass Leader final {};\n}\n"
        self.assertIn("model/b.h:3: model/a.h also", *findings(first | {"model/b.h": other}))
        self.assertEqual(findings(first | {"sim/b.h": other}), [])

    def test_a_wall_clock_is_caught(self):
        for use in (
            "auto t = std::chrono::steady_clock::now();",
            "using namespace std::chrono; auto t = system_clock::now();",
            "auto t = time(nullptr);",
            "auto t = std::time(&now);",
            "::gettimeofday(&now, nullptr);",
            "clock_gettime(CLOCK_REALTIME, &now);",
            "const char* built = __DATE__;",
            "#include <chrono>",
        ):
            self.assert_caught("model/a.cpp", f"int x;\n{use}\n", 2, "wall clock")

    def test_a_checker_may_wait_only_for_words_that_events_can_contain(self):
        emitters = {
            "model/events/events.tsv": "namespace\tassize\nheader\tmodel/events/a.h\tEvents\n"
                                      "event\tLeft\ta\n\treason\tstd::string_view\tsuch as gone\n",
            "model/wire/errors.tsv": "7\tTIMED_OUT\n",
            "model/a.cpp": 'emit(Left{"fenced"});  // Not "gone".\n'
                           "enum class Why { kShutDown };\nENUM_NAMES(Why);\n"
                           "enum class Other { kGone };\n"}
        for line, word in (('event.reason == "gone"', "gone"),
                           ('event->reason != "fence"', "fence"),
                           ('event.reason.starts_with("gon")', "gon"),
                           ('std::string_view kWhy = "gone"; event.reason == kWhy', "gone"),
                           ('kErrors = "TIMED_OUT NOT_THERE"', "NOT_THERE"),
                           ('event.reason == "fenced" || event.reason == "shut_down"', None),
                           ('event.reason.starts_with("fence") && title == "gone"', None)):
            found = findings({**emitters, "checkers/core/a.cpp": f"{line};\n"})
            self.assertEqual([each.partition(";")[0] for each in found],
                             [f"checkers/core/a.cpp:1: no event contains the word {word}"]
                             if word else [], line)

    def test_a_citation_that_leads_nowhere_is_caught(self):
        rules = {"docs/internals/rules.md": "# Rules\n\n## Changes of the ISR\n",
                 "docs/internals/invariants.md": "| `isr_is_full` | R7 | It has all records. | |\n"}
        for path, line, words in (
            ("model/a.h", "// Source: semantics.md 3.8.", "cites semantics.md, which is not"),
            ("model/a.h", "// As protocol 3.2 has it.", "cites a section by its number"),
            ("model/a.h", "// See docs/internals/rules.md#elections.", "has no such heading"),
            ("docs/README.md", "[rules](internals/rulers.md)", "cites internals/rulers.md"),
            ("checkers/core/a.h", "violate(\"R71\");", "names R71, which docs/internals/inv"),
        ):
            text = f"{HEADER}{line}\n"
            found = findings({**rules, path: text})
            self.assertTrue(any(words in each for each in found), (line, found))

    def test_a_citation_that_leads_somewhere_is_clean(self):
        pages = {"docs/internals/rules.md": "# Rules\n\n## Changes of the ISR\n",
                 "docs/internals/invariants.md": "| `isr_is_full` | R7 | It has all records. | |\n"}
        self.assertEqual(findings({
            **pages,
            "docs/README.md": "[rules](internals/rules.md)\n",
            "model/a.h": HEADER + "// docs/internals/rules.md#changes-of-the-isr\n",
            "checkers/verdict.h": HEADER + "violate(\"R7\");  // README.md\n",
        }), [])

    def test_a_hidden_type_or_constant_of_a_headers_name_is_caught(self):
        header = HEADER + "namespace assize::model {\nstruct Batch {\n    int x;\n};\n" \
                          "inline constexpr int kMost = 1;\n}  // namespace assize::model\n"
        hidden = "namespace assize::model::log {{\nnamespace {{\n\n{}\n}}\n}}\n"
        for use in ("struct Batch { int y; };", "using Batch = int;", "enum class Batch { kOne };",
                    "template <class T>\nclass Batch {\n};", "constexpr int kMost = 2;",
                    "const std::map<int, int> kMost{{1, 2}};"):
            found = findings({"model/types.h": header, "model/log/a.cpp": hidden.format(use)})
            self.assertEqual(len(found), 1, (use, found))
            self.assertIn("of model/types.h:", found[0])
        found = findings({"model/types.h": header,
                          "tests/model/log/a_test.cpp": hidden.format("struct Batch {};")})
        self.assertTrue(found and found[0].startswith("tests/model/log/a_test.cpp:4: hides Batch"))

    def test_a_hidden_name_that_hides_nothing_is_clean(self):
        def clean(header: str, source: str, path: str = "model/log/a.cpp"):
            self.assertEqual(findings({"model/types.h": HEADER + header, path: source}), [])

        hidden = "namespace assize::model::log {\nnamespace {\nstruct Batch {};\n}\n}\n"
        clean("namespace assize::model::rpc {\nstruct Batch {};\n}\n", hidden)  # Elsewhere.
        clean("namespace assize::model {\nstruct Batch;\n}\n", hidden)  # Only named.
        clean("namespace assize::model {\nstruct All {\nstruct Batch {};\n};\n}\n", hidden)
        clean("namespace assize::model {\nBatch Batch();\n}\n", hidden)
        open_name = hidden.replace("namespace {\n", "").replace("{};\n}\n", "{};\n")
        clean("namespace assize::model {\nstruct Batch {};\n}\n", open_name)
        clean("namespace assize {\nstruct Batch {};\n}\n", hidden, "checkers/core/a.cpp")

    def test_a_type_that_two_files_define_is_caught(self):
        log = "namespace assize::model::log {{\n{}\n}}\n"
        for use in ("struct Batch { int y; };", "template <class T>\nclass Batch {\n};"):
            found = findings({"model/log/a.h": HEADER + log.format("struct Batch {};"),
                              "model/rpc/b.cpp": log.format(use)})
            self.assertEqual(len(found), 1, (use, found))
            self.assertIn("log has a Batch already, in model/log/a.h:3", found[0])

    def test_each_program_may_have_its_main_but_no_other_function_twice(self):
        for name, count in ("main", 0), ("maintain", 1):
            source = f"int {name}(int argc, char** argv) {{\n}}\n"
            found = findings({"scenarios/cli/a.cpp": source, "scenarios/cli/b.cpp": source})
            self.assertEqual(len(found), count, found)

    def test_two_hidden_names_that_would_be_compiled_together_are_caught(self):
        hidden = "namespace assize::model::log {{\nnamespace {{\n\n{}\n}}\n}}\n"
        for one, other, word in (
                ("struct Batch {};", "enum class Batch { kOne };", "Batch"),
                ("using Batch = int;", "using Batch = long;", "Batch"),
                ("constexpr int kMost = 1;", "const std::string_view kMost = \"1\";", "kMost"),
                ("bool lasts(const Batch& a, int b) {\n}",
                 "int lasts(\n    const Batch& b, int a = 1) {\n}", "lasts(constBatch&,int)"),
                ("void with(std::function<void(int)> use) {\n}",
                 "void with(std::function<void(int)> act) {\n}", "with(std::function<void(int)>)")):
            found = findings({"model/log/a.cpp": hidden.format(one),
                              "model/rpc/b.cpp": hidden.format(other)})
            self.assertEqual(len(found), 1, (one, found))
            self.assertIn(f"log has a {word} already, in model/log/a.cpp:4", found[0])

    def test_hidden_names_that_do_not_meet_are_clean(self):
        def clean(one: str, other: str, paths=("model/log/a.cpp", "model/rpc/b.cpp")):
            hidden = "namespace assize::model::log {{\nnamespace {{\n\n{}\n}}\n}}\n"
            files = {paths[0]: hidden.format(one), paths[1]: hidden.format(other)}
            self.assertEqual(findings(files), [])

        clean("using Batch = int;", "using Batch = int;")
        clean("bool lasts(int a) {\n}", "bool lasts(long a) {\n}")
        clean("struct Batch {};", "struct Batch {};", ("tests/model/a.cpp", "tests/sim/b.cpp"))

    def test_a_type_of_another_namespace_or_only_declared_is_clean(self):
        for use in ("namespace assize::model::rpc {\nstruct Batch {};\n}\n",
                    "namespace assize::model::log {\nstruct Batch;\n}\n",
                    "namespace assize::model::log {\nenum class Batch : std::uint8_t;\n}\n",
                    "namespace assize::model::log {\ntemplate <>\nstruct Batch<int> {};\n}\n"):
            self.assertEqual(findings({
                "model/log/a.h": HEADER + "namespace assize::model::log {\nstruct Batch {};\n}\n",
                "model/rpc/b.cpp": use}), [])

    def test_a_thread_is_caught(self):
        for use in ("std::thread t(run);", "auto r = std::async(run);", "std::mutex m;",
                    "std::condition_variable_any c;", "pthread_create(&t, a, f, p);",
                    "#include <thread>"):
            self.assert_caught("sim/a.cpp", f"\n{use}\n", 2, "thread")

    def test_a_stock_fiber_primitive_is_caught(self):
        for use in ("boost::fibers::mutex m;", "boost::this_fiber::sleep_for(t);"):
            self.assert_caught("sim/a.cpp", use, 1, "stock fiber primitive")

    def test_randomness_of_others_is_caught(self):
        for use in ("std::mt19937_64 engine;", "std::uniform_int_distribution<int> d(1, 6);",
                    "std::ranges::shuffle(v, engine);", "int n = rand();", "#include <random>"):
            self.assert_caught("scenarios/plan/a.cpp", use, 1, "random")

    def test_an_unordered_container_is_caught(self):
        self.assert_caught("sim/a.cpp", "std::unordered_map<int, int> m;", 1, "unordered")

    def test_a_pointer_order_is_caught(self):
        for use in ("std::set<Fiber*> s;", "std::map<const Fiber*, int> m;",
                    "std::map<\n    Box<int>*, int> m;", "std::hash<Fiber*> h;",
                    "std::less<void*> l;", "auto n = reinterpret_cast<std::uintptr_t>(p);"):
            self.assert_caught("sim/a.cpp", f"\n\n{use}\n", 3, "pointer order")

    def test_a_locale_is_caught(self):
        for use in ("#include <locale>", "setlocale(LC_ALL, name);", "out.imbue(mine);"):
            self.assert_caught("reports/trace/a.cpp", use, 1, "locale")

    def test_floating_point_is_caught_where_simulations_are_decided(self):
        self.assert_caught("sim/a.h", HEADER + "double x;\n", 2, "floating point")
        self.assert_caught("model/a.cpp", "auto y = std::log(x);\n", 1, "libm")
        self.assert_clean("reports/trace/a.cpp", "double x = std::log(y);\n")

    def test_a_forbidden_include_is_caught(self):
        for path, include in (
            ("sim/a.cpp", "model/leader.h"),
            ("model/a.cpp", "checkers/verdict.h"),
            ("checkers/core/a.cpp", "sim/random.h"),
            ("checkers/core/a.cpp", "model/leader.h"),
            ("reports/trace/a.cpp", "checkers/order.h"),
            ("scenarios/plan/a.cpp", "tests/world.h"),
            ("model/a.cpp", "sim/native/os/stopwatch.h"),
            ("model/wire/a.cpp", "model/log/partition_log.h"),
            ("model/client/producer/a.cpp", "model/broker/broker.h"),
            ("model/controller/kraft/a.cpp", "model/rpc/client.h"),
            ("model/log/a.cpp", "model/cluster.h"),
        ):
            self.assert_caught(path, f'// First.\n#include "{include}"\n', 2, "forbidden include")
            self.assert_caught(path, f"\n#include <{include}>\n", 2, "forbidden include")

    def test_a_relative_include_is_caught(self):
        self.assert_caught("sim/a.cpp", '#include "../model/leader.h"\n', 1, "relative include")

    def test_an_allowed_include_is_clean(self):
        for path, include in (
            ("model/a.cpp", "sim/random.h"),
            ("model/cluster.cpp", "model/broker/broker.h"),
            ("model/log/a.cpp", "model/types.h"),
            ("model/log/a.cpp", "model/events/log.h"),
            ("model/client/producer/a.cpp", "model/wire/bytes.h"),
            ("checkers/core/a.cpp", "sim/trace.h"),
            ("checkers/core/a.cpp", "model/events.h"),
            ("reports/trace/a.cpp", "sim/events.h"),
            ("scenarios/plan/a.cpp", "reports/page.h"),
            ("tests/a.cpp", "scenarios/plan/plan.h"),
            ("sim/a.cpp", "vector"),
        ):
            self.assert_clean(path, f'#include "{include}"\n')

    def test_a_folder_of_the_model_that_nobody_knows_is_caught(self):
        self.assert_caught("model/attic/a.cpp", "\n", 1, "unknown room model/attic")

    def test_an_include_of_a_higher_layer_is_caught(self):
        for lower, higher in (("checkers/state/clients/a", "checkers/properties/order/b"),
                              ("checkers/verdict", "checkers/check"),
                              ("checkers/contract/a", "checkers/caveats/catalogue/b"),
                              ("reports/trace/a", "reports/html/b"),
                              ("scenarios/plan/a", "scenarios/plan/format/b")):
            self.assert_caught(f"{lower}.cpp", f'#include "{higher}.h"\n', 1, "upward include")
            self.assert_clean(f"{higher}.cpp", f'#include "{lower}.h"\n')

    def test_a_file_outside_of_all_layers_is_caught(self):
        for path in ("checkers/attic/a.cpp", "reports/a.cpp", "scenarios/a.cpp"):
            self.assert_caught(path, "\n", 1, "in no layer")

    def test_a_long_function_is_caught(self):
        just_right = "void f() {\n" + words_of(68) + "\n}\n"
        too_long = "/// Long.\nint\ng(int x = {}) const noexcept {\n" + words_of(69) + "\n}\n"
        self.assert_clean("sim/a.cpp", "namespace n {\n" + just_right + just_right + "}\n")
        self.assert_caught("sim/a.cpp", just_right + too_long, 72, "function of 72 lines")
        in_class = "class C {\npublic:\n    C() : a_{1}, b_(2) {\n" + words_of(70) + "\n}\n};\n"
        self.assert_caught("sim/a.cpp", in_class, 3, "function of 72 lines")
        case = "TEST(Storm, a_name) {\n" + words_of(70) + "\n}\n"
        self.assert_caught("tests/a_test.cpp", case, 1, "function of 72 lines")

    def test_a_long_table_is_no_function(self):
        self.assert_clean("sim/a.cpp", "const int kTable[] = {\n" + "    1,\n" * 100 + "};\n")

    def test_the_limits_of_lines_hold(self):
        self.assert_clean("sim/a.cpp", "// " + 97 * "x" + "\n")
        self.assert_caught("sim/a.cpp", "\n// " + 98 * "x" + "\n", 2, "101 columns")
        self.assert_clean("tests/a_test.cpp", 600 * "\n")
        self.assert_caught("tests/a_test.cpp", 601 * "\n", 601, "file of 601 lines")

    def test_a_name_that_says_nothing_is_caught(self):
        self.assert_caught("model/utils.h", HEADER, 1, "says nothing")
        self.assert_caught("sim/a.cpp", "\nclass OffsetManager {};\n", 2, "OffsetManager")
        self.assert_clean("model/a.cpp", "\nclass ReplicaManager {};\n")

    def test_a_todo_needs_an_issue(self):
        self.assert_caught("sim/a.cpp", "// TODO: later\n", 1, "TODO")
        self.assert_clean("sim/a.cpp", "// TODO(#7): later\n")

    def test_a_header_needs_a_guard(self):
        self.assert_caught("sim/a.h", "int x;\n", 1, "#pragma once")
        self.assert_clean("sim/a.h", "// What it is.\n" + HEADER)

    def test_a_source_has_to_be_built(self):
        sources = {"tests/sim/a_test.cpp": "", "tests/sim/ab_test.cpp": ""}
        found = findings(sources, built="add_executable(x sim/ab_test.cpp)")
        self.assertEqual(found, ["tests/sim/a_test.cpp:1: not built; name it in a CMakeLists.txt"])

    def test_a_folder_needs_a_readme(self):
        with tempfile.TemporaryDirectory() as folder:
            (Path(folder) / "model").mkdir()
            found = [str(finding) for finding in tidy.check_tree(Path(folder))]
        self.assertEqual(len(found), 1)
        self.assertIn("model/README.md:1: missing", found[0])

    def test_words_in_comments_and_literals_are_free(self):
        self.assert_clean(
            "sim/a.cpp",
            "// std::thread is not a fiber; neither is time(nullptr).\n"
            "/* #include \"model/leader.h\"\n   double */\n"
            'const char* kText = "std::mutex \\" rand()";\n'
            'const char* kRaw = R"x(std::thread " rand())x";\n'
            "const long kMany = 1'000'000; const char kQuote = '\"';\n"
            "// The deadline's double.\n",
        )

    def test_what_only_looks_alike_is_free(self):
        self.assert_clean(
            "sim/a.cpp",
            "fiber.sleep(1_s); Instant time() const; Random random(seed); log(partition);\n"
            "std::expected<int, int> e; std::map<Id, Fiber*> m; std::set<Id> s;\n",
        )

    def test_a_place_that_is_allowed_is_free(self):
        self.assert_clean("tests/bench/a.cpp", "auto t = std::chrono::steady_clock::now();\n")


if __name__ == "__main__":
    unittest.main()
