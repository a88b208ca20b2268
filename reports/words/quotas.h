#pragma once

#include "reports/words/table.h"

namespace assize::reports::words {

/// Descriptions of client quota events.
inline constexpr EventWords kQuotaWords[] = {
    {QuotaChanged::kName, "value=none", "removed {key} of {entity}", "no quota", Mark::kController,
     kMiddle, kCluster},
    {QuotaChanged::kName, "", "set {key} of {entity} to {value}", "sets quota", Mark::kController,
     kMiddle, kCluster, "{key}={value}"},
    {QuotaCharged::kName, "throttle_ns=0", "counted {amount} for {key} of {user}[ ({client_id})]",
     "", Mark::kMessage},
    {QuotaCharged::kName, "",
     "throttled a request of {user}[ ({client_id})] for {throttle_ns:time}[?refused , and rejected "
     "it]: "
     "{key} is {quota}",
     "throttles", Mark::kRefusal, kLow, kCluster, "{throttle_ns:time}"},
};

}  // namespace assize::reports::words
