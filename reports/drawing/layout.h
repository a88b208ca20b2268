#pragma once

#include <span>
#include <string>

#include "reports/drawing/picture.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

struct LayoutOptions {
    std::string report = {};  // The target of links from events: "report.html". Empty: no links.
};

/// A timeline as a picture: lanes are columns, time runs down.
///
/// Each shown event has a row, whatever the time between them; longer times have a wider gap. A bar
/// across the lanes counts the events that were left out. The times at the left are exact.
/// Texts never overlap. A long text is cut off with an ellipsis, and complete in its tooltip. A
/// label without room is in the tooltip only, and the footer counts it. The first part that shows
/// an event has the id "e<event>".
Picture lay_out(const Timeline& timeline, const LayoutOptions& options = {});

/// Returns the pages of a timeline in one picture, one below the other. Requires: at least one
/// page.
Picture lay_out(std::span<const Timeline> pages, const LayoutOptions& options = {});

}  // namespace assize::reports
