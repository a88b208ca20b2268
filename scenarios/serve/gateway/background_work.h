#pragma once

#include "scenarios/run/target/world.h"

namespace assize::scenarios::serve {

/// Gives the background work of the model's brokers a short random duration. Clients then meet the
/// retriable errors that a healthy Kafka returns during that work. Emits no events.
/// See docs/reference/sessions.md#everyday-errors.
void let_background_work_take_time(const World& world);

}  // namespace assize::scenarios::serve
