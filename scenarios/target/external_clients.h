#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "checkers/core/run_config.h"
#include "model/config/client_config.h"
#include "model/types.h"
#include "model/wire/record.h"
#include "scenarios/plan/topic_plan.h"
#include "sim/time.h"

namespace assize::checkers {
class RunState;
struct Verdict;
}  // namespace assize::checkers

namespace assize::scenarios {

class FaultDriver;
class Workloads;
class World;
struct RunResult;

/// The name of the host of all real clients, and of the process that has their connections.
inline constexpr std::string_view kExternalClients = "outside";

/// Returns true for that name, and for "client(ID)": the real clients with one client.id.
constexpr bool is_external_client(std::string_view name) {
    return name == kExternalClients || name.starts_with("client(");
}

/// Returns false for the topics whose records checkers ignore: all with an internal name.
constexpr bool is_checked_topic(std::string_view name) {
    return !name.starts_with("__");
}

/// Real clients that take the place of a plan's own clients, or run beside them: see
/// scenarios/tools/serve/. Simulated consumers get the records of real producers as labelled() has
/// them.
class ExternalClients : public model::config::ConsumerInterceptor {
public:
    /// Returns the time from sim::kWallEpoch to the date at which the run starts.
    virtual sim::Duration date_shift() const = 0;
    /// Called when the cluster is ready. Clients and topics are added to `setup` as they appear.
    virtual void open(World& world, checkers::RunConfig& setup) = 0;
    /// Called after open(). The session may add faults and end them while it is open.
    virtual void begin(FaultDriver& faults) = 0;
    /// Called when the clients of the plan have started.
    virtual void run_beside(const Workloads& workloads) = 0;
    /// Returns the number of requests so far.
    virtual std::int64_t requests() const = 0;
    /// Returns true from open() until the clients have finished.
    virtual bool is_open() const = 0;
    /// Runs the simulation up to `limit` or less, with the requests of the clients.
    /// Requires: is_open().
    virtual void run_until(sim::Instant limit) = 0;
    /// Called after the last event of the run, also of one that has failed.
    virtual void close() = 0;
    /// Returns a record of a log as checkers know it: its value is the name of its send.
    virtual model::wire::Record labelled(const model::TopicPartition& partition,
                                         const model::wire::Record& record) const = 0;
    /// Called for each record of the final read. `send` is its name in facts.
    virtual void on_final_read(const std::string& topic, std::string_view send,
                               const model::wire::Record& record) const = 0;
    /// Returns the "host:port" at which real clients reach a node, if they can.
    virtual std::optional<std::string> address_of(const std::string& node) const = 0;
    /// Returns the internal topic with the state of the group or transactional id of that name, or
    /// an empty text if no client has used it.
    virtual std::string_view state_topic_of(std::string_view name) const = 0;
    /// Returns a topic with the settings that it had at first, or null if it never existed.
    virtual const TopicPlan* topic_as_created(const std::string& name) const = 0;
    /// Adds the properties of the application to the final verdict.
    virtual void judge(const checkers::RunState& run, checkers::Verdict& verdict) const = 0;
    /// Adds the figures and notes of the clients to the result.
    virtual void report(RunResult& result) const = 0;
};

}  // namespace assize::scenarios
