#pragma once

#include "reports/words/table.h"

namespace assize::reports::words {

/// Descriptions of connection events, frame events and network faults.
inline constexpr EventWords kNetworkWords[] = {
    {ListenerOpened::kName, "", "listens on port {port}", "", Mark::kConnection},
    {ListenerClosed::kName, "", "no longer listens on port {port}", "", Mark::kConnection},
    {ConnectionOpened::kName, "", "connected to {to_host:host}:{to_port}", "", Mark::kConnection},
    {ConnectionRefused::kName, "", "{to_host:host}:{to_port} refused the connection", "",
     Mark::kNetworkFault},
    {ConnectionAccepted::kName, "", "accepted connection {connection}", "", Mark::kConnection},
    {ConnectionClosed::kName, "", "closed connection {connection}", "", Mark::kConnection},
    {ConnectionReset::kName, "", "connection {connection} was reset ({cause})", "",
     Mark::kNetworkFault},
    {ConnectionTimedOut::kName, "", "connection {connection} timed out", "", Mark::kNetworkFault},
    {ForgottenConnectionUsed::kName, "",
     "sent to {peer:host} on a connection that the network forgot after {limit_ns:time}",
     "idle timeout", Mark::kNetworkFault},
    {AddressChanged::kName, "", "{host:host} has the new address {ip}", "new address",
     Mark::kNetworkFault, kMust, kAlways},
    {NetworkSaturated::kName, "",
     "{host:host} uses all of its {bytes_per_second} bytes per second[ to {peer:host}]", "",
     Mark::kNetworkFault},
    {ClientWaited::kName, "",
     "waited {waited_ns:time} for {peer:host} ([{api} ]{awaited})[?timed_out , and gave up]", "",
     Mark::kNetworkFault},
    {OldAddressUsed::kName, "", "connects to {ip}, the old address of {peer:host}", "old address",
     Mark::kNetworkFault},
    {LookupImpaired::kName, "fails=true", "cannot resolve {peer:host}", "", Mark::kNetworkFault},
    {LookupImpaired::kName, "", "needs {delay_ns:time} to resolve {peer:host}", "",
     Mark::kNetworkFault},
    {RequestRejected::kName, "", "closed the connection of {peer:host}: {reason}", "",
     Mark::kNetworkFault},
    {ResponseRejected::kName, "",
     "closed the connection to {peer:host}: its response was not valid", "", Mark::kNetworkFault},
    {RequestTimedOut::kName, "", "request {correlation_id} to {peer:host} timed out", "",
     Mark::kNetworkFault},
    {RuleInstalled::kName, "", "network: {description}", "{description}", Mark::kNetworkFault,
     kMust, kAlways},
    {RuleRemoved::kName, "", "network: rule {rule} ended", "rule {rule} of the network ended",
     Mark::kNetworkFault, kMust, kAlways},
    {FrameDelayed::kName, "", "a frame is delayed by {by_ns:time}", "", Mark::kNetworkFault},
    {FrameHeld::kName, "", "a frame is held back", "", Mark::kNetworkFault},
    {FrameReleased::kName, "", "a frame that was held back is delivered", "", Mark::kConnection},
    {FrameDropped::kName, "", "a frame is dropped, and connection {connection} is reset", "",
     Mark::kNetworkFault},
    {FrameCorrupted::kName, "", "{bits} bits of a frame flipped", "", Mark::kNetworkFault},
    {ResponseInvented::kName, "",
     "responds to {api}[ for {partition}] from {peer:host} with an injected {error}[ instead of "
     "{replaced}]",
     "injected {error}", Mark::kNetworkFault, kMiddle, kAlways},
};

}  // namespace assize::reports::words
