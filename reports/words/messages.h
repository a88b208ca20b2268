#pragma once

#include "reports/words/table.h"

namespace assize::reports::words {

/// Requests and responses. Timelines draw them as arrows, with a mark only where an arrow is cut.
inline constexpr EventWords kMessageWords[] = {
    {MessageSent::kName, "", "{api} {side}[: {error}]", "{api}", Mark::kMessage},
    {MessageReceived::kName, "", "{api} {side}", "{api}", Mark::kMessage},
};

}  // namespace assize::reports::words
