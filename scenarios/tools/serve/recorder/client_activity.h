#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checkers/verdict.h"
#include "model/wire/error_code.h"
#include "model/wire/frame.h"
#include "scenarios/tools/serve/recorder/reading_account.h"
#include "scenarios/tools/serve/recorder/transaction_account.h"

namespace assize::scenarios::serve {

/// The parts of a request that ClientActivity needs again for its response.
struct ActivityNote {
    RequestOrigin origin = {};
    std::int64_t number = 0;                   // Among all requests.
    std::string transactional_id = {};         // Empty if it names none.
    std::optional<std::int64_t> commits = {};  // The producer epoch of an EndTxn that commits.
};

/// The result of a Produce request for one partition.
struct ProducedBatch {
    std::string partition;
    model::wire::ErrorCode error = model::wire::ErrorCode::kNone;
    std::int64_t records = 0;  // Acknowledged for the first time.
    bool is_idempotent = false;
};

/// Keeps account of all that the requests of real clients show without a report of the application:
/// their steps, groups and transactions, and their progress. It emits no facts.
class ClientActivity {
public:
    /// Requires: `trace` outlives this object.
    explicit ClientActivity(const sim::Trace& trace) : trace_(trace) {}

    // --- From the recorder.

    /// `body` is at the end of the header. The caller sets the transactional id of a Produce.
    ActivityNote on_request(RequestOrigin origin, const model::wire::RequestHeader& header,
                            model::wire::Reader body, sim::Instant now);
    void on_response(const ActivityNote& note, const model::wire::RequestHeader& header,
                     model::wire::Reader body, sim::Instant now);
    void on_fetched(const ActivityNote& note, const std::vector<FetchedRange>& ranges,
                    sim::Instant now);
    void on_produced(const ActivityNote& note, const ProducedBatch& batch, sim::Instant now);
    void on_event(const sim::Event& event);

    // --- From the session.

    /// Looks at the state of the cluster. Requires: called outside of all fibers.
    void observe(const World& world);
    /// Ends the accounts: later events of the cluster are not the clients' doing.
    void finish() { is_finished_ = true; }

    ClientProgress& progress() { return progress_; }
    const ClientProgress& progress() const { return progress_; }

    /// Adds Verdict::clients, the property app.progress, and their impacts and advice. The caller
    /// sums the verdict up again, and sorts its impacts.
    void add_to(checkers::Verdict& verdict, checkers::Promise of_progress,
                sim::Duration transaction_timeout_max) const;

private:
    struct Producer {
        std::int64_t last_request = 0;
        std::optional<UnfinishedWork> retry = {};  // If that one has failed.
    };
    Moment moment(sim::Instant now) const { return {now, sim::EventId(trace_.size())}; }
    void on_step(std::int32_t copy, model::wire::ApiKey api);
    TransactionAccount* transactions_of(const ActivityNote& note);
    checkers::ClientsSummary summary() const;

    const sim::Trace& trace_;
    ClientProgress progress_;
    ReadingAccount reading_{progress_};
    std::map<std::string, TransactionAccount, std::less<>> transactions_;
    std::map<std::pair<std::int32_t, std::string>, Producer> producers_;  // By copy and name.
    bool is_finished_ = false;

    std::int64_t request_count_ = 0;
    std::optional<sim::Instant> first_request_;
    std::optional<sim::Instant> last_request_;
    std::map<model::wire::ApiKey, std::int64_t> requests_;
    std::map<model::wire::ApiKey, std::int64_t> steps_;
    std::map<std::pair<model::wire::ApiKey, model::wire::ApiKey>, std::int64_t> pairs_;
    std::map<std::int32_t, model::wire::ApiKey> last_step_;  // By copy.
    std::map<std::int32_t, sim::Instant> last_fetch_;        // The same.
    std::set<std::string> read_;
    std::set<std::string> written_;
};

}  // namespace assize::scenarios::serve
