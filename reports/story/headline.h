#pragma once

#include <string>

#include "checkers/verdict.h"
#include "reports/document/document.h"
#include "sim/sentence.h"

namespace assize::reports {

using checkers::kOrdinaryFailover;

/// The first line of a run's output. It names the most serious effect, whether or not a guarantee
/// covers that effect. The scenario's expectations do not change the colour (`tone`) of this line.
/// An expected effect changes only the outcome.
struct Headline {
    Tone tone = Tone::kGood;
    std::string label;       // For example, "DATA LOST" or "PASSED".
    sim::Sentence sentence;  // "76 of 1,274 acknowledged records in topic orders"
    const checkers::PropertyVerdict* about = nullptr;  // The guarantee concerned, if any.
    const checkers::ImpactTotal* impact = nullptr;     // The records concerned, if any.
    const checkers::LimitVerdict* limit = nullptr;     // The limit that is exceeded, if any.
    /// True if the headline is about an outage, failed sends or an exceeded limit.
    bool is_about_service = false;
    /// A text such as " (the run passes)", or "" if the label already says that.
    std::string outcome = {};

    Document document() const { return {tone, label, sentence + outcome}; }
    std::string line() const { return document().result_line(); }
};

/// Requires: the verdict outlives the headline.
Headline headline_of(const checkers::Verdict& verdict);

/// Returns true if the headline reports an effect that faults could have caused.
inline bool has_effect(const Headline& headline) {
    return headline.impact || headline.is_about_service ||
           (headline.about && headline.about->has_violation());
}

/// Returns the most important obstacle of each kind. If the headline is about an outage, only the
/// obstacles during that outage count.
std::vector<const checkers::Obstacle*> main_obstacles(const checkers::Verdict& verdict,
                                                      const Headline& headline);

/// Returns a clause such as "76 of 1,274 acknowledged records were lost".
std::string in_words(const checkers::ImpactTotal& impact);

/// Returns "write_outage was 9.812 s (limit: 5 s)".
std::string in_words(const checkers::LimitVerdict& verdict);
/// Returns a complete sentence that names the party and gives the evidence.
std::string in_words(const checkers::Responsibility& responsible);

}  // namespace assize::reports
