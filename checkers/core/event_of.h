#pragma once

#include <concepts>
#include <cstdint>
#include <optional>
#include <tuple>
#include <type_traits>

#include "sim/trace.h"

namespace assize::checkers {

/// An event, as seen by a checker that handles only the event types in `Facts`. The Router uses the
/// parameter type of the checker's `on_event` to decide which events the checker receives. A
/// checker that asks for any other event type does not compile.
///
/// Note that the event can still have a type that is not in `Facts`. This happens when a checker
/// forwards all its events to a component that handles only some of the types.
template <class... Facts>
class EventOf {
public:
    template <class Fact>
    static constexpr bool kLists = (std::same_as<Fact, Facts> || ...);
    static bool lists(const sim::FactKind& kind) {
        return ((&kind == &sim::kFactKind<Facts>) || ...);
    }

    EventOf(const sim::Event& event)
        : id(event.id),
          count(event.count),
          at(event.at),
          emitter(event.emitter),
          about(event.about),
          event_(event) {}
    /// Converts an event so that it can be forwarded to a component.
    /// Requires: `Others` must include every type in `Facts`.
    template <class... Others>
        requires(EventOf<Others...>::template kLists<Facts> && ...)
    EventOf(const EventOf<Others...>& other) : EventOf(other.any()) {}

    /// Returns the content of the event if it has the type `F`, and null otherwise.
    template <class F>
    const F* as() const {
        static_assert(kLists<F>, "list the fact in the EventOf that on_event takes");
        return event_.as<F>();
    }

    const sim::Event& any() const { return event_; }
    operator const sim::Event&() const { return event_; }

    const sim::EventId id;
    /// Always 1, unless the checker accepts a series of events in one call (see Router::add()).
    const std::int64_t count;
    const sim::Instant at;
    const std::optional<sim::Emitter> emitter;
    const sim::About& about;

private:
    const sim::Event& event_;
};

namespace event_of_detail {

template <class... Facts>
std::tuple<Facts...> facts_in(std::type_identity<std::tuple<Facts...>>);
template <class... Facts>
std::tuple<Facts...> facts_in(std::type_identity<EventOf<Facts...>>);

template <class... Facts>
EventOf<Facts...> event_of(std::type_identity<std::tuple<Facts...>>);

}  // namespace event_of_detail

/// An EventOf that lists all event types in `Lists`. Each list is an EventOf or a tuple of event
/// types. A checker that has several components uses this alias to combine their lists.
template <class... Lists>
using EventOfAll = decltype(event_of_detail::event_of(
    std::type_identity<decltype(std::tuple_cat(
        event_of_detail::facts_in(std::type_identity<Lists>())...))>()));

}  // namespace assize::checkers
