#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/target/operator.h"
#include "scenarios/target/world.h"
#include "scenarios/workloads/consumer/consumer_workload.h"
#include "scenarios/workloads/group_member/member_workload.h"
#include "scenarios/workloads/pipeline/pipeline_workload.h"
#include "scenarios/workloads/producer/sending_workload.h"
#include "sim/result.h"

namespace assize::scenarios {

/// The running producers, consumers and pipelines of a plan.
class Workloads {
public:
    /// Fails: with a description, if a client's settings are invalid. Requires: `world` outlives
    /// this object.
    static sim::Result<std::unique_ptr<Workloads>, std::string> start(World& world);

    /// Producers send no further records.
    void stop_sending();
    bool sends_have_ended() const;
    /// Returns the longest time that any send can take.
    sim::Duration longest_send() const;
    /// The end offsets up to which consumers have to read.
    using Ends = std::map<model::TopicPartition, model::Offset>;
    /// Returns true if each consumer got all records before these ends, and in each group with
    /// members each partition is assigned to one that has processed all its records.
    bool consumers_have_read(const Ends& ends) const;
    /// Returns the same for the groups of pipelines only.
    bool pipelines_have_read(const Ends& ends) const;

    std::int64_t acknowledged() const;
    std::int64_t delivered() const;

private:
    struct Group {
        std::vector<std::string> topics;  // Subscribed to by any member.
        std::vector<RestartingMember*> members;
        bool is_of_pipeline = false;
    };

    /// The start of a client, or the request that it leaves its group.
    struct Step {
        std::optional<sim::Duration> time;  // Since the start of the faults phase. None: at once.
        std::function<void()> act;
    };

    explicit Workloads(World& world) : world_(world) {}

    using Status = sim::Result<void, std::string>;
    Status add_consumer(const ConsumerPlan& plan);
    Status add_producer(const ProducerPlan& plan);
    Status add_pipeline(const PipelinePlan& plan);

    void add_client(const std::string& name, const ClientHost& host, Workload& user,
                    std::optional<sim::Duration> starts);
    void add_leave(RestartingMember& member, std::optional<sim::Duration> leaves);
    static bool has_read(const Group& group, const Ends& ends);

    World& world_;
    std::vector<Step>
        steps_;  // They are taken once the settings of all clients are known to be valid.
    std::vector<std::unique_ptr<SendingWorkload>> producers_;
    std::vector<std::unique_ptr<ConsumerWorkload>> consumers_;
    std::vector<std::unique_ptr<MemberWorkload>> members_;
    std::vector<std::unique_ptr<PipelineWorkload>> workers_;  // Of all pipelines, in their order.
    std::map<std::string, Group> groups_;                     // By group.id.
};

/// The topics of a plan, which an operator creates concurrently.
class Topics {
public:
    /// Requires: the arguments outlive this object, which outlives the last run of the simulation.
    Topics(World& world, Operator& by);

    /// Returns true if all topics exist, and all their replicas are in sync.
    bool are_topics_ready() const;
    /// Returns the errors of topics that could not be created.
    const std::vector<std::string>& errors() const { return errors_; }

private:
    World& world_;
    std::size_t made_ = 0;
    std::vector<std::string> errors_;
};

}  // namespace assize::scenarios
