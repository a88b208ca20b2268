#include "checkers/core/field.h"

#include <algorithm>

namespace assize::checkers {

std::set<std::string, std::less<>> names_in(std::string_view text) {
    std::set<std::string, std::less<>> all;
    for (std::size_t begin = 0; begin < text.size();) {
        const std::size_t end = std::min(text.find(' ', begin), text.size());
        if (end > begin) all.emplace(text.substr(begin, end - begin));
        begin = end + 1;
    }
    return all;
}

}  // namespace assize::checkers
