#include "model/metadata/client_quotas.h"

#include <fmt/format.h>

namespace assize::model::metadata {

std::string to_string(const QuotaEntity& entity) {
    std::string text;
    for (auto part = entity.rbegin(); part != entity.rend(); ++part) {
        const auto& [type, name] = *part;
        if (!text.empty()) text += " and ";
        text += name ? fmt::format("{} {}", type, *name) : "default " + type;
    }
    return text;
}

}  // namespace assize::model::metadata
