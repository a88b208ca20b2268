#include "sim/stable_sort.h"

#include <algorithm>
#include <numeric>
#include <vector>

namespace assize::sim {

void Sortable::sort(std::size_t size) {
    if (size < 2) return;
    std::vector<std::size_t> source(size);  // For each place, the element that belongs there.
    std::iota(source.begin(), source.end(), std::size_t{0});
    // Equal elements are ordered by index. std::stable_sort is not used, because clang 19 warns
    // about its implementation in libstdc++ 12.
    std::ranges::sort(source, [&](std::size_t a, std::size_t b) {
        return a < b ? !is_before(b, a) : is_before(a, b);
    });
    // The element at the start of each cycle of the permutation moves along it to the last place.
    for (std::size_t start = 0; start < size; ++start) {
        std::size_t place = start;
        while (source[place] != start) {
            exchange(place, source[place]);
            place = std::exchange(source[place], place);
        }
        source[place] = place;
    }
}

}  // namespace assize::sim
