#pragma once

#include "reports/drawing/picture.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

/// Lays out a timeline as a picture. Lanes are columns, and time runs downwards.
///
/// Every shown event has a row. Rows are not spaced to scale, but a longer time gives a wider gap.
/// The times at the left are exact. A bar across the lanes shows the number of omitted events.
/// Texts never overlap. A long text is truncated with an ellipsis, and its tooltip has the full
/// text. A label that does not fit appears only in the tooltip, and the footer counts such labels.
/// The first element that shows an event has the id "e<event>".
Picture lay_out(const Timeline& timeline);

}  // namespace assize::reports
