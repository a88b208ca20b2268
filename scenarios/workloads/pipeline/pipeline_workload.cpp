#include "scenarios/workloads/pipeline/pipeline_workload.h"

#include <utility>

#include "scenarios/workloads/pipeline/pipeline_worker.h"

namespace assize::scenarios {

PipelineWorkload::PipelineWorkload(const PipelinePlan& plan, Setup setup)
    : plan_(plan),
      setup_(std::move(setup)),
      journal_(setup_.name, setup_.producer.acks),
      aborts_(setup_.seed, setup_.name, plan.abort_ratio) {}

void PipelineWorkload::use_clients(sim::Fiber& fiber) {
    journal_.give_up_open(fiber.incarnation());
    PipelineWorker worker(
        fiber,
        {.plan = plan_,
         .consumer = setup_.consumer,
         .producer = setup_.producer,
         .bootstrap = setup_.bootstrap,
         .bug = setup_.bug},
        {.state = state_, .journal = journal_, .aborts = aborts_, .sends = sends_});
    worker.run(fiber);
}

}  // namespace assize::scenarios
