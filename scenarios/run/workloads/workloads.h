#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/run/target/operator.h"
#include "scenarios/run/target/world.h"
#include "scenarios/run/workloads/consumer/consumer_workload.h"
#include "scenarios/run/workloads/group_member/member_workload.h"
#include "scenarios/run/workloads/pipeline/pipeline_workload.h"
#include "scenarios/run/workloads/producer/sending_workload.h"
#include "sim/result.h"

namespace assize::scenarios {

/// The running producers, consumers and pipelines of a plan.
class Workloads {
public:
    /// Fails: The settings of a client are invalid.
    /// Requires: The arguments must outlive the result.
    static sim::Result<std::unique_ptr<Workloads>, std::string> start(World& world,
                                                                      ClientLibrary& clients);

    /// Returns the last planned time at which a client starts, begins to send, or leaves its group.
    sim::Instant last_change() const { return last_change_; }
    /// Tells all producers to send no more records.
    void stop_sending();
    bool sends_have_ended() const;
    /// Returns the longest time that any send can take.
    sim::Duration longest_send() const;
    /// The end offsets up to which consumers have to read.
    using Ends = std::map<model::TopicPartition, model::Offset>;
    /// Returns true if all consumers have caught up with `ends`. A consumer without a group must
    /// have received all records. In a group with members, each partition must be assigned to a
    /// member that has processed all of the partition's records.
    bool consumers_have_read(const Ends& ends) const;
    /// Like consumers_have_read(), but checks only the groups of pipelines.
    bool pipelines_have_read(const Ends& ends) const;
    /// Returns the time that consumers get to catch up, which is normally phases.within. If a group
    /// has not found a new partition yet, its metadata.max.age.ms is added, up to ten minutes.
    sim::Duration time_to_catch_up() const;

    std::int64_t acknowledged() const;
    std::int64_t delivered() const;

private:
    struct Group {
        std::map<std::string, std::vector<RestartingMember*>> subscribers;  // By topic.
        bool concerns_pipeline = false;
        sim::Duration metadata_max_age = sim::Duration::zero();  // The largest of any member.
    };

    /// A scheduled action that starts a client or tells a client to leave its group.
    struct Step {
        /// The time since the start of the faults phase. If unset, the step runs immediately.
        std::optional<sim::Duration> time;
        std::function<void()> act;
    };

    Workloads(World& world, ClientLibrary& clients) : world_(world), clients_(clients) {}

    template <class Config>
    sim::Result<ClientRecipe<Config>, std::string> recipe_of(
        const std::string& client, const auto& plan, model::config::Settings settings) const;
    using Status = sim::Result<void, std::string>;
    Status add_consumer(const ConsumerPlan& plan);
    Status add_producer(const ProducerPlan& plan);
    Status add_pipeline(const PipelinePlan& plan);

    void add_client(const std::string& name, const ClientHost& host, Workload& user,
                    std::optional<sim::Duration> starts);
    void add_leave(RestartingMember& member, std::optional<sim::Duration> leaves);
    static bool has_read(const Group& group, const Ends& ends);

    World& world_;
    ClientLibrary& clients_;
    sim::Instant last_change_ = sim::Instant::origin();
    std::vector<Step>
        steps_;  // The steps run only after the settings of all clients have been validated.
    std::vector<std::unique_ptr<SendingWorkload>> producers_;
    std::vector<std::unique_ptr<ConsumerWorkload>> consumers_;
    std::vector<std::unique_ptr<MemberWorkload>> members_;
    /// The workers of all pipelines, in the order of the pipelines.
    std::vector<std::unique_ptr<PipelineWorkload>> workers_;
    std::map<std::string, Group> groups_;  // By group.id.
};

}  // namespace assize::scenarios
