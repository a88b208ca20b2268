#include <optional>
#include <string>
#include <utility>

#include "checkers/explain/advice/changes.h"
#include "checkers/properties/property.h"

namespace assize::checkers::changes_of_producers {

namespace {

constexpr sim::Duration kDefaultDeliveryTimeout = sim::Duration::seconds(120);
constexpr sim::Duration kDefaultRequestTimeout = sim::Duration::seconds(30);

/// Calls make(setup of the producer) for each of these producers that the run has.
template <class Make>
std::vector<Change> for_each(const Situation& run, const std::set<std::string>& names, Make make) {
    std::vector<Change> changes;
    for (const std::string& name : names) {
        const ProducerSetup* producer = run.setup.producer(name);
        if (!producer) continue;
        if (auto change = make(*producer)) changes.push_back(std::move(*change));
    }
    return changes;
}

std::optional<Change> all_acks(const ProducerSetup& producer) {
    if (producer.acks < 0) return std::nullopt;
    return Change{producer.name, std::to_string(producer.acks), "all"};
}

}  // namespace

std::vector<Change> acks_for_lost(const Situation& run) {
    return for_each(run, run.affected.lost.producers, all_acks);
}

std::vector<Change> acks_for_idempotence(const Situation& run) {
    return for_each(run, run.affected.repeated.producers, [](const ProducerSetup& producer) {
        return producer.enable_idempotence ? std::nullopt : all_acks(producer);
    });
}

std::vector<Change> idempotence(const Situation& run) {
    return for_each(run, run.affected.repeated.producers,
                    [](const ProducerSetup& producer) -> std::optional<Change> {
                        if (producer.enable_idempotence) return std::nullopt;
                        return Change{producer.name, "false", "true"};
                    });
}

std::vector<Change> max_in_flight(const Situation& run) {
    std::vector<Change> changes;
    const PropertyVerdict* order = run.verdict.find(Property::kOrderProducer);
    if (!order || order->status != Status::kViolated) return changes;
    for (const ProducerSetup& producer : run.setup.producers) {
        // With acks=0 a request is complete once it is sent, so the limit has no effect.
        if (producer.enable_idempotence || producer.max_in_flight == 1 || producer.acks == 0)
            continue;
        changes.push_back({producer.name, std::to_string(producer.max_in_flight), "1"});
    }
    return changes;
}

std::vector<Change> max_request_size(const Situation& run) {
    return for_each(run, run.affected.too_large_to_send.producers,
                    [&](const ProducerSetup& producer) -> std::optional<Change> {
                        if (!has_error_by(run, producer.name, run.key)) return std::nullopt;
                        return Change{producer.name, std::to_string(producer.max_request_size),
                                      std::to_string(size_for(producer.largest_value,
                                                              producer.max_request_size))};
                    });
}

std::vector<Change> delivery_timeout(const Situation& run) {
    return for_each(run, run.affected.timed_out.producers,
                    [](const ProducerSetup& producer) -> std::optional<Change> {
                        if (producer.delivery_timeout >= kDefaultDeliveryTimeout) {
                            return std::nullopt;
                        }
                        return Change{producer.name, in_milliseconds(producer.delivery_timeout),
                                      in_milliseconds(kDefaultDeliveryTimeout)};
                    });
}

std::vector<Change> request_timeout(const Situation& run) {
    return for_each(run, run.affected.timed_out.producers,
                    [](const ProducerSetup& producer) -> std::optional<Change> {
                        if (producer.request_timeout >= kDefaultRequestTimeout) {
                            return std::nullopt;
                        }
                        return Change{producer.name, in_milliseconds(producer.request_timeout),
                                      in_milliseconds(kDefaultRequestTimeout)};
                    });
}

}  // namespace assize::checkers::changes_of_producers
