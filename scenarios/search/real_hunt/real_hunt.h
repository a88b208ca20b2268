#pragma once

#include "scenarios/console/common_options.h"
#include "scenarios/search/hunt/hunt_settings.h"

namespace assize::scenarios {

/// Like hunt_options(), but for a hunt with --on, --clients or --compare. Downloads the jars if
/// they are missing.
/// Fails: In addition, Java, Kafka or virtual time is not available, or real processes cannot run
/// one of the scenarios.
sim::Result<HuntOptions, LoadError> real_hunt_options(const HuntSettings& settings,
                                                      const CommonOptions& common);

}  // namespace assize::scenarios
