#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checkers/app/reading_account.h"
#include "checkers/app/transaction_account.h"
#include "checkers/verdict_inputs.h"

namespace assize::checkers::app {

/// A request that ClientActivity has recorded, and needs again for its response.
struct ActivityNote : ClientRequest {
    RequestOrigin origin = {};
    std::int64_t number = 0;  // The position of this request among all requests.
};

/// Tracks what the requests of real clients reveal about their protocol steps, groups, transactions
/// and progress. It needs no report from the application, and it emits no events.
class ClientActivity {
public:
    /// Requires: `trace` outlives this object.
    explicit ClientActivity(const sim::Trace& trace) : trace_(trace) {}

    // --- These methods are called by the recorder.

    ActivityNote on_request(RequestOrigin origin, ClientRequest request, sim::Instant now);
    /// Called with the first error in the response to a transactional request other than Produce.
    void on_response(const ActivityNote& note, ResponseError error, sim::Instant now);
    void on_fetched(const ActivityNote& note, const std::vector<FetchedRange>& ranges,
                    sim::Instant now);
    void on_produced(const ActivityNote& note, const ProducedBatch& batch, sim::Instant now);
    void on_event(const sim::Event& event);

    // --- These methods are called by the session.

    /// Starts to track a group before its first request, because the group already has offsets.
    void add_group(const std::string& group, sim::Instant now) {
        reading_.on_request({}, group, "", now);
    }
    /// Makes the requests with this RequestOrigin::copy belong to the process of a service.
    void add_service(const std::string& process, std::int32_t copy) { services_[process] = copy; }
    /// Returns the RequestOrigin::copy of a process of the application or of a service. Returns
    /// std::nullopt for any other process.
    std::optional<std::int32_t> copy_of(std::string_view process) const;
    bool has_requests() const { return request_count_ > 0; }
    /// Returns true if a client has sent a request that belongs to an offset commit.
    bool has_tried_commit() const { return has_tried_commit_; }
    /// Passes the unfinished work of the clients and the health of the cluster to the progress
    /// checker.
    /// Requires: !is_finished().
    void observe(const ObservedCluster& cluster, sim::Instant now);
    /// Stops the tracking at the end of the session. Events after that point are not caused by the
    /// clients.
    void finish() { is_finished_ = true; }
    bool is_finished() const { return is_finished_; }

    ClientProgress& progress() { return progress_; }
    const ClientProgress& progress() const { return progress_; }

    const std::set<std::string>& needed_topics() const { return needed_; }
    /// Returns the RequestOrigin::copy of each client that has changed state or got records.
    const std::set<std::int32_t>& programs_with_steps() const { return programs_with_steps_; }
    /// Returns the groups that a client has used.
    std::set<std::string> groups_of(const RequestOrigin& origin) const {
        return reading_.groups_of(origin);
    }
    /// Adds the summary of the clients, the findings of app.progress, and the related advice.
    void add_to(OutsideEvidence& outside, Guaranteed of_progress,
                sim::Duration transaction_timeout_max) const;
    /// Adds what would be known if the session stopped the clients now.
    void add_so_far(OutsideEvidence& outside, Guaranteed of_progress, sim::Instant now,
                    sim::Duration patience) const;

private:
    struct Producer {
        std::int64_t last_request = 0;
        /// The expected retry, if the last request failed.
        std::optional<UnfinishedWork> retry = {};
    };
    Moment moment(sim::Instant now) const { return {now, sim::EventId(trace_.size())}; }
    void on_step(std::int32_t copy, RequestApi api);
    bool serves_needs(const ObservedCluster& status) const;
    TransactionAccount* transactions_of(const ActivityNote& note);
    ClientsSummary summary() const;
    void add_clients(OutsideEvidence& outside, Findings progress) const;

    const sim::Trace& trace_;
    ClientProgress progress_;
    ReadingAccount reading_{progress_};
    std::map<std::string, TransactionAccount, std::less<>> transactions_;
    /// Keyed by the number of the application instance and the client's name.
    std::map<std::pair<std::int32_t, std::string>, Producer> producers_;
    std::map<std::string, std::int32_t, std::less<>> services_;
    bool is_finished_ = false;
    bool has_tried_commit_ = false;
    /// The topics that clients have asked about, including the topics of their coordinators.
    std::set<std::string> needed_;
    bool needs_all_ = false;  // True if a client has asked for the metadata of all topics.

    std::int64_t request_count_ = 0;
    std::int64_t batches_ = 0;
    std::int64_t rejected_batches_ = 0;  // Those whose error a client does not retry.
    std::optional<sim::Instant> first_request_;
    std::optional<sim::Instant> last_request_;
    std::map<RequestApi, std::int64_t> requests_;
    std::map<RequestApi, std::int64_t> steps_;
    std::map<std::pair<RequestApi, RequestApi>, std::int64_t> pairs_;
    std::map<std::int32_t, RequestApi> last_step_;     // Keyed by application instance.
    std::map<std::int32_t, sim::Instant> last_fetch_;  // Keyed by application instance.
    std::set<std::int32_t> programs_with_steps_;
    std::set<std::string> read_;
    std::set<std::string> written_;
};

}  // namespace assize::checkers::app
