#include "reports/drawing/palette.h"

namespace assize::reports {

Stroke stroke_of(Timeline::LaneStateKind state) {
    using State = Timeline::LaneStateKind;
    switch (state) {
        case State::kLeader: return {.colour = kBlue, .tenths = 60};
        case State::kInSync: return {.colour = kSkyBlue, .tenths = 30};
        case State::kOutOfSync: return {.colour = kGrey, .tenths = 20, .dash = Dash::kDotted};
        case State::kUp: return {.colour = kLightGrey, .tenths = 10};
        case State::kActive: return {.colour = kGrey, .tenths = 30};
        case State::kOwner: return {.colour = kPurple, .tenths = 50};
        case State::kRebalance: return {.colour = kPurple, .tenths = 30, .dash = Dash::kDotted};
        case State::kPaused: return {.colour = kOrange, .tenths = 20, .dash = Dash::kDashed};
        case State::kDown: return {.colour = kInk, .tenths = 8, .dash = Dash::kDashed};
    }
    return {};
}

bool is_drawn(const Timeline::LaneState& state) {
    return state.state != Timeline::LaneStateKind::kDown || state.since.has_value();
}

std::string_view legend_text_of(Timeline::LaneStateKind state) {
    using State = Timeline::LaneStateKind;
    switch (state) {
        case State::kLeader: return "leader";
        case State::kInSync: return "in sync";
        case State::kOutOfSync: return "out of sync";
        case State::kUp: return "up";
        case State::kActive: return "active controller";
        case State::kOwner: return "reads the partition for its group";
        case State::kRebalance: return "rebalance";
        case State::kPaused: return "paused";
        case State::kDown: return "down";
    }
    return "?";
}

Paint paint_of(const Timeline::Period& period, std::size_t which) {
    switch (period.kind) {
        case Timeline::PeriodKind::kGeneration:
            return {.colour = kPurple, .percent = which % 2 == 0 ? 12 : 22};
        case Timeline::PeriodKind::kRebalance: return {.colour = kPurple, .percent = 55};
        case Timeline::PeriodKind::kPartitions: return {.colour = kPurple, .percent = 15};
        case Timeline::PeriodKind::kController: return {.colour = kGreen, .percent = 25};
        case Timeline::PeriodKind::kOpen: return {.colour = kSkyBlue, .percent = 25};
        case Timeline::PeriodKind::kCommitted: return {.colour = kGreen, .percent = 30};
        case Timeline::PeriodKind::kCommitting: return {.colour = kGreen, .percent = 65};
        case Timeline::PeriodKind::kAborted: return {.colour = kGrey, .percent = 35};
        case Timeline::PeriodKind::kAborting: return {.colour = kGrey, .percent = 70};
    }
    return {};
}

std::string_view legend_text_of(Timeline::PeriodKind kind) {
    switch (kind) {
        case Timeline::PeriodKind::kGeneration: return "generation of a group";
        case Timeline::PeriodKind::kRebalance: return "rebalance";
        case Timeline::PeriodKind::kPartitions: return "has partitions";
        case Timeline::PeriodKind::kController: return "believes it is the controller";
        case Timeline::PeriodKind::kOpen: return "open transaction";
        case Timeline::PeriodKind::kCommitted: return "committed transaction";
        case Timeline::PeriodKind::kCommitting: return "being committed";
        case Timeline::PeriodKind::kAborted: return "aborted transaction";
        case Timeline::PeriodKind::kAborting: return "being aborted";
    }
    return "?";
}

ArrowStyle style_of(Timeline::Fate fate) {
    using Fate = Timeline::Fate;
    switch (fate) {
        case Fate::kArrived: return {{.colour = kInk, .tenths = 15}, Head::kFull, kInk, "message"};
        case Fate::kLost:
            return {{.colour = kVermilion, .tenths = 16, .dash = Dash::kDashed},
                    Head::kNone,
                    kVermilionText,
                    "message lost"};
        case Fate::kDelayed:
            return {{.colour = kOrange, .tenths = 18}, Head::kHalf, kInk, "message delayed"};
        case Fate::kRepeated:
            return {{.colour = kInk, .tenths = 10}, Head::kHollow, kInk, "message repeated"};
    }
    return {};
}

namespace {

constexpr FlagStyle flag(std::string_view border, std::string_view text,
                         std::string_view glyph = {}) {
    return {Outline::kRectangle, {.colour = kPaper}, {border, 10, Dash::kSolid}, text, glyph};
}

// Faults have their own background colour, to distinguish them from the cluster's reactions.
constexpr FlagStyle fault(std::string_view glyph) {
    return {Outline::kRectangle, {.colour = "#FDF3DD"}, {kOrange, 12, Dash::kSolid}, kInk, glyph};
}

}  // namespace

FlagStyle style_of(Timeline::MarkKind kind) {
    using Kind = Timeline::MarkKind;
    switch (kind) {
        case Kind::kAppend:
        case Kind::kHighWatermark:
        case Kind::kLog:
        case Kind::kIsr:
        case Kind::kFollower: return flag(kSkyBlue, kBlueText);
        case Kind::kTruncate: return flag(kBlue, kBlueText, "▼");
        case Kind::kLeader:
            return {Outline::kRectangle,
                    {.colour = "#E3F0F8"},
                    {kBlue, 14, Dash::kSolid},
                    kBlueText,
                    "★"};
        case Kind::kElection:
        case Kind::kController: return flag(kGrey, kInk);
        case Kind::kCrash: return fault("✖");
        case Kind::kStop: return fault("■");
        case Kind::kRestart: return fault("⟳");
        case Kind::kPause:
        case Kind::kResume:
        case Kind::kRepair: return fault("");
        case Kind::kDiskFault:
        case Kind::kClockFault:
        case Kind::kFault: return fault("⚠");
        case Kind::kNetworkFault: return fault("✂");
        case Kind::kPhase: return flag(kLightGrey, kGreyText);
        case Kind::kSend:
            return {Outline::kRounded, {.colour = kPaper}, {kGrey, 10, Dash::kSolid}, kInk, ""};
        case Kind::kPromise:
            return {Outline::kRounded,
                    {.colour = "#E6F5F0"},
                    {kGreen, 14, Dash::kSolid},
                    kGreenText,
                    "✔"};
        case Kind::kRefusal:
            return {Outline::kRounded,
                    {.colour = kPaper},
                    {kVermilion, 10, Dash::kSolid},
                    kVermilionText,
                    ""};
        case Kind::kUnknown:
            return {Outline::kRounded, {.colour = kPaper}, {kOrange, 12, Dash::kDashed}, kInk, ""};
        case Kind::kDelivery:
            return {Outline::kRounded, {.colour = kPaper}, {kGrey, 10, Dash::kSolid}, kInk, ""};
        case Kind::kProcessing:
            return {Outline::kRounded, {.colour = kPaper}, {kInk, 14, Dash::kSolid}, kInk, "⚙"};
        case Kind::kCommit: return flag(kPurple, kPurpleText, "⚑");
        case Kind::kGroup: return flag(kPurple, kPurpleText);
        case Kind::kRebalance:
            return {Outline::kRectangle,
                    {.colour = "#F6E6EF"},
                    {kPurple, 14, Dash::kDashed},
                    kPurpleText,
                    "⇄"};
        case Kind::kAssignment: return flag(kPurple, kPurpleText);
        case Kind::kTransaction: return flag(kGrey, kInk);
        case Kind::kMarker:
            return {
                Outline::kRectangle, {.colour = "#F2F2F2"}, {kInk, 14, Dash::kSolid}, kInk, "⚑"};
        case Kind::kMessage:
        case Kind::kConnection:
        case Kind::kFile: return flag(kLightGrey, kInk);
        case Kind::kViolation:
            return {Outline::kOctagon, {.colour = kVermilionText}, {}, kPaper, ""};
        case Kind::kOther: return flag(kLightGrey, kInk);
    }
    return {};
}

}  // namespace assize::reports
