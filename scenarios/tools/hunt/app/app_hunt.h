#pragma once

#include <string>

#include "scenarios/tools/hunt/app/sessions.h"
#include "scenarios/tools/hunt/hunt.h"
#include "sim/result.h"

namespace assize::scenarios {

struct AppHuntOptions {
    /// `source.plan` returns plans with `app`, without the faults of the hunt. `workers` is the
    /// number of sessions at a time. `shrink` only says whether to shrink. `ranks` is not used.
    HuntOptions hunt;
    SessionPool::Options sessions;
    /// The part of a command after "assize serve PLAN": " --strict -- python3 app.py".
    std::string serve_rest;
};

/// The reason why no hunt is possible, from the session without added faults.
struct NoHunt {
    std::string why;
    int exit_status;
    std::string output = {};  // The end of that of the session.
};

/// Runs one session to learn the requests of the application, then the plans of the corpus, then
/// sessions with_aimed_faults(). A new kind of failure is shrunk at once, and the search goes on
/// with the rest of the budget. A failure of the first session ends the hunt.
///
/// Failures of one property are of one kind. Only one run folder of each kind is kept.
sim::Result<HuntResult, NoHunt> hunt_application(const AppHuntOptions& options);

}  // namespace assize::scenarios
