#pragma once

#include <string>
#include <utility>

#include "checkers/verdict.h"

namespace assize::checkers {

/// Whether Kafka's documentation promises a property, with the reason in a sentence.
struct Guarantee {
    Promise promise;
    std::string reason;

    bool is_promised() const { return promise == Promise::kPromised; }
};

inline Guarantee promised(std::string reason) {
    return {.promise = Promise::kPromised, .reason = std::move(reason)};
}
inline Guarantee not_promised(std::string reason) {
    return {.promise = Promise::kNone, .reason = std::move(reason)};
}

}  // namespace assize::checkers
