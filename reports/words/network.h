#pragma once

#include "reports/words/table.h"

namespace assize::reports::words {

/// Connections and frames, and the faults of the network.
inline constexpr EventWords kNetworkWords[] = {
    {"listener_opened", "", "listens on port {port}", "", Mark::kConnection},
    {"listener_closed", "", "no longer listens on port {port}", "", Mark::kConnection},
    {"connection_opened", "", "connected to {to_host:host}:{to_port}", "", Mark::kConnection},
    {"connection_refused", "", "{to_host:host}:{to_port} refused the connection", "",
     Mark::kNetworkFault},
    {"connection_accepted", "", "accepted connection {connection}", "", Mark::kConnection},
    {"connection_closed", "", "closed connection {connection}", "", Mark::kConnection},
    {"connection_reset", "", "connection {connection} was reset ({cause})", "",
     Mark::kNetworkFault},
    {"connection_timed_out", "", "connection {connection} timed out", "", Mark::kNetworkFault},
    {"request_refused", "", "closed the connection of {peer:host}: {reason}", "",
     Mark::kNetworkFault},
    {"response_refused", "", "closed the connection to {peer:host}: its response was not valid", "",
     Mark::kNetworkFault},
    {"request_timed_out", "", "request {correlation_id} to {peer:host} timed out", "",
     Mark::kNetworkFault},
    {"rule_installed", "", "network: {description}", "{description}", Mark::kNetworkFault, kMust,
     kAlways},
    {"rule_removed", "", "network: rule {rule} ended", "rule {rule} of the network ended",
     Mark::kNetworkFault, kMust, kAlways},
    {"frame_delayed", "", "a frame is delayed by {by_ns:time}", "", Mark::kNetworkFault},
    {"frame_held", "", "a frame is held back", "", Mark::kNetworkFault},
    {"frame_released", "", "a frame that was held back is delivered", "", Mark::kConnection},
    {"frame_dropped", "", "a frame is dropped, and connection {connection} is reset", "",
     Mark::kNetworkFault},
    {"frame_corrupted", "", "{bits} bits of a frame flipped", "", Mark::kNetworkFault},
    {"answer_invented", "",
     "responds to {api}[ for {partition}] from {peer:host} with an injected {error}[ instead of "
     "{replaced}]",
     "injected {error}", Mark::kNetworkFault, kMiddle, kAlways},
};

}  // namespace assize::reports::words
