#include "reports/words/event_words.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "tests/reports/legend_of_words.h"
#include "tests/reports/sample_events.h"

namespace assize::reports {
namespace {

std::vector<EventWords> all_rows() {
    std::vector<EventWords> rows;
    for (const EventGroup& group : all_event_words()) {
        rows.insert(rows.end(), group.words.begin(), group.words.end());
    }
    return rows;
}

std::set<std::string> fields_of(const sim::LegendEntry& kind) {
    std::set<std::string> fields{"began", "moved"};  // Places of their own.
    for (const auto& field : kind.fields) fields.emplace(field.name);
    return fields;
}

// The fields that a condition compares: "error" and "action" of "error=&action=reassign".
std::set<std::string> compared_in(std::string_view when) {
    std::set<std::string> fields;
    while (!when.empty()) {
        fields.emplace(when.substr(0, when.find('=')));
        when.remove_prefix(std::min(when.find('&'), when.size() - 1) + 1);
    }
    return fields;
}

TEST(EventWords, every_kind_of_event_has_a_sentence_for_all_of_its_events) {
    std::set<std::string_view> kinds;
    for (const EventWords& words : all_rows()) {
        if (words.when.empty() && !words.sentence.empty()) kinds.insert(words.kind);
    }
    for (const sim::LegendEntry& kind : whole_legend()) {
        EXPECT_TRUE(kinds.contains(kind.name)) << kind.name;
    }
}

TEST(EventWords, name_only_events_and_fields_that_exist) {
    const auto legend = whole_legend();
    for (const EventWords& words : all_rows()) {
        const auto kind = std::ranges::find(legend, words.kind, &sim::LegendEntry::name);
        ASSERT_NE(kind, legend.end()) << words.kind;
        const std::set<std::string> known = fields_of(*kind);
        for (const std::string_view text : {words.sentence, words.lane, words.note}) {
            for (const std::string& field : fields_in(text)) {
                EXPECT_TRUE(known.contains(field)) << words.kind << ": " << field;
            }
        }
        for (const std::string& field : compared_in(words.when)) {
            EXPECT_TRUE(known.contains(field)) << words.kind << ": " << field;
        }
    }
}

TEST(EventWords, rows_of_one_kind_stand_together_and_the_last_always_applies) {
    const std::vector<EventWords> all = all_rows();
    std::set<std::string_view> over;
    for (std::size_t i = 0; i < all.size(); ++i) {
        EXPECT_FALSE(over.contains(all[i].kind)) << all[i].kind;
        if (i + 1 < all.size() && all[i + 1].kind == all[i].kind) continue;
        over.insert(all[i].kind);
        EXPECT_TRUE(all[i].when.empty()) << all[i].kind;
    }
}

TEST(EventWords, what_a_timeline_shows_has_words_for_its_lane) {
    for (const EventWords& words : all_rows()) {
        EXPECT_TRUE(words.scope == Scope::kNever || !words.lane.empty()) << words.kind;
        EXPECT_TRUE(words.scope == Scope::kNever || words.weight != Weight::kNone) << words.kind;
    }
}

TEST(EventWords, the_first_row_that_applies_is_found) {
    const EventLog log = losing_events();
    const EventWordsTable table(log);
    const auto crash = log.name_of("process_died");
    for (std::size_t i = 0; i < log.size(); ++i) {
        if (log[i].kind != crash) continue;
        EXPECT_EQ(table.find(i)->when, "death=crash");
        EXPECT_EQ(table.sentence_of(i), "crashed");
    }
}

}  // namespace
}  // namespace assize::reports
