#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/disk/disk.h"

namespace assize::model {

/// Reads all segments below a log directory, batch by batch, and checks their indexes: each entry
/// must have the position of a batch, or the largest timestamp up to there. Returns descriptions of
/// the errors. This checks the bytes of the files, whereas checkers::IndexChecker checks the
/// events. Requires: no log is being written there.
std::vector<std::string> check_indexes(const sim::Disk& disk, std::string_view log_directory);

}  // namespace assize::model
