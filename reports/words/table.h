#pragma once

#include "model/facts.h"
#include "reports/words/event_words.h"
#include "sim/disk/facts.h"
#include "sim/facts.h"
#include "sim/network/facts.h"

/// The tables of words, a header for each. They are read by event_words.cpp only.
namespace assize::reports::words {

using namespace model;
using namespace sim;
using Mark = Timeline::MarkKind;
using enum Weight;
using enum Scope;

}  // namespace assize::reports::words
