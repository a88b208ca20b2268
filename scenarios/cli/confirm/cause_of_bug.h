#pragma once

#include <cstdint>
#include <string_view>

namespace assize::scenarios::confirm {

/// The place of the cause of a bug of Kafka. A real run has real nodes, but our models of the Java
/// clients, so it is evidence only for the part of the nodes.
struct CauseOfBug {
    enum class Place : std::uint8_t {
        kNodes,   // They break the guarantee with any client that follows the protocol.
        kClient,  // The nodes answer as they should.
        kBoth,    // The nodes have a defect, and its effect depends on a choice of the client.
    };
    std::string_view caveat;
    Place place = Place::kNodes;
    std::string_view client_does = {};  // Continues "the Java client". Empty with kNodes.
};

/// Returns "nodes", "client" or "both".
std::string_view to_string(CauseOfBug::Place place);

/// Returns null unless the id is that of a caveat of the kind `kafka-bug`.
const CauseOfBug* cause_of_bug(std::string_view caveat);

}  // namespace assize::scenarios::confirm
