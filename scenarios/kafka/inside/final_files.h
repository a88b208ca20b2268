#pragma once

#include <string>
#include <vector>

#include "model/metadata/image.h"
#include "scenarios/kafka/nodes/nodes.h"
#include "scenarios/run/target/cluster_under_test.h"

namespace assize::scenarios::real {

/// Reads the segment files of all brokers, and checks them as replica_files.h describes.
/// `image` is the last known metadata. Returns notes for the report.
/// Requires: The run is complete, CheckerSet::findings() was not called, and no JVM changes its
/// files.
std::vector<std::string> check_replica_files(const Plan& plan, const ClusterUnderTest& cluster,
                                             Nodes& nodes,
                                             const model::metadata::MetadataImage& image,
                                             checkers::CheckerSet& checked,
                                             checkers::OutsideEvidence& outside);

}  // namespace assize::scenarios::real
