#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "checkers/files/replica_files.h"
#include "model/metadata/image.h"
#include "scenarios/kafka/nodes/nodes.h"
#include "scenarios/run/target/cluster_under_test.h"

namespace assize::scenarios::real {

checkers::files::StoredSegment decode_segment(std::string_view content);

/// Returns the notes for the report.
std::vector<std::string> notes_about(const checkers::files::FileFindings& findings);

/// Reads the segment files of all brokers, and passes them to checkers/files/replica_files.h.
/// `image` is the last known metadata. Returns notes for the report.
/// Requires: The run is complete, CheckerSet::findings() was not called, and no JVM changes its
/// files.
std::vector<std::string> check_replica_files(const Plan& plan, const ClusterUnderTest& cluster,
                                             Nodes& nodes,
                                             const model::metadata::MetadataImage& image,
                                             checkers::CheckerSet& checked,
                                             checkers::OutsideEvidence& outside);

}  // namespace assize::scenarios::real
