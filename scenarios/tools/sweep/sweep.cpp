#include "scenarios/tools/sweep/sweep.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

#include "scenarios/format/overrides.h"

namespace assize::scenarios {

namespace {

std::vector<std::string> split_varied_values(std::string_view list) {
    std::vector<std::string> values(1);
    int depth = 0;
    bool is_quoted = false;
    for (const char each : list) {
        if (each == '"') is_quoted = !is_quoted;
        if (!is_quoted && (each == '[' || each == '{')) ++depth;
        if (!is_quoted && (each == ']' || each == '}')) --depth;
        if (each == ',' && depth == 0 && !is_quoted) {
            values.emplace_back();
        } else {
            values.back() += each;
        }
    }
    return values;
}

/// Returns the reason why a sweep cannot also vary this key, if there is one.
std::optional<std::string> refusal_to_vary(const Sweep& sweep, const std::string& key,
                                           const std::vector<std::string>& values) {
    for (const std::string& value : values) {
        // The table and the files name each run by its values.
        Secrets unused;
        const std::string setting = key + "=" + value;
        if (format::without_passwords(setting, unused) != setting) return "a password cannot vary";
        if (value.empty()) return key + " has an empty value";
    }
    if (std::ranges::count(sweep.keys, key) > 0) return key + " is given twice";
    if (std::set(values.begin(), values.end()).size() < values.size()) {
        return key + " has a value twice";
    }
    const std::size_t runs = sweep.runs.size() * values.size();
    if (runs <= kSweepRunsMost) return std::nullopt;
    return fmt::format("with {} there are {} combinations; expected at most {}", key, runs,
                       kSweepRunsMost);
}

}  // namespace

std::vector<std::string> Sweep::settings_of(const SweepRun& run) const {
    std::vector<std::string> settings;
    for (std::size_t i = 0; i < keys.size(); ++i) settings.push_back(keys[i] + "=" + run.values[i]);
    return settings;
}

sim::Result<Sweep, std::string> sweep_of(const std::vector<std::string>& options) {
    Sweep sweep{.runs = {SweepRun{}}};
    for (const std::string& option : options) {
        const std::size_t equals = option.find('=');
        if (equals == 0 || equals == option.npos) {
            return sim::Failure("expected key=a,b,c, such as cluster.brokers=3,5");
        }
        const std::string key = option.substr(0, equals);
        const std::vector<std::string> values = split_varied_values(option.substr(equals + 1));
        if (auto why = refusal_to_vary(sweep, key, values)) return sim::Failure(std::move(*why));

        sweep.keys.push_back(key);
        const std::vector<SweepRun> earlier = std::exchange(sweep.runs, {});
        for (const std::string& value : values) {
            for (const SweepRun& run : earlier)
                sweep.runs.emplace_back(run).values.push_back(value);
        }
    }
    return sweep;
}

}  // namespace assize::scenarios
