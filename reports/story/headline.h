#pragma once

#include <string>

#include "checkers/verdict.h"
#include "reports/document/document.h"

namespace assize::reports {

/// An outage that is longer than this makes a result yellow. With Kafka's default settings, an
/// ordinary failover takes broker.session.timeout.ms, which is 9 s, and a little more.
inline constexpr sim::Duration kOrdinaryFailover = sim::Duration::seconds(12);
/// An outage of this length is more serious than duplicates or reordering that Kafka allows.
inline constexpr sim::Duration kStandstill = sim::Duration::seconds(30);

/// The first line about a run: its most serious effect, whether or not a guarantee covers it.
/// An expectation of the scenario changes the exit code, but not the tone.
struct Headline {
    Tone tone = Tone::kGood;
    std::string label;     // "DATA LOST", "PASSED" ...
    std::string sentence;  // "76 of 1,274 acknowledged records in topic orders"
    const checkers::PropertyVerdict* about = nullptr;  // The guarantee concerned, if any.
    const checkers::ImpactTotal* impact = nullptr;     // The records concerned, if any.
    const checkers::LimitVerdict* limit = nullptr;     // The limit that is exceeded, if any.
    bool is_about_service = false;  // An outage, failed sends or a limit come first.

    std::string line() const { return Document(tone, label, sentence).result_line(); }
};

/// Requires: the verdict outlives the headline.
Headline headline_of(const checkers::Verdict& verdict);

/// Returns true if the headline is about something that happened, and that faults can have caused.
inline bool has_effect(const Headline& headline) {
    return headline.impact || headline.is_about_service ||
           (headline.about && headline.about->has_violation());
}

/// Returns true if another run shows the effect that is the headline of `verdict`. An outage counts
/// if it has at least three quarters of the length.
bool shows_same_effect(const checkers::Verdict& verdict, const checkers::Verdict& other);

/// Returns the longer of the longest write outage and the longest read outage, or null.
const checkers::ClientOutage* longest_outage(const checkers::RunImpact& run_impact);

/// Returns a clause such as "76 of 1,274 acknowledged records were lost".
std::string in_words(const checkers::ImpactTotal& impact);

/// Returns "write_outage was 9.812 s (limit: 5 s)".
std::string in_words(const checkers::LimitVerdict& verdict);

}  // namespace assize::reports
