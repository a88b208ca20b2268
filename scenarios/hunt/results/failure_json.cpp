#include "scenarios/hunt/results/failure_json.h"

namespace assize::scenarios {

nlohmann::ordered_json failure_json(const Failure& failure) {
    return {{"property", failure.property}, {"signature", failure.signature},
            {"summary", failure.summary},   {"expected", failure.expected},
            {"observed", failure.observed}, {"unpromised", failure.unpromised}};
}

Failure read_failure(const nlohmann::ordered_json& from) {
    return {.property = from.at("property"),
            .signature = from.at("signature"),
            .summary = from.at("summary"),
            .expected = from.at("expected"),
            .observed = from.at("observed"),
            .unpromised = from.at("unpromised")};
}

}  // namespace assize::scenarios
