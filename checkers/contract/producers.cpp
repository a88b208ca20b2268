#include "checkers/contract/producers.h"

#include <fmt/format.h>

namespace assize::checkers {

namespace {

Guarantee survival(const ProducerSetup& producer) {
    if (producer.acks == 0)
        return not_promised("with acks=0 the producer does not wait for an acknowledgement");
    if (producer.acks == 1) {
        return not_promised(
            "with acks=1 the leader acknowledges a record before any follower has it");
    }
    return promised("with acks=all a record is acknowledged when all in-sync replicas have it");
}

Guarantee no_duplicates(const ProducerSetup& producer) {
    if (producer.enable_idempotence)
        return promised("an idempotent producer writes each send once");
    if (producer.retries == 0) return promised("with retries=0 each send is tried once");
    return not_promised("without enable.idempotence a retry can write a record a second time");
}

Guarantee order_of_sends(const ProducerSetup& producer) {
    if (producer.enable_idempotence) return promised("an idempotent producer keeps its order");
    if (producer.is_real) {
        return not_promised(
            "without enable.idempotence a retry can be written after a later batch");
    }
    if (producer.max_in_flight == 1) {
        return promised("with max.in.flight.requests.per.connection=1 no batch overtakes another");
    }
    if (producer.retries == 0) return promised("with retries=0 no batch is sent after a later one");
    return not_promised(
        fmt::format("with max.in.flight.requests.per.connection={} and without enable.idempotence "
                    "a retry can be written after a later batch",
                    producer.max_in_flight));
}

Guarantee both(const Guarantee& one, const Guarantee& other) {
    if (one.promise == Promise::kNone) return one;
    if (other.promise == Promise::kNone) return other;
    return promised(fmt::format("{}, and {}", one.reason, other.reason));
}

}  // namespace

std::optional<Guarantee> guarantee_for_producer(Property property, const ProducerSetup& producer) {
    if (property == Property::kAckedSurvives || property == Property::kAtLeastOnce) {
        return survival(producer);
    }
    if (property == Property::kAtMostOnce) return no_duplicates(producer);
    if (property == Property::kExactlyOnce)
        return both(survival(producer), no_duplicates(producer));
    if (property == Property::kOrderProducer || property == Property::kOrderKey) {
        return order_of_sends(producer);
    }
    return std::nullopt;
}

}  // namespace assize::checkers
