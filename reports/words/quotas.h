#pragma once

#include "reports/words/table.h"

namespace assize::reports::words {

/// Client quotas.
inline constexpr EventWords kQuotaWords[] = {
    {"quota_changed", "value=none", "removed {key} of {entity}", "no quota", Mark::kController,
     kMiddle, kCluster},
    {"quota_changed", "", "set {key} of {entity} to {value}", "sets quota", Mark::kController,
     kMiddle, kCluster, "{key}={value}"},
    {"quota_charged", "throttle_ns=0", "counted {amount} for {key} of {user}[ ({client_id})]", "",
     Mark::kMessage},
    {"quota_charged", "",
     "throttled a request of {user}[ ({client_id})] for {throttle_ns:time}[?refused , and rejected "
     "it]: "
     "{key} is {quota}",
     "throttles", Mark::kRefusal, kLow, kCluster, "{throttle_ns:time}"},
};

}  // namespace assize::reports::words
