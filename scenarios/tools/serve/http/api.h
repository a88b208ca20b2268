#pragma once

namespace assize::scenarios::serve {
class LiveReport;
class Mailbox;
class Steering;
}  // namespace assize::scenarios::serve

namespace assize::scenarios::http {

/// The session behind the routes. Only jobs of the mailbox may use `steering` and `report`.
struct Api {
    serve::Mailbox& mailbox;
    serve::Steering& steering;
    serve::LiveReport& report;
};

}  // namespace assize::scenarios::http
