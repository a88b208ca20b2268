#pragma once

#include <concepts>
#include <cstdint>
#include <optional>
#include <tuple>
#include <type_traits>

#include "sim/trace.h"

namespace assize::checkers {

/// An event, as seen by a checker that handles only the event types in `Events`. The Router uses
/// the parameter type of the checker's `on_event` to decide which events the checker receives. A
/// checker that asks for any other event type does not compile.
///
/// Note that the event can still have a type that is not in `Events`. This happens when a checker
/// forwards all its events to a component that handles only some of the types.
template <class... Events>
class EventOf {
public:
    template <class Payload>
    static constexpr bool kLists = (std::same_as<Payload, Events> || ...);
    static bool lists(const sim::EventKind& kind) {
        return ((&kind == &sim::kEventKind<Events>) || ...);
    }

    EventOf(const sim::Event& event)
        : id(event.id),
          count(event.count),
          at(event.at),
          emitter(event.emitter),
          about(event.about),
          event_(event) {}
    /// Converts an event so that it can be forwarded to a component.
    /// Requires: `Others` must include every type in `Events`.
    template <class... Others>
        requires(EventOf<Others...>::template kLists<Events> && ...)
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

template <class... Events>
std::tuple<Events...> events_in(std::type_identity<std::tuple<Events...>>);
template <class... Events>
std::tuple<Events...> events_in(std::type_identity<EventOf<Events...>>);

template <class... Events>
EventOf<Events...> event_of(std::type_identity<std::tuple<Events...>>);

}  // namespace event_of_detail

/// An EventOf that lists all event types in `Lists`. Each list is an EventOf or a tuple of event
/// types. A checker that has several components uses this alias to combine their lists.
template <class... Lists>
using EventOfAll = decltype(event_of_detail::event_of(
    std::type_identity<decltype(std::tuple_cat(
        event_of_detail::events_in(std::type_identity<Lists>())...))>()));

}  // namespace assize::checkers
