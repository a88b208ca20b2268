#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/run_config.h"
#include "model/config/client_config.h"
#include "model/types.h"
#include "model/wire/record.h"
#include "scenarios/plan/topic_plan.h"
#include "scenarios/run/target/service_frames.h"
#include "sim/time.h"

namespace assize::checkers {
class CheckerSet;
struct OutsideEvidence;
}  // namespace assize::checkers

namespace assize::scenarios {

class FaultDriver;
class Workloads;
class World;
struct RunResult;

/// The name of the simulated host from which all real clients connect to the cluster. The simulated
/// process that holds their connections has the same name.
inline constexpr std::string_view kExternalClients = "outside";

/// Returns true for kExternalClients and for names of the form "client(ID)". Such a name selects
/// the real clients whose client.id is ID.
constexpr bool is_external_client(std::string_view name) {
    return name == kExternalClients || name.starts_with("client(");
}

/// Returns true if the checkers look at the records of the topic. They ignore internal topics.
constexpr bool is_checked_topic(std::string_view name) {
    return !name.starts_with("__");
}

/// Real clients that replace the simulated clients of a plan, or run alongside them (see
/// scenarios/serve/). Before a simulated consumer receives a record from a real producer, the
/// record is converted by labelled().
class ExternalClients : public model::config::ConsumerInterceptor {
public:
    /// Returns the time from sim::kWallEpoch to the date at which the run starts.
    virtual sim::Duration date_shift() const = 0;
    /// Called when the cluster is ready. Clients and topics are added to `setup` as they appear.
    virtual void open(World& world, checkers::RunConfig& setup) = 0;
    /// Called after open(). While is_open() is true, this object may add and end faults through
    /// `faults`.
    virtual void begin(FaultDriver& faults) = 0;
    /// Called when the simulated clients of the plan have started.
    virtual void run_beside(const Workloads& workloads) = 0;
    /// Returns the number of requests that the real clients have sent so far.
    virtual std::int64_t requests() const = 0;
    /// Returns true from open() until the clients have finished.
    virtual bool is_open() const = 0;
    /// Runs the simulation until `limit` at most, and serves the requests of the clients.
    /// Requires: is_open() is true.
    virtual void run_until(sim::Instant limit) = 0;
    /// Called after the last event of the run, even if the run has failed.
    virtual void close() = 0;
    /// Converts a record to the form that the checkers expect. In that form, the record's value is
    /// the name of the send that produced the record.
    virtual model::wire::Record labelled(const model::TopicPartition& partition,
                                         const model::wire::Record& record) const = 0;
    /// Called for each record that is read back at the end of the run. `send` identifies the send
    /// that wrote the record, by the same name as in the trace.
    virtual void on_final_read(const std::string& topic, std::string_view send,
                               const model::wire::Record& record) const = 0;
    /// Returns the "host:port" at which real clients reach a node, or std::nullopt if they cannot.
    virtual std::optional<std::string> address_of(const std::string& node) const = 0;
    /// Returns the internal topic that stores the state of the group or transactional id `name`.
    /// Returns an empty string if no client has used that name.
    virtual std::string_view state_topic_of(std::string_view name) const = 0;
    /// Returns a topic with its initial settings, or null if the topic never existed.
    virtual const TopicPlan* topic_as_created(const std::string& name) const = 0;
    /// Returns the faults that answer HTTP requests to services. A fault adds and removes itself.
    virtual std::vector<std::shared_ptr<const StatusRule>>& status_rules() const = 0;
    /// Checks whether the cluster has understood the requests so far.
    virtual void check_requests(checkers::OutsideEvidence& outside) const = 0;
    /// Checks the application's own guarantees, after the last event.
    virtual void check(checkers::CheckerSet& checked, checkers::OutsideEvidence& outside) const = 0;
    /// Adds statistics and notes about the clients to the result.
    virtual void report(RunResult& result) const = 0;
};

}  // namespace assize::scenarios
