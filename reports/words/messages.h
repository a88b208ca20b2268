#pragma once

#include "reports/words/table.h"

namespace assize::reports::words {

/// Descriptions of requests and responses. Timelines draw messages as arrows, and add a mark only
/// where an arrow is cut off.
inline constexpr EventWords kMessageWords[] = {
    {MessageSent::kName, "", "{api} {side}[: {error}]", "{api}", Mark::kMessage},
    {MessageReceived::kName, "", "{api} {side}", "{api}", Mark::kMessage},
};

}  // namespace assize::reports::words
