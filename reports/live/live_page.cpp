#include "reports/live/live_page.h"

#include "reports/html/page.h"

namespace assize::reports {

std::string live_page() {
    std::string html;
    for (const std::string_view piece : live_before_data()) html += piece;
    for (const std::string_view piece : live_after_data()) html += piece;
    return html;
}

}  // namespace assize::reports
