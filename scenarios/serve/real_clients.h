#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include "scenarios/plan/topic_plan.h"
#include "scenarios/serve/input_source.h"
#include "scenarios/target/external_clients.h"

namespace assize::scenarios::serve {

/// The real clients of one run, live or recorded: see RunOptions::external_clients.
/// Requires: the plan of the run comes from with_listeners(); this object outlives the run.
class RealClients final : public ExternalClients {
public:
    RealClients(const SessionHeader& header, InputSource& source, SendList list = SendList::kNone)
        : header_(header), source_(source), list_(list) {}

    sim::Duration date_shift() const override { return header_.date_shift; }
    void open(World& world, checkers::RunConfig& setup) override;
    bool is_open() const override { return gateway_ && !gateway_->has_ended(); }
    void run_until(sim::Instant limit) override;
    model::wire::Record labelled(const model::TopicPartition& partition,
                                 const model::wire::Record& record) const override {
        return recorder_->names().labelled(partition, record);
    }
    std::optional<std::string> address_of(const std::string& node) const override;
    void report(RunResult& result) const override;

    // --- For use after the run. Requires: it had a verdict.

    const Recorder& recorder() const { return *recorder_; }
    std::int64_t requests() const { return gateway_->requests(); }
    /// Returns the topics that existed during the session, with their first settings.
    const std::map<std::string, TopicPlan>& topics() const { return topics_; }
    sim::Instant began() const { return began_; }
    sim::Instant ended() const { return ended_; }

private:
    void note_topics();

    SessionHeader header_;
    InputSource& source_;
    SendList list_;
    World* world_ = nullptr;
    checkers::RunConfig* setup_ = nullptr;
    std::unique_ptr<Recorder> recorder_;
    std::unique_ptr<Gateway> gateway_;
    std::map<std::string, TopicPlan> topics_;
    model::Offset metadata_end_{0};  // When topics_ was updated.
    sim::Instant began_ = sim::Instant::origin();
    sim::Instant ended_ = sim::Instant::origin();
};

}  // namespace assize::scenarios::serve
