#include "reports/story/caveat_text.h"

#include <fmt/format.h>

#include <string_view>
#include <tuple>

namespace assize::reports {

namespace {

bool is_kafka_bug(const checkers::CaveatInfo& caveat) {
    return caveat.kind == checkers::CaveatKind::kKafkaBug && !caveat.is_open();
}

std::string_view evidence_in_words(const checkers::CaveatInfo& caveat) {
    if (caveat.kind == checkers::CaveatKind::kModelGap) return "the model differs from Kafka here";
    switch (caveat.evidence) {
        case checkers::Evidence::kModelOnly: return "only the model is known to do this";
        case checkers::Evidence::kSource: return "read in Kafka's source";
        case checkers::Evidence::kDocumented: return "documented";
        case checkers::Evidence::kReproduced: return "reproduced on a real Kafka";
    }
    return "?";
}

}  // namespace

std::string caveat_label(const checkers::CaveatInfo& caveat) {
    if (is_kafka_bug(caveat)) return fmt::format("known Kafka bug {}", caveat.id);
    return fmt::format("{}: {}", caveat.is_open() ? "undecided" : "not guaranteed", caveat.id);
}

std::string caveat_sentence(const checkers::CaveatInfo& caveat) {
    if (is_kafka_bug(caveat)) {
        const std::string_view first =
            caveat.reference.substr(0, caveat.reference.find_first_of(" ,;"));
        return fmt::format("The cause is the known Kafka bug {}{}.", caveat.id,
                           first.starts_with("KAFKA-") ? fmt::format(" ({})", first) : "");
    }
    if (caveat.is_open())
        return fmt::format("The cause is {}, which no real Kafka has confirmed.", caveat.id);
    return fmt::format("Kafka's guarantees do not cover this case ({}).", caveat.id);
}

bool is_more_urgent(const checkers::CaveatInfo* a, const checkers::CaveatInfo* b) {
    const auto rank = [](const checkers::CaveatInfo& caveat) {
        return std::tuple(!is_kafka_bug(caveat), !caveat.is_open(), caveat.kind);
    };
    return rank(*a) < rank(*b);
}

std::vector<CaveatLine> caveat_lines(const checkers::PropertyVerdict& property) {
    if (!property.caveat) return {};
    const checkers::CaveatInfo& caveat = *property.caveat;
    std::vector<CaveatLine> lines{
        {"Cause", std::string(caveat.summary)},
        {"Evidence", fmt::format("{}: {}", evidence_in_words(caveat), caveat.reference)}};
    if (is_kafka_bug(caveat)) lines.push_back({"Versions", std::string(caveat.versions)});
    lines.push_back({"Workaround", std::string(caveat.workaround_in_words())});
    const bool is_failure = is_kafka_bug(caveat) || caveat.is_open();
    if (is_failure && property.choice == checkers::CaveatChoice::kNone) {
        lines.push_back({"To accept it", fmt::format("--allow {}", caveat.id)});
    }
    return lines;
}

}  // namespace assize::reports
