#include "reports/timeline/cause_rules.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "tests/reports/legend_of_words.h"

namespace assize::reports {
namespace {

TEST(CauseRules, name_only_events_and_fields_that_exist) {
    const auto legend = whole_legend();
    for (const CauseRule& rule : all_cause_rules()) {
        const auto kind = std::ranges::find(legend, rule.kind, &sim::LegendEntry::name);
        ASSERT_NE(kind, legend.end()) << rule.kind;
        const auto field =
            std::ranges::find(kind->fields, rule.field, &sim::LegendEntry::Field::name);
        EXPECT_TRUE(rule.field.empty() || field != kind->fields.end()) << rule.kind;
    }
}

}  // namespace
}  // namespace assize::reports
