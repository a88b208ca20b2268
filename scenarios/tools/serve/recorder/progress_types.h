#pragma once

// The types in which the accounts of the recorder tell the checker of progress about clients.

#include "checkers/app/client_progress.h"

namespace assize::scenarios::serve {

using checkers::app::ClientProgress;
using checkers::app::Moment;
using checkers::app::RequestOrigin;
using checkers::app::UnfinishedWork;

}  // namespace assize::scenarios::serve
