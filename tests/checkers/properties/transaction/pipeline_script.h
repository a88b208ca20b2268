#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "tests/checkers/properties/transaction/transaction_script.h"

namespace assize::checkers {

/// A pipeline in the group "sums": its workers sums-1 and sums-2 read orders-0 and write to
/// totals-0. The inputs 0, 1, ... of producer-1 are at the same offsets, all with the key "k".
class PipelineScript : public TransactionScript {
public:
    static RunConfig pipeline();

    explicit PipelineScript(RunConfig setup = pipeline());

    /// Writes the inputs [0, count).
    void write_inputs(std::int64_t count);
    /// A worker is assigned orders-0, and begins at that position.
    void take(std::string_view worker, std::int64_t position);
    void lose(std::string_view worker);

    /// A worker processes the inputs [from, end) in its next transaction: it reads them, and writes
    /// their results.
    void work(std::string_view worker, std::int64_t from, std::int64_t end);
    /// It then reads the inputs [from, last], and drops the last one without writing a result.
    void drop(std::int64_t from, std::int64_t last);
    /// It commits the offset in that transaction, and the coordinator writes it.
    void send_offset(std::int64_t offset);
    /// The outcome of the transaction in both partitions that it has.
    void decide(bool commit) { decide(commit, commit); }
    void decide(bool results, bool offsets);
    /// The coordinator of the group writes an offset that is in no transaction.
    void commit_alone(std::string_view worker, std::int64_t offset);

    /// Breaks the fold of the next result.
    void break_fold() { breaks_fold_ = true; }

    /// The final read finds all inputs and results. Returns the account of the pipeline.
    PipelineSummary end(std::int64_t inputs);

private:
    void transform(std::int64_t input);

    std::string worker_;
    std::int32_t generation_ = 0;
    std::map<std::string, std::int64_t> transactions_;  // By worker.
    std::map<std::string, std::int64_t> sends_;
    std::int64_t results_end_ = 0;
    Reads results_;
    std::map<std::int64_t, std::string> result_of_;  // The worker, by offset.
    std::int64_t offsets_written_ = 0;
    bool breaks_fold_ = false;
};

}  // namespace assize::checkers
