#pragma once

#include <array>
#include <forward_list>
#include <vector>

#include "checkers/core/event_of.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Gives each event to the checkers that handle its kind of fact, in the order in which they were
/// added.
class Router {
public:
    /// Adds a checker: a `void on_event(const EventOf<...>&)` gets the facts that the EventOf
    /// lists, a `void on_event(const sim::Event&)` gets all. Requires: the checker outlives this.
    /// No event has been given yet.
    /// It gets a run in one call if it has a `bool takes_run(const sim::Event&)` that returns true,
    /// and otherwise each of its events. Checkers before it have then seen the whole run.
    template <class Checker>
    void add(Checker& checker) {
        add<&Checker::on_event>(checker);
        if constexpr (requires { &Checker::takes_run; }) {
            routes_.back().takes_run = [](void* to, const sim::Event& run) {
                return static_cast<Checker*>(to)->takes_run(run);
            };
        }
    }
    /// Adds another member function of an object, on the same terms. It takes no runs.
    template <auto kHandler, class Object>
    void add(Object& object) {
        const auto give = [](void* to, const sim::Event& event) {
            (static_cast<Object*>(to)->*kHandler)(event);
        };
        routes_.push_back({&object, give, wants(kHandler)});
    }

    void on_event(const sim::Event& event) {
        if (event.run) return on_run(event);
        for (const Route& route : routes_for(event.kind)) route.give(route.to, event);
    }
    /// Returns true if any checker gets facts of this kind.
    bool has_routes(const sim::FactKind& kind) { return !routes_for(kind).empty(); }

private:
    using Wants = bool (*)(const sim::FactKind&);
    struct Route {
        void* to;
        void (*give)(void* to, const sim::Event& event);
        Wants wants;
        bool (*takes_run)(void* to, const sim::Event& run) = nullptr;
    };
    struct RoutesOfKind {
        const sim::FactKind* kind;
        std::vector<Route> routes;
    };

    template <class Object>
    static Wants wants(void (Object::*)(const sim::Event&)) {
        return [](const sim::FactKind&) { return true; };
    }
    template <class Object, class... Facts>
    static Wants wants(void (Object::*)(const EventOf<Facts...>&)) {
        return &EventOf<Facts...>::lists;
    }

    const std::vector<Route>& routes_for(const sim::FactKind& kind) {
        for (const RoutesOfKind& known : by_kind_[kind.name_hash % by_kind_.size()]) {
            if (known.kind == &kind) return known.routes;
        }
        return find_routes(kind);
    }
    const std::vector<Route>& find_routes(const sim::FactKind& kind);
    void on_run(const sim::Event& run);

    std::vector<Route> routes_;
    /// Filled when the first event of a kind comes; by the hash of its name. Lists, since a checker
    /// may end a run, and so cause events, while its routes are in use.
    std::array<std::forward_list<RoutesOfKind>, 256> by_kind_;
};

}  // namespace assize::checkers
