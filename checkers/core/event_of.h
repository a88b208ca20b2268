#pragma once

#include <concepts>
#include <cstdint>
#include <optional>
#include <tuple>
#include <type_traits>

#include "sim/trace.h"

namespace assize::checkers {

/// An event for a checker that handles only `Facts`. The Router reads from the parameter of
/// `on_event` which facts a checker gets, so one that asks for any other fact does not compile.
///
/// The fact may still be of another kind, if a checker hands its events on to a part of it.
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
    /// Hands an event on. Requires: the other lists all facts that this does.
    template <class... Others>
    requires(EventOf<Others...>::template kLists<Facts>&&...)
        EventOf(const EventOf<Others...>& other)
        : EventOf(other.any()) {}

    /// Returns the fact if it is an `F`, otherwise null.
    template <class F>
    const F* as() const {
        static_assert(kLists<F>, "list the fact in the EventOf that on_event takes");
        return event_.as<F>();
    }

    const sim::Event& any() const { return event_; }
    operator const sim::Event&() const { return event_; }

    const sim::EventId id;
    const std::int64_t count;  // 1, unless the checker takes runs: see Router::add().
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

/// The EventOf that lists all facts of others, and of tuples of facts: for a checker with parts.
template <class... Lists>
using EventOfAll = decltype(event_of_detail::event_of(
    std::type_identity<decltype(std::tuple_cat(
        event_of_detail::facts_in(std::type_identity<Lists>())...))>()));

}  // namespace assize::checkers
