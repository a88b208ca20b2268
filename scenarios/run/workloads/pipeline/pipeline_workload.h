#pragma once

#include <cstdint>
#include <string>

#include "scenarios/plan/plan.h"
#include "scenarios/run/workloads/group_member/restarting_member.h"
#include "scenarios/run/workloads/producer/send_journal.h"
#include "scenarios/run/workloads/producer/transactional_writer.h"
#include "sim/fiber.h"

namespace assize::scenarios {

/// The application of one worker of a pipeline. The class PipelineWorker in pipeline_workload.cpp
/// describes its behavior.
class PipelineWorkload final : public RestartingMember {
public:
    struct Setup {
        std::string name;
        ConsumerRecipe consumer;
        ProducerRecipe producer;
        std::uint64_t seed;  // The seed of the run.
    };

    /// Requires: `plan` outlives this object.
    PipelineWorkload(const PipelinePlan& plan, Setup setup);

    std::int64_t acknowledged() const { return journal_.acknowledged(); }

private:
    void use_clients(sim::Fiber& fiber) override;

    const PipelinePlan& plan_;
    const Setup setup_;
    SendJournal journal_;
    ChosenAborts aborts_;
    std::int64_t sends_ = 0;
};

}  // namespace assize::scenarios
