#pragma once

// The stories of deliveries whose inputs or outputs are the lines of a command. The command runs at
// the end, so a line does not show when its row was written. These stories therefore say what
// happened to the application and to its services while the record was on its way.

#include <string>

#include "checkers/app/comparison.h"
#include "checkers/verdict.h"

namespace assize::checkers::app {

/// Returns the cause of a loss for which is_passed_over() holds.
std::string why_passed_over(const Case& lost);

/// See tell_loss() and tell_repeat() in story.h.
std::string tell_listed_loss(const Case& lost, const DeliveryRule& delivery, const Traffic& traffic,
                             PropertyVerdict& verdict);
std::string tell_listed_repeat(const Case& repeated, const DeliveryRule& delivery,
                               const Traffic& traffic, PropertyVerdict& verdict);

/// Adds a stop to the witness, with the message of a service at which it happened.
void add_steps_of(const AppHistory::Stop& stop, PropertyVerdict& verdict);

/// Adds the first stops of the application and failures of its services between two events to the
/// witness. Returns them as a clause such as "app-1 crashed at `COMMIT`", or an empty string.
std::string add_disturbances(const AppHistory& history, sim::EventId after, sim::EventId before,
                             PropertyVerdict& verdict);

/// Lets each step of the witness that is a line of a command, or its end, name that command.
void name_listings(const DeliveryRule& delivery, const AppHistory& history,
                   PropertyVerdict& verdict);
/// Adds the final read of the output topic to the witness, unless it has found the lost identity.
void add_final_read(const Case& lost, const DeliveryRule& delivery, const Traffic& traffic,
                    PropertyVerdict& verdict);

}  // namespace assize::checkers::app
