#pragma once

// The types that the recorder uses to report the activity of clients to the progress checker.

#include "checkers/app/client_progress.h"

namespace assize::scenarios::serve {

using checkers::app::ClientProgress;
using checkers::app::Moment;
using checkers::app::RequestOrigin;
using checkers::app::UnfinishedWork;

}  // namespace assize::scenarios::serve
