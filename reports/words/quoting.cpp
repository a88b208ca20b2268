#include "reports/words/quoting.h"

#include <algorithm>

namespace assize::reports {

std::string on_one_line(std::string text) {
    std::ranges::replace(text, '\n', ' ');
    return text;
}

}  // namespace assize::reports
