#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <utility>
#include <vector>

#include "sim/random.h"
#include "sim/time.h"

namespace assize::scenarios {

/// Random choices for the generator of random scenarios.
class Draws {
public:
    explicit Draws(sim::Random random) : random_(random) {}

    /// Returns true in so many percent of the cases.
    bool percent(std::uint32_t chance) { return random_.happens(sim::Chance::percent(chance)); }
    /// Uniform in [least, most].
    std::int32_t number(std::int32_t least, std::int32_t most) {
        return static_cast<std::int32_t>(random_.between(least, most));
    }
    /// Uniform in [least, most], in steps of 10 ms so that plans are readable.
    sim::Duration duration(sim::Duration least, sim::Duration most) {
        const sim::Duration step = sim::Duration::milliseconds(10);
        return random_.between(least / step, most / step) * step;
    }
    /// A repeated value is drawn more often.
    template <class T>
    T one_of(std::initializer_list<T> all) {
        return all.begin()[random_.below(all.size())];
    }
    /// Returns each element with that chance, and at least one. Requires: `all` is not empty.
    template <class T>
    std::vector<T> some_of(const std::vector<T>& all, std::uint32_t chance) {
        std::vector<T> some;
        for (const T& each : all) {
            if (percent(chance)) some.push_back(each);
        }
        if (some.empty()) some.push_back(all[random_.below(all.size())]);
        return some;
    }
    template <class T>
    std::vector<T> in_any_order(std::vector<T> all) {
        for (std::size_t i = all.size(); i > 1; --i) std::swap(all[i - 1], all[random_.below(i)]);
        return all;
    }

private:
    sim::Random random_;
};

}  // namespace assize::scenarios
