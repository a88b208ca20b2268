#pragma once

#include <string>
#include <vector>

#include "checkers/verdict.h"
#include "model/metadata/image.h"
#include "scenarios/real/nodes/nodes.h"
#include "scenarios/target/cluster_under_test.h"

namespace assize::scenarios::real {

/// Reads the segment files of all brokers, and amends the verdict as replica_files.h describes.
/// `image` is the last known metadata. Returns notes for the report.
/// Requires: The run is complete, CheckerSet::finish() was called, and no JVM changes its files.
std::vector<std::string> judge_files(const Plan& plan, const ClusterUnderTest& cluster,
                                     Nodes& nodes, const model::metadata::MetadataImage& image,
                                     const checkers::CheckerSet& checked,
                                     checkers::Verdict& verdict);

}  // namespace assize::scenarios::real
