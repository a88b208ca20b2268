#pragma once

#include <cstddef>
#include <functional>
#include <utility>

namespace assize::sim {

/// A sequence whose elements are known only by their indices.
class Sortable {
public:
    /// Sorts the first `size` elements. Equal ones keep their order.
    void sort(std::size_t size);

protected:
    ~Sortable() = default;

private:
    virtual bool is_before(std::size_t a, std::size_t b) = 0;
    virtual void exchange(std::size_t a, std::size_t b) = 0;
};

/// Gives the same order as std::ranges::stable_sort, for a container with size() and [].
/// The algorithm is compiled once, and not for each caller.
template <class Container, class Less = std::less<>, class Projection = std::identity>
void stable_sort(Container& container, Less less = {}, Projection projection = {}) {
    struct Elements final : Sortable {
        Elements(Container& c, Less& l, Projection& p) : all(c), is_less(l), key(p) {}
        bool is_before(std::size_t a, std::size_t b) override {
            return is_less(std::invoke(key, all[a]), std::invoke(key, all[b]));
        }
        void exchange(std::size_t a, std::size_t b) override { std::swap(all[a], all[b]); }

        Container& all;
        Less& is_less;
        Projection& key;
    };
    Elements(container, less, projection).sort(container.size());
}

/// Moves the elements for which `is_first` returns true to the front. Both parts keep their order.
template <class Container, class Predicate>
void stable_partition(Container& container, Predicate is_first) {
    sim::stable_sort(container, std::greater<bool>(), is_first);
}

}  // namespace assize::sim
