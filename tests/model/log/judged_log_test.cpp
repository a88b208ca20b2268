#include "tests/model/log/judged_log.h"

#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <rapidcheck/gtest.h>

#include <cstdint>
#include <vector>

namespace assize::model::log {
namespace {

rc::Gen<std::vector<Action>> actions() {
    const auto step = rc::gen::weightedElement<Step>({{5, Step::kAppend},
                                                      {14, Step::kProduce},
                                                      {4, Step::kEndTxn},
                                                      {4, Step::kTruncate},
                                                      {1, Step::kRestart},
                                                      {2, Step::kRoll},
                                                      {3, Step::kFlush},
                                                      {5, Step::kCommit},
                                                      {2, Step::kDeleteRecords},
                                                      {3, Step::kRetention},
                                                      {3, Step::kClean},
                                                      {2, Step::kExpire},
                                                      {4, Step::kLookUp},
                                                      {2, Step::kSleep},
                                                      {2, Step::kClose},
                                                      {2, Step::kCrash},
                                                      {2, Step::kCutPower},
                                                      {2, Step::kCutPowerSoon},
                                                      {2, Step::kCrashSoon}});
    const auto number = rc::gen::inRange<std::uint32_t>(0, 100'000);
    return rc::gen::scale(4.0,
                          rc::gen::container<std::vector<Action>>(rc::gen::build<Action>(
                              rc::gen::set(&Action::step, step), rc::gen::set(&Action::a, number),
                              rc::gen::set(&Action::b, number))));
}

RC_GTEST_PROP(JudgedLog, the_white_box_checkers_find_no_violation_in_a_log, (std::uint64_t seed)) {
    RC_ASSERT(JudgedLog(seed, {}).run(*actions()) == "");
}

RC_GTEST_PROP(JudgedLog, the_white_box_checkers_find_no_violation_when_nothing_unsynced_survives,
              (std::uint64_t seed)) {
    RC_ASSERT(JudgedLog(seed, nothing_survives()).run(*actions()) == "");
}

RC_GTEST_PROP(JudgedLog, the_white_box_checkers_find_no_violation_in_a_compacted_log,
              (std::uint64_t seed)) {
    RC_ASSERT(JudgedLog(seed, {}, true).run(*actions()) == "");
}

// --- Histories that were judged wrongly once -----------------------------------------------

TEST(JudgedLog, may_get_back_what_a_cut_took_though_its_log_start_was_above) {
    const std::vector<Action> actions = {
        {Step::kProduce, 0, 10360},  {Step::kProduce, 0, 21401},
        {Step::kProduce, 0, 0},      {Step::kCommit, 5, 0},
        {Step::kAppend, 0, 0},       {Step::kTruncate, 19586, 0},
        {Step::kCutPowerSoon, 0, 0}, {Step::kDeleteRecords, 48701, 0},
        {Step::kRoll, 0, 0},         {Step::kCutPowerSoon, 0, 0},
        {Step::kTruncate, 0, 0},     {Step::kEndTxn, 0, 0}};
    EXPECT_EQ(JudgedLog(0, {}, true).run(actions), "");
}

TEST(JudgedLog, holds_back_a_transaction_whose_marker_may_go_though_it_began_above_0) {
    const std::vector<Action> actions = {{Step::kRestart, 11, 0},  {Step::kProduce, 2248, 0},
                                         {Step::kProduce, 740, 0}, {Step::kEndTxn, 1432, 0},
                                         {Step::kClose, 0, 0},     {Step::kCommit, 18872, 0}};
    EXPECT_EQ(JudgedLog(7, {}).run(actions), "");
}

TEST(JudgedLog, ends_a_transaction_again_if_a_power_loss_brings_back_its_marker) {
    const std::vector<Action> actions = {
        {Step::kProduce, 47615, 0}, {Step::kAppend, 0, 0},           {Step::kEndTxn, 67484, 0},
        {Step::kClose, 0, 0},       {Step::kCutPowerSoon, 41106, 0}, {Step::kProduce, 0, 0},
        {Step::kTruncate, 1, 0},    {Step::kCommit, 11, 0},          {Step::kCommit, 2, 0}};
    EXPECT_EQ(JudgedLog(2, nothing_survives()).run(actions), "");
}

TEST(JudgedLog, holds_back_a_transaction_though_a_power_loss_took_the_first_snapshot) {
    const std::vector<Action> actions = {{Step::kRestart, 11, 0},    {Step::kCutPower, 0, 0},
                                         {Step::kProduce, 33395, 0}, {Step::kEndTxn, 21407, 0},
                                         {Step::kCrash, 0, 0},       {Step::kCommit, 231, 0},
                                         {Step::kClose, 0, 0},       {Step::kCutPower, 0, 0},
                                         {Step::kProduce, 0, 0},     {Step::kTruncate, 0, 0}};
    EXPECT_EQ(JudgedLog(0, nothing_survives()).run(actions), "");
}

TEST(JudgedLog, may_forget_any_batch_that_compaction_emptied_when_it_is_cut_there) {
    const std::vector<Action> actions = {
        {Step::kProduce, 54, 33284}, {Step::kEndTxn, 8828, 0},   {Step::kProduce, 33714, 0},
        {Step::kEndTxn, 0, 0},       {Step::kCommit, 1, 0},      {Step::kProduce, 58676, 2663},
        {Step::kEndTxn, 24455, 0},   {Step::kCommit, 38669, 0},  {Step::kProduce, 12105, 17408},
        {Step::kClean, 0, 0},        {Step::kTruncate, 19156, 0}};
    EXPECT_EQ(JudgedLog(0, {}, true).run(actions), "");
}

TEST(JudgedLog, may_end_where_compaction_left_nothing) {
    const std::vector<Action> actions = {
        {Step::kProduce, 0, 0},  {Step::kProduce, 0, 0},         {Step::kCutPower, 0, 0},
        {Step::kRoll, 0, 0},     {Step::kCommit, 2, 0},          {Step::kClean, 0, 0},
        {Step::kTruncate, 0, 0}, {Step::kCutPowerSoon, 1256, 0}, {Step::kProduce, 0, 0},
        {Step::kSleep, 1, 0},    {Step::kProduce, 0, 0}};
    EXPECT_EQ(JudgedLog(12999, {}, true).run(actions), "");
}

TEST(JudgedLog, may_forget_a_producer_when_it_is_cut_below_what_compaction_kept) {
    const std::vector<Action> actions = {
        {Step::kProduce, 73244, 0}, {Step::kAppend, 1279, 20636}, {Step::kProduce, 48114, 8444},
        {Step::kProduce, 0, 0},     {Step::kProduce, 0, 48713},   {Step::kEndTxn, 0, 0},
        {Step::kCommit, 4, 0},      {Step::kEndTxn, 21071, 0},    {Step::kProduce, 65600, 8972},
        {Step::kCommit, 35669, 0},  {Step::kClean, 0, 0},         {Step::kTruncate, 796, 0}};
    EXPECT_EQ(JudgedLog(0, {}, true).run(actions), "");
}

}  // namespace
}  // namespace assize::model::log
