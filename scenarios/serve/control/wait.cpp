#include "scenarios/serve/control/wait.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <initializer_list>
#include <nlohmann/json.hpp>
#include <string_view>
#include <utility>

#include "scenarios/plan/format/units.h"
#include "scenarios/run/monitor/cluster_status.h"
#include "scenarios/run/target/recovery_check.h"

namespace assize::scenarios::serve {

namespace {

using WaitJson = nlohmann::ordered_json;

auto bad_wait(std::string field, std::string message) {
    return sim::Failure(FieldError{std::move(message), std::move(field)});
}

/// Returns an error if `object` has a key that is not in `allowed`. `prefix` is the name of the
/// object's field followed by a dot, such as "until.".
std::optional<FieldError> unknown_key_of(const WaitJson& object, const std::string& prefix,
                                         std::initializer_list<std::string_view> allowed) {
    for (auto each = object.begin(); each != object.end(); ++each) {
        if (std::ranges::count(allowed, std::string_view(each.key())) > 0) continue;
        return FieldError{fmt::format("unknown key '{}'; the allowed keys are {}", each.key(),
                                      fmt::join(allowed.begin(), allowed.end(), ", ")),
                          prefix + each.key()};
    }
    return std::nullopt;
}

/// Returns the value if it is a non-negative integer, and std::nullopt otherwise.
std::optional<std::uint64_t> count_in(const WaitJson& value) {
    if (!value.is_number_integer() || value.get<std::int64_t>() < 0) return std::nullopt;
    return value.get<std::uint64_t>();
}

}  // namespace

sim::Result<std::shared_ptr<Wait>, FieldError> Wait::read(const WaitJson& request,
                                                          const RealClients& clients) {
    constexpr sim::Duration kTimeoutMax = sim::Duration::seconds(86'400);
    if (auto error = unknown_key_of(request, "", {"until", "timeout"})) return sim::Failure(*error);
    auto wait = std::make_shared<Wait>(clients);
    if (const auto given = request.find("timeout"); given != request.end()) {
        const auto timeout =
            format::read_duration(given->is_string() ? given->get<std::string>() : "");
        if (!timeout || *timeout < sim::Duration::zero() || *timeout > kTimeoutMax) {
            return bad_wait("timeout", "expected a duration of at most 24h, such as \"30s\"");
        }
        wait->timeout_ = *timeout;
    }
    wait->condition_ =
        TRY(wait->condition_of(request.contains("until") ? request["until"] : WaitJson()));
    return wait;
}

std::optional<SteeringResponse> Wait::poll() {
    constexpr std::int64_t kPauseMinNs = 200'000;
    const std::int64_t began = clock_.elapsed_ns();
    const bool is_late = began >= timeout_.nanoseconds();
    if (began < next_look_ns_ && !is_late && !event_) return std::nullopt;
    const std::optional<Unmet> unmet = condition_();
    next_look_ns_ = began + std::max(kPauseMinNs, (clock_.elapsed_ns() - began) * 10);
    if (!unmet) {
        WaitJson body{{"now_ns", clients_.ended().since_origin().nanoseconds()}};
        if (event_) body["event"] = event_->value();
        return SteeringResponse::ok(body);
    }
    if (unmet->is_final) return SteeringResponse::rejection(409, {unmet->why, "until"});
    if (!is_late) return std::nullopt;
    return SteeringResponse::rejection(
        408, {fmt::format("after {}: {}", format::to_text(timeout_), unmet->why), "timeout"});
}

void Wait::on_event(const sim::Event& event) {
    if (watch_->is_it(event)) event_ = event.id;
}

// --- Conditions.

Wait::ConditionResult Wait::condition_of(const WaitJson& until) {
    if (until == "healthy") return Condition([this] { return lack_of_health(); });
    if (until.contains("event")) return event_condition(until);
    if (until.contains("group")) return group_condition(until);
    if (until.contains("fault")) return fault_condition(until);
    return bad_wait("until", "expected \"healthy\", or a table with 'group', 'fault' or 'event'");
}

std::optional<Wait::Unmet> Wait::lack_of_health() const {
    const World& world = clients_.world();
    for (const std::string& node : world.nodes()) {
        if (!world.is_alive(node)) return Unmet{node + " is down"};
        if (world.process(node).paused()) return Unmet{node + " is paused"};
    }
    // Check the links directly, because the cluster needs many seconds to notice a network
    // partition and looks healthy until then.
    if (const auto links = monitor::read_blocked_links(world); !links.empty()) {
        return Unmet{fmt::format("the link from {} to {} is {}", links.front().from,
                                 links.front().to, links.front().state)};
    }
    const RecoveryCheck check(world, {world.nodes().begin(), world.nodes().end()});
    if (const model::HealingEnded state = check.result(); !state.whole) return Unmet{state.lacks};
    return std::nullopt;
}

Wait::ConditionResult Wait::group_condition(const WaitJson& until) const {
    if (auto error = unknown_key_of(until, "until.", {"group", "members"}))
        return sim::Failure(*error);
    if (!until["group"].is_string()) return bad_wait("until.group", "expected a group id");
    const auto members = until.contains("members") ? count_in(until["members"]) : std::nullopt;
    if (until.contains("members") && !members) {
        return bad_wait("until.members", "expected a whole number from 0");
    }
    return Condition([this, members,
                      name = until["group"].get<std::string>()]() -> std::optional<Unmet> {
        const auto groups = monitor::read_status(clients_.world()).groups;
        const auto group = std::ranges::find(groups, name, &monitor::GroupStatus::name);
        if (group == groups.end())
            return Unmet{fmt::format("no coordinator has a group '{}'", name)};
        const std::size_t size = group->members.size();
        const bool is_settled = group->state == (members == 0U ? "Empty" : "Stable");
        if (is_settled && size == members.value_or(size)) return std::nullopt;
        return Unmet{fmt::format("the group '{}' is {}; members: {}", name, group->state, size)};
    });
}

Wait::ConditionResult Wait::fault_condition(const WaitJson& until) const {
    if (auto error = unknown_key_of(until, "until.", {"fault", "hits", "state"}))
        return sim::Failure(*error);
    const std::uint64_t id = count_in(until["fault"]).value_or(0);
    if (id < 1 || id > clients_.fault_driver().size()) {
        return bad_wait("until.fault", "expected the id of a fault of this cluster");
    }
    const bool until_over = until.contains("state");
    if (until_over && until["state"] != "over") return bad_wait("until.state", "expected \"over\"");
    const auto hits =
        count_in(until.contains("hits") ? until["hits"] : WaitJson(until_over ? 0 : 1));
    if (!hits) return bad_wait("until.hits", "expected a whole number from 0");
    return Condition([this, id, hits, until_over]() -> std::optional<Unmet> {
        const FaultStatus fault = clients_.fault_driver().status(id - 1);
        const bool is_over = fault.state == FaultStatus::State::kOver;
        if (fault.hits >= *hits && (is_over || !until_over)) return std::nullopt;
        const std::string why = fault.reason + fault.error;
        return Unmet{fmt::format("fault {} is {}; {}", id, to_string(fault.state),
                                 why.empty() ? fmt::format("hits: {}", fault.hits) : why),
                     is_over || !fault.error.empty()};
    });
}

Wait::ConditionResult Wait::event_condition(const WaitJson& until) {
    auto pattern = read_event_pattern(until, clients_.scenario_for_faults());
    if (!pattern) {
        const FieldError& error = pattern.error();
        return bad_wait(error.field ? "until." + *error.field : "until", error.message);
    }
    pattern_ = std::move(*pattern);
    watch_.emplace(pattern_, clients_.world());
    return Condition([this]() -> std::optional<Unmet> {
        if (event_) return std::nullopt;
        return Unmet{fmt::format("there was no {}", to_words(pattern_))};
    });
}

}  // namespace assize::scenarios::serve
