// Reads arbitrary bytes as the body of POST /api/faults.

#include "scenarios/plan/format/fault_json.h"
#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/serve/http/message.h"
#include "sim/invariant.h"
#include "tests/fuzz/fuzz_target.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace assize::scenarios;
    static const Scenario scenario =
        read_scenario("[cluster]\nbrokers = 3\n[[topic]]\nname = \"orders\"\n", "fuzz").value();
    const auto body = http::parse_body(std::string(data, data + size));
    if (!body) {
        INVARIANT(http::Json::accept(body.error().body), "a refusal is JSON");
        return 0;
    }
    Secrets secrets;
    const auto fault = read_fault(*body, scenario, secrets);
    INVARIANT(fault ? read_fault(fault_json(*fault), scenario, secrets).has_value()
                    : !fault.error().message.empty(),
              "a fault can be read again as it is written, and a refusal has a reason");
    return 0;
}
