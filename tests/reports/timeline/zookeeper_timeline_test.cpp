#include <gtest/gtest.h>

#include <string>

#include "reports/timeline/make_timeline.h"
#include "reports/timeline/text.h"
#include "reports/words/describe.h"
#include "tests/reports/golden.h"
#include "tests/reports/teller.h"

namespace assize::reports {
namespace {

/// The controller is paused, loses its session, and resumes after another broker was elected.
class ZombieController : public testing::Test {
protected:
    enum Process { kServer1, kServer2, kServer3, kOld, kNew };
    static constexpr const char* kProcesses[] = {"zookeeper-1", "zookeeper-2", "zookeeper-3",
                                                 "broker-1", "broker-2"};
    static constexpr std::int64_t kOldSession = 0x0100000000000001;
    static constexpr std::int64_t kNewSession = 0x0200000000000001;

    ZombieController() {
        using namespace model;
        sim::Trace trace;
        const EventRecorder recorder(trace, log);
        Teller run(trace, kProcesses);
        for (const int server : {kServer3, kServer2, kServer1}) {
            const ZabState state = server == kServer3 ? ZabState::kLeading : ZabState::kFollowing;
            run.tell(1, server, ZabStarted{server + 1, 3, 0, 0, 0, 0});
            run.tell(1, server,
                     ZabStateChanged{server + 1, state, ZabPhase::kBroadcast, 3, 1, 0,
                                     ZabReason::kPhaseCompleted});
        }
        run.tell(2, kOld, ZkClientStateChanged{kOldSession, "connected", sim::HostId(kServer1)});
        run.tell(2, kNew, ZkClientStateChanged{kNewSession, "connected", sim::HostId(kServer2)});
        run.tell(3, kOld, ControllerActivated{1, 1, 0, 0});
        run.tell(10, kOld, sim::ProcessPaused{});
        run.tell(30, kServer3,
                 ZkSessionExpired{3, kOldSession, sim::MonotonicInstant::origin(), false});
        for (const int server : {kServer3, kServer2, kServer1}) {
            run.tell(31, server,
                     ZnodeChanged{server + 1, 0x100000009, kOldSession, "delete", "/controller",
                                  std::nullopt, 0, kOldSession});
        }
        run.tell(31, kServer2,
                 WatchFired{2, kNewSession, 0x100000009, "NodeDeleted", "/controller"});
        run.tell(32, kNew, WatchNotified{kNewSession, "NodeDeleted", "/controller"});
        run.tell(33, kNew, ControllerActivated{2, 2, 0, 0});
        run.tell(40, kOld, sim::ProcessResumed{});
        run.tell(41, kOld, ZkClientStateChanged{kOldSession, "expired", std::nullopt});
        run.tell(42, kOld, ControllerResigned{1, 1, 0, 0});
    }

    EventLog log;
};

TEST_F(ZombieController, the_timeline_shows_the_ensemble_the_watch_and_both_controllers) {
    const Timeline timeline = make_timelines(log, checkers::Verdict()).front();
    expect_golden("timeline/golden/zombie_controller.txt", to_text(timeline, {}));
}

TEST_F(ZombieController, sessions_are_named_by_their_process_and_zxids_are_hexadecimal) {
    const Describer describer(log);
    std::string lines;
    for (std::size_t i = 0; i < log.size(); ++i) lines += describer.line(i) + "\n";
    EXPECT_NE(lines.find("expires the session of broker-1\n"), lines.npos) << lines;
    EXPECT_NE(lines.find("deleted /controller in 0x100000009\n"), lines.npos) << lines;
}

}  // namespace
}  // namespace assize::reports
