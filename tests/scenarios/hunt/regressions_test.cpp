// Failures that hunts have found, and that are fixed: their shrunk plans must hold from now on.

#include <gtest/gtest.h>

#include <string>

#include "scenarios/hunt/attempt.h"
#include "scenarios/hunt/results/corpus.h"

namespace assize::scenarios {
namespace {

TEST(KeptFailures, StayFixed) {
    const auto all = read_corpus(ASSIZE_REGRESSIONS);
    ASSERT_TRUE(all) << all.error();
    EXPECT_FALSE(all->empty());
    for (const CorpusEntry& kept : *all) {
        const Outcome outcome = attempt(kept.plan);
        EXPECT_EQ(to_string(corpus_status_of(kept, outcome)), to_string(CorpusStatus::kStillHolds))
            << kept.path << ": " << kept.failure.summary;
    }
}

}  // namespace
}  // namespace assize::scenarios
