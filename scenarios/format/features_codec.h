#pragma once

#include <optional>

#include "model/metadata/features.h"
#include "scenarios/format/language.h"
#include "scenarios/format/parse_context.h"
#include "scenarios/format/value.h"

namespace assize::scenarios::format {

/// A table of features and their levels: `eligible.leader.replicas.version = 0`. A feature without
/// an effect in the simulation is rejected.
struct FeaturesCodec {
    using type = model::metadata::FeatureLevels;
    static std::optional<type> read(ParseContext& context, const Value& value);
    static Value write(const type& levels);
    static Table schema(Language language);
};

}  // namespace assize::scenarios::format
