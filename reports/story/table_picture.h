#pragma once

#include <string>
#include <vector>

#include "reports/document/document.h"
#include "reports/drawing/picture.h"

namespace assize::reports {

/// Draws a table, with a title above it and notes below it. The first column names the rows. A cell
/// with a tone is filled and gets bold text, and the command of a cell becomes its tooltip.
/// Requires: Each row has as many cells as `headings`.
Picture table_picture(const std::string& title, const Document::Row& headings,
                      const std::vector<Document::Row>& rows,
                      const std::vector<std::string>& notes);

}  // namespace assize::reports
