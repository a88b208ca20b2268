#include "scenarios/search/batch/shrink/candidates.h"

#include <utility>

#include "scenarios/search/batch/shrink/ordinary.h"
#include "scenarios/search/batch/shrink/removal.h"
#include "scenarios/search/batch/shrink/simplify.h"

namespace assize::scenarios {

namespace {

/// The simplifications that shorten a plan. They make all later runs of the shrinker faster.
constexpr Simplification kShortenings[]{
    {end_at_check}, {remove_bursts}, {end_earlier}, {begin_earlier}, {send_less}};

constexpr Simplification kClarifications[]{{.candidates = keep_one_partition, .runs_plan = true},
                                           {simplify_clients},
                                           {reset_cluster},
                                           {.candidates = make_ordinary, .needs_free_setup = true},
                                           {.candidates = name_targets, .runs_plan = true},
                                           {narrow_rules},
                                           {round_fault_times},
                                           {round_send_times},
                                           {remove_faults_and_reseed}};

}  // namespace

bool keeps_fixed_parts(const Plan& plan, const Plan& candidate, Fixed fixed) {
    // Without this rule, shrinking could add and remove the same replicas forever.
    if (loses_third_replica(plan, candidate)) return false;
    if (fixed == Fixed::kNothing) return true;
    if (candidate.cluster != plan.cluster || candidate.link != plan.link ||
        candidate.rack_links != plan.rack_links || candidate.security != plan.security ||
        candidate.orchestrator != plan.orchestrator || candidate.dns_ttl != plan.dns_ttl) {
        return false;
    }
    if (fixed == Fixed::kCluster) return true;
    const auto without_sends = [](std::vector<ProducerPlan> producers) {
        for (ProducerPlan& each : producers) {
            each.sends.clear();
            each.rule.reset();
        }
        return producers;
    };
    return candidate.topics == plan.topics && candidate.consumers == plan.consumers &&
           candidate.pipelines == plan.pipelines &&
           candidate.share_consumers == plan.share_consumers &&
           without_sends(candidate.producers) == without_sends(plan.producers);
}

Candidates::Candidates(Plan plan, Options options) : plan_(std::move(plan)), options_(options) {}

std::vector<Plan> Candidates::next(std::size_t most) {
    const std::size_t steps =
        std::size(kShortenings) + all_parts().size() + std::size(kClarifications);
    std::vector<Plan> plans;
    positions_.clear();
    while (plans.size() < most && step_ < steps) {
        const std::size_t position = position_;
        if (std::optional<Plan> plan = generate()) {
            if (*plan == plan_ || !keeps_fixed_parts(plan_, *plan, options_.fixed)) continue;
            plans.push_back(std::move(*plan));
            positions_.push_back(position);
            continue;
        }
        if (!plans.empty()) break;
        position_ = 0;
        simplified_.reset();
        chunk_ /= 2;
        if (chunk_ == 0) ++step_;
    }
    return plans;
}

void Candidates::accept(Plan plan, std::size_t index) {
    plan_ = std::move(plan);
    position_ = positions_.at(index);
    simplified_.reset();
}

std::optional<Plan> Candidates::generate() {
    const std::size_t first_parts = std::size(kShortenings);
    const std::size_t end_of_parts = first_parts + all_parts().size();
    if (step_ >= first_parts && step_ < end_of_parts) {
        const Parts& parts = all_parts()[step_ - first_parts];
        const std::size_t count = parts.count(plan_);
        if (chunk_ == 0) chunk_ = count;
        if (position_ >= count) return std::nullopt;
        position_ += chunk_;
        return without(plan_, parts, position_ - chunk_, position_);
    }
    const Simplification& simplification =
        step_ < first_parts ? kShortenings[step_] : kClarifications[step_ - end_of_parts];
    if (simplification.runs_plan && !options_.may_run_plan) return std::nullopt;
    if (simplification.needs_free_setup && options_.fixed != Fixed::kNothing) return std::nullopt;
    if (!simplified_) simplified_ = simplification.candidates(plan_);
    if (position_ >= simplified_->size()) return std::nullopt;
    return std::move((*simplified_)[position_++]);
}

}  // namespace assize::scenarios
