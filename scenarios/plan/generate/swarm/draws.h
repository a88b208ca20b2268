#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/random.h"
#include "sim/time.h"

namespace assize::scenarios {

/// A source of random choices for generating scenarios.
class Draws {
public:
    /// A function that returns a uniformly distributed number in [0, bound).
    using Source = std::uint64_t (*)(std::uint64_t bound);

    explicit Draws(sim::Random random) : random_(random) {}
    /// Takes all numbers from `source`, which belongs to a property testing library. Smaller
    /// numbers give simpler choices. Zero gives false, the minimum of a range, or the first element
    /// of a list.
    explicit Draws(Source source) : random_(0), source_(source) {}

    /// Returns the child stream with this name. If the numbers come from a Source, all children
    /// share that Source.
    Draws split(std::string_view name) const {
        return source_ ? *this : Draws(random_.split(name));
    }

    bool happens(sim::Chance chance) {
        if (!source_) return random_.happens(chance);
        return sim::Chance::percent(99 - static_cast<std::uint32_t>(source_(100))) < chance;
    }
    /// Returns true with a probability of `chance` percent.
    bool percent(std::uint32_t chance) { return happens(sim::Chance::percent(chance)); }
    /// Returns a uniformly distributed number in [least, most].
    std::int32_t number(std::int32_t least, std::int32_t most) {
        return static_cast<std::int32_t>(between(least, most));
    }
    /// Returns a uniformly distributed duration in [least, most]. The result is a multiple of 10
    /// ms, so that plans are easy to read.
    sim::Duration duration(sim::Duration least, sim::Duration most) {
        const sim::Duration step = sim::Duration::milliseconds(10);
        return between(least / step, most / step) * step;
    }
    /// Returns a random element. A value that is listed several times is drawn more often.
    template <class T>
    T one_of(std::initializer_list<T> all) {
        return all.begin()[below(all.size())];
    }
    /// Returns a random, non-empty subset. Each element is included with a probability of `chance`
    /// percent.
    /// Requires: `all` is not empty.
    template <class T>
    std::vector<T> some_of(const std::vector<T>& all, std::uint32_t chance) {
        std::vector<T> some;
        for (const T& each : all) {
            if (percent(chance)) some.push_back(each);
        }
        if (some.empty()) some.push_back(all[below(all.size())]);
        return some;
    }
    template <class T>
    std::vector<T> in_any_order(std::vector<T> all) {
        for (std::size_t i = all.size(); i > 1; --i) std::swap(all[i - 1], all[below(i)]);
        return all;
    }

private:
    std::uint64_t below(std::uint64_t bound) {
        return source_ ? source_(bound) : random_.below(bound);
    }
    std::int64_t between(std::int64_t least, std::int64_t most) {
        if (!source_) return random_.between(least, most);
        return least +
               static_cast<std::int64_t>(source_(static_cast<std::uint64_t>(most - least + 1)));
    }

    sim::Random random_;
    Source source_ = nullptr;
};

}  // namespace assize::scenarios
