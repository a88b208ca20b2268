#include "reports/story/run_document.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <sstream>
#include <string>

#include "reports/story/headline.h"
#include "reports/document/text_wrapper.h"
#include "tests/reports/sample_events.h"
#include "tests/reports/sample_group.h"
#include "tests/reports/sample_run.h"
#include "tests/reports/sample_transaction.h"

namespace assize::reports {
namespace {

// Without room for a timeline, which has tests of its own.
std::string report(const RunSummary& run) {
    return terminal_report(run, losing_events(), {.lines = 20});
}

TEST(Terminal, ABrokenPromiseIsToldFirstAndHowToReproduceItLast) {
    EXPECT_EQ(
        report(losing_run()),
        R"(assize 0.1.0 (1f3c9aa)  scenarios/rolling_crash.toml  seed 41  3 brokers, 3 controllers
          faults: cut, crash

VIOLATED  durability.acked-survives   LOST 1 of 42 acknowledged records
          record producer-1/41 of orders-0 was acknowledged and then lost
          expected  orders-0@41 = producer-1/41, readable from 2192.880 ms on (acks=all,
                    min.insync.replicas=1)
          observed  reader-1 read all of orders-0 up to 41: producer-1/41 is nowhere

How it happened   5 of 39 events; details: assize show out/rolling_crash-41 28
  1  2191.402  #28  broker-1        ISR {1,2,3} -> {1} of orders-0
                                    while cut off from broker-2 and broker-3
  2  2192.880  #30  producer-1      producer-1/41 is acknowledged at orders-0@41   the promise
  3  2700.011  #33  controller-101  leader of orders-0 broker-1 -> broker-2, epoch 6, ISR {2},
                                    UNCLEAN
                                    UNCLEAN: broker-2 was not in ISR {1}
  4  2943.190  #38  broker-1        truncated orders-0 from @42 to @41   drops producer-1/41
  5  3101.204  #39  reader-1        read orders-0 from @0 to its end @41           violated here

records   42 acknowledged, 1 lost
2 other promised guarantees held   determinism checked, trace 9c1f04e2a77b0d15
wrote      out/rolling_crash-41/  report.html timeline.svg timeline.txt plan.toml
reproduce  assize run scenarios/rolling_crash.toml --seed 41
)");
}

TEST(Terminal, ARunThatHoldsTakesAFewLines) {
    EXPECT_EQ(report(quiet_run()),
              R"(assize 0.1.0 (1f3c9aa)  scenarios/rolling_crash.toml  seed 41  faults: cut, crash
HELD      all 3 promised guarantees held   2 faults, determinism checked
records   42 acknowledged
wrote      out/rolling_crash-41/   reproduce  assize run scenarios/rolling_crash.toml --seed 41
)");
}

TEST(Terminal, TheMostFrequentRefusalsAreNamedWithTheirRemedies) {
    RunSummary run = quiet_run();
    auto& refusals = run.verdict.run_impact.refusals;
    refusals.assign(4, {.reason = "rare", .remedy = "wait", .first = sim::EventId(5)});
    refusals.back() = {
        .reason = "often", .remedy = "add an ACL", .times = 12, .first = sim::EventId(9)};
    EXPECT_NE(report(run).find(R"(
refused   often (12 times from #9)
remedy    add an ACL
refused   rare (#5)
remedy    wait
refused   rare (#5)
remedy    wait
refused   and 1 more in verdict.json
)"),
              std::string::npos)
        << report(run);
}

TEST(Terminal, ABugThatWasPlantedIsNamedAtTheTop) {
    RunSummary run = quiet_run();
    run.bug = "elect_outside_isr";
    const std::string text = report(run);
    EXPECT_EQ(text.substr(0, text.find("HELD")),
              R"(assize 0.1.0 (1f3c9aa)  scenarios/rolling_crash.toml  seed 41  faults: cut, crash
          planted bug: elect_outside_isr
)");
}

TEST(Terminal, FaultsThatStruckNothingAreCountedAndNotesSayWhy) {
    RunSummary run = quiet_run();
    run.stats.faults_idle = 1;
    run.notes = {"fault 2 (disk), drawn at random, struck nothing: why", "b", "c"};
    EXPECT_EQ(report(run),
              R"(assize 0.1.0 (1f3c9aa)  scenarios/rolling_crash.toml  seed 41  faults: cut, crash
HELD      all 3 promised guarantees held   2 faults (1 struck nothing), determinism checked
records   42 acknowledged
note       fault 2 (disk), drawn at random, struck nothing: why
note       b
note       c
wrote      out/rolling_crash-41/   reproduce  assize run scenarios/rolling_crash.toml --seed 41
)");
    run.notes.push_back("d");
    run.notes.push_back("e");
    EXPECT_NE(report(run).find("note       c\nnote       and 2 more in verdict.json\nwrote"),
              std::string::npos);
}

TEST(Terminal, WhatBrokeAsExpectedIsExplainedTheSameWay) {
    RunSummary run = losing_run();
    run.verdict.result = checkers::Result::kHeld;
    run.verdict.properties[1].promise = checkers::Promise::kNone;
    run.verdict.properties[1].reason = "acks=1: the leader alone had it when it answered";
    run.verdict.properties[1].cases = 12;
    run.verdict.expectations = {{"durability.acked-survives", checkers::Status::kViolated, true}};
    EXPECT_EQ(
        report(run),
        R"(assize 0.1.0 (1f3c9aa)  scenarios/rolling_crash.toml  seed 41  3 brokers, 3 controllers
          faults: cut, crash

LOST 1 of 42 acknowledged records, as expected  durability.acked-survives
          not promised: acks=1: the leader alone had it when it answered
          first     record producer-1/41 of orders-0 was acknowledged and then lost
          expected  orders-0@41 = producer-1/41, readable from 2192.880 ms on (acks=all,
                    min.insync.replicas=1)
          observed  reader-1 read all of orders-0 up to 41: producer-1/41 is nowhere

How it happened   5 of 39 events; details: assize show out/rolling_crash-41 28
  1  2191.402  #28  broker-1        ISR {1,2,3} -> {1} of orders-0
                                    while cut off from broker-2 and broker-3
  2  2192.880  #30  producer-1      producer-1/41 is acknowledged at orders-0@41   the promise
  3  2700.011  #33  controller-101  leader of orders-0 broker-1 -> broker-2, epoch 6, ISR {2},
                                    UNCLEAN
                                    UNCLEAN: broker-2 was not in ISR {1}
  4  2943.190  #38  broker-1        truncated orders-0 from @42 to @41   drops producer-1/41
  5  3101.204  #39  reader-1        read orders-0 from @0 to its end @41           violated here

records   42 acknowledged, 1 lost
2 other promised guarantees held   determinism checked, trace 9c1f04e2a77b0d15
wrote      out/rolling_crash-41/  report.html timeline.svg timeline.txt plan.toml
reproduce  assize run scenarios/rolling_crash.toml --seed 41
)");
}

TEST(Terminal, TheRecordsOfAGroupAreAccountedForWithTheirCauses) {
    const std::string text = terminal_report(repeating_run(), repeating_events());
    EXPECT_NE(text.find(R"(
group     billing: 812 records processed once, 3 duplicated, 0 skipped, 2 not processed yet
          consumer-1 crashed after it had processed orders-0@41..43 and before it committed: 3
          records duplicated
)"),
              std::string::npos)
        << text;
    EXPECT_LE(std::ranges::count(text, '\n'), 40);
}

TEST(Terminal, ATornTransactionIsToldOnOnePageWithTheAccountOfAPipeline) {
    const std::string text = terminal_report(torn_run(), torn_events());
    EXPECT_NE(text.find(R"(
pipeline  enrich writes totals: 812 inputs took effect once, 3 duplicated, 0 lost; 80 transactions
          committed, 2 aborted
          enrich-1 crashed after it had committed its outputs and before it committed its offsets: 3
          inputs duplicated
errors    1 of 17 sends that failed with NOT_ENOUGH_REPLICAS took effect
)"),
              std::string::npos)
        << text;
    EXPECT_NE(text.find("EndTxn of transaction 1"), std::string::npos) << text;
    EXPECT_LE(std::ranges::count(text, '\n'), 40);
}

TEST(Terminal, ARunThatHoldsHasTheAccountOfItsGroups) {
    RunSummary run = quiet_run();
    run.verdict.groups = {{.group = "billing", .processed_once = 812}};
    EXPECT_EQ(report(run),
              R"(assize 0.1.0 (1f3c9aa)  scenarios/rolling_crash.toml  seed 41  faults: cut, crash
HELD      all 3 promised guarantees held   2 faults, determinism checked
records   42 acknowledged
group     billing: 812 records processed once, 0 duplicated, 0 skipped
wrote      out/rolling_crash-41/   reproduce  assize run scenarios/rolling_crash.toml --seed 41
)");
}

TEST(Terminal, ALossLeadsThoughNothingPromisedToPreventIt) {
    RunSummary run = losing_run();
    run.verdict.result = checkers::Result::kHeld;
    run.verdict.properties[1].promise = checkers::Promise::kNone;
    run.verdict.properties[1].reason = "acks=1: the leader alone had it when it answered";
    run.verdict.advice = {{.property = "durability.acked-survives",
                           .where = "producer-1",
                           .key = "acks",
                           .present = "1",
                           .proposed = "all",
                           .cost = "a send waits for all in-sync replicas"}};
    const std::string text = report(run);
    EXPECT_NE(
        text.find("\nLOST 1 of 42 acknowledged records  durability.acked-survives\n"
                  "          not promised: acks=1: the leader alone had it when it answered\n"
                  "          record producer-1/41 of orders-0 was acknowledged and then lost\n"),
        std::string::npos)
        << text;
    EXPECT_NE(
        text.find("advice    acks=all instead of 1 (producer-1): a send waits for all in-sync "
                  "replicas\n"),
        std::string::npos)
        << text;
    EXPECT_NE(text.find("How it happened"), std::string::npos) << text;
}

TEST(Terminal, ARefusalIsExplainedWithoutAProperty) {
    RunSummary run = quiet_run();
    run.verdict.run_impact = {
        .sent = 40,
        .failed = {{"MESSAGE_TOO_LARGE", 40, 0}},
        .impacts = {{.impact = checkers::Impact::kRefused,
                     .records = 40,
                     .of = 40,
                     .what = "records sent",
                     .property = "",
                     .sentence = "they exceed max.request.size of producer-1"}}};
    EXPECT_EQ(
        report(run),
        R"(assize 0.1.0 (1f3c9aa)  scenarios/rolling_crash.toml  seed 41  3 brokers, 3 controllers
          faults: cut, crash

REFUSED 40 of 40 records sent
          they exceed max.request.size of producer-1

records   0 of 40 acknowledged
sends     40 failed with MESSAGE_TOO_LARGE
3 promised guarantees held   determinism checked, trace 9c1f04e2a77b0d15
wrote      out/rolling_crash-41/  report.html timeline.svg timeline.txt plan.toml
reproduce  assize run scenarios/rolling_crash.toml --seed 41
)");
}

TEST(Terminal, TheHeadlineUsesTheStandardNameOfTheAnomaly) {
    const auto expect_label = [](checkers::Impact impact, const char* property, std::string label) {
        RunSummary run = quiet_run();
        run.verdict.run_impact.impacts = {{impact, 1, 2, "records", property, "the reason"}};
        EXPECT_EQ(headline_of(run.verdict).label, label);
    };
    expect_label(checkers::Impact::kRepeated, "delivery.at-most-once", "DUPLICATED");
    expect_label(checkers::Impact::kTorn, "atomicity.transaction", "TORN");
    expect_label(checkers::Impact::kTorn, "isolation.read-committed", "ABORTED READ");
    expect_label(checkers::Impact::kReordered, "order.partition", "REORDERED");
    expect_label(checkers::Impact::kReordered, "order.offset-stable", "OFFSET CONFLICT");
}

TEST(Terminal, WhatElseHappenedStandsBelowTheHeadline) {
    RunSummary run = losing_run();
    run.verdict.run_impact.impacts.front().property = "";
    run.verdict.properties[1].name = "control.metadata-durable";
    const std::string text = report(run);
    EXPECT_NE(text.find("VIOLATED  control.metadata-durable"), std::string::npos) << text;
    EXPECT_NE(text.find("\nalso      LOST 1 of 42 acknowledged records\n"), std::string::npos)
        << text;
}

TEST(Terminal, AnExpectationThatIsNotMetIsSaidToBeOne) {
    RunSummary run = quiet_run();
    run.verdict.result = checkers::Result::kViolated;
    run.verdict.expectations = {{"durability.acked-survives", checkers::Status::kViolated, false}};
    EXPECT_EQ(
        report(run),
        R"(assize 0.1.0 (1f3c9aa)  scenarios/rolling_crash.toml  seed 41  3 brokers, 3 controllers
          faults: cut, crash

NOT AS EXPECTED  durability.acked-survives   the scenario expects it violated, and it held

records   42 acknowledged
2 other promised guarantees held   determinism checked, trace 9c1f04e2a77b0d15
wrote      out/rolling_crash-41/  report.html timeline.svg timeline.txt plan.toml
reproduce  assize run scenarios/rolling_crash.toml --seed 41
)");
}

TEST(Terminal, WhatIsUndecidedSaysWhy) {
    RunSummary run = quiet_run();
    run.verdict.result = checkers::Result::kUndecided;
    run.verdict.properties[1].status = checkers::Status::kUndecided;
    run.verdict.properties[1].summary = "orders-0 could not be read to its end";
    run.verdict.properties[1].expected = "a leader within 60 s of healing";
    run.verdict.properties[1].observed =
        "no leader: both members of ISR {2,3} are down, and so is the only one of the ELR";
    EXPECT_EQ(
        report(run),
        R"(assize 0.1.0 (1f3c9aa)  scenarios/rolling_crash.toml  seed 41  3 brokers, 3 controllers
          faults: cut, crash

UNDECIDED  durability.acked-survives   orders-0 could not be read to its end
          expected  a leader within 60 s of healing
          observed  no leader: both members of ISR {2,3} are down, and so is the only one of the ELR

records   42 acknowledged
2 other promised guarantees held   determinism checked, trace 9c1f04e2a77b0d15
wrote      out/rolling_crash-41/  report.html timeline.svg timeline.txt plan.toml
reproduce  assize run scenarios/rolling_crash.toml --seed 41
)");
}

TEST(Terminal, ATimelineFollowsWithEachStepOfTheWitness) {
    const std::string text = terminal_report(losing_run(), losing_events());
    const std::size_t timeline = text.find("Timeline (folded; full: report.html)");
    ASSERT_NE(timeline, std::string::npos);
    for (const char* step : {"(1)", "(2)", "(3)", "(4)", "(5)"}) {
        EXPECT_NE(text.find(step, timeline), std::string::npos) << step << "\n" << text;
    }
    EXPECT_LT(timeline, text.find("reproduce"));
    EXPECT_LE(std::ranges::count(text, '\n'), 40);
    const std::string ascii = terminal_report(losing_run(), losing_events(), {.ascii = true});
    EXPECT_TRUE(std::ranges::all_of(ascii, [](char c) { return c > 0; }));
}

// How many lines the steps of the witness take.
std::ptrdiff_t lines_of_steps(const std::string& text) {
    const std::size_t begin = text.find('\n', text.find("How it happened")) + 1;
    const std::size_t end = text.find("\n\n", begin) + 1;
    return std::count(text.begin() + static_cast<std::ptrdiff_t>(begin),
                      text.begin() + static_cast<std::ptrdiff_t>(end), '\n');
}

TEST(Terminal, EachStepTakesOneLineWhereTheTimelineWouldHaveNoRoom) {
    std::string tight;
    // Without a picture it takes 23.
    for (std::size_t lines = 23; lines <= 40; ++lines) {
        const std::string text = terminal_report(losing_run(), losing_events(), {.lines = lines});
        EXPECT_LE(std::ranges::count(text, '\n'), static_cast<std::ptrdiff_t>(lines));
        const bool has_timeline = text.find("Timeline") != std::string::npos;
        if (!has_timeline) {
            EXPECT_EQ(lines_of_steps(text), 8) << "shortening them would be for nothing\n" << text;
        } else if (tight.empty()) {
            tight = text;
        }
    }
    EXPECT_EQ(lines_of_steps(tight), 5) << tight;
    EXPECT_NE(tight.find("UNCLEAN: broker-2 was not in ISR {1}\n"), std::string::npos)
        << "what it means is whole\n"
        << tight;
    EXPECT_EQ(lines_of_steps(terminal_report(losing_run(), losing_events())), 8);
}

TEST(Terminal, NothingIsWiderThanAPageHoweverLongTheNames) {
    RunSummary run = losing_run();
    run.path = "some/where/" + std::string(120, 'x') + "/scenario.toml";
    run.folder = "out/" + std::string(90, 'y');
    checkers::PropertyVerdict& property = run.verdict.properties[1];
    for (std::string* text : {&property.summary, &property.expected, &property.observed}) {
        *text += " and " + std::string(150, 'z') + " and then some more words, and more, and more";
    }
    for (checkers::WitnessStep& step : property.witness) step.role += " " + std::string(60, 'w');
    std::istringstream lines(terminal_report(run, losing_events()));
    int count = 0;
    for (std::string line; std::getline(lines, line); ++count) {
        // A command is never clipped, because it could not be pasted then.
        if (line.find("details: assize show " + run.folder) != line.npos) continue;
        EXPECT_LE(columns_of(line), 100u) << line;
    }
    EXPECT_LE(count, 40);
}

TEST(Terminal, HarmIsNotGreenEvenIfItIsExpected) {
    const auto is_green = [](const RunSummary& run) {
        return terminal_report(run, losing_events(), {.color = Color::kYes}).find("\x1b[1;32m") !=
               std::string::npos;
    };
    EXPECT_TRUE(is_green(quiet_run()));
    RunSummary run = losing_run();
    run.verdict.result = checkers::Result::kHeld;
    run.verdict.expectations = {{"durability.acked-survives", checkers::Status::kViolated, true}};
    EXPECT_FALSE(is_green(run));
    run.verdict.properties[1].promise = checkers::Promise::kNone;
    EXPECT_FALSE(is_green(run));
}

TEST(Terminal, ColoursAddNothingButEscapes) {
    const std::string plain = report(losing_run());
    std::string colored =
        terminal_report(losing_run(), losing_events(), {.color = Color::kYes, .lines = 20});
    EXPECT_NE(colored, plain);
    for (std::size_t at; (at = colored.find('\x1b')) != std::string::npos;) {
        colored.erase(at, colored.find('m', at) - at + 1);
    }
    EXPECT_EQ(colored, plain);
}

TEST(Terminal, WithoutEventsTheWitnessIsToldByItsIds) {
    const std::string text = terminal_report(losing_run(), EventLog());
    EXPECT_NE(text.find("#28"), std::string::npos);
    EXPECT_NE(text.find("(not kept)"), std::string::npos);
}

}  // namespace
}  // namespace assize::reports
