#pragma once

#include "model/events.h"
#include "reports/words/event_words.h"
#include "sim/disk/events.h"
#include "sim/events.h"
#include "sim/network/events.h"

/// The names that the tables of EventWords use. Each table has its own header, and only
/// event_words.cpp includes these headers.
namespace assize::reports::words {

using namespace model;
using namespace sim;
using Mark = Timeline::MarkKind;
using enum Weight;
using enum Scope;

}  // namespace assize::reports::words
