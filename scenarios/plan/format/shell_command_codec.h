#pragma once

#include <optional>
#include <string>

#include "scenarios/plan/format/codecs.h"

namespace assize::scenarios::format {

/// A command of the table [app] or of a service, which is run by `sh -c`.
struct ShellCommandCodec : TextCodec {
    static std::optional<type> read(ParseContext& context, const Value& value) {
        const std::string* text = value.text();
        if (text && text->find_first_not_of(" \t\n") != text->npos && !text->contains('\0'))
            return *text;
        return context.expect(value, "a command of the shell");
    }
};

}  // namespace assize::scenarios::format
