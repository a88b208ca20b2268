#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/format/codecs.h"

namespace assize::scenarios::format {

// The keys of a [[producer]] that become a RecordTemplate.

/// A text with known placeholders.
struct TemplateCodec : TextCodec {
    static std::optional<type> read(ParseContext& context, const Value& value);
};

struct HeaderName {
    static void validate(ParseContext& context, const Entry& header);
    static Table schema(Table of) { return map_schema(std::move(of)); }
};
using HeadersCodec = MapCodec<TemplateCodec, HeaderName>;

/// The path of a text file, relative to the scenario, read as its lines that are not empty. They
/// must be valid texts of a plan, which has them in place of the path.
struct FileLinesCodec : ListCodec<TextCodec> {
    static std::optional<type> read(ParseContext& context, const Value& value);
    static Table schema(Language language) { return TextCodec::schema(language); }
};

/// Checks these keys against each other, and adds the defaults that lines imply.
void validate_templates(ParseContext& context, const Value& value, ProducerScenario& producer);

}  // namespace assize::scenarios::format
