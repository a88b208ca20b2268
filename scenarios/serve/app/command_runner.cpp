#include "scenarios/serve/app/command_runner.h"

#include "sim/native/os/process_table.h"

namespace assize::scenarios::serve {

sim::Result<void, std::string> RealTimeRunner::start(std::uint8_t copy, const ProgramSpec& spec) {
    // This waits until the previous child has exited, because it may still hold a lock or a port.
    children_.erase(copy);
    os::ChildOptions options{.output = setup_.output,
                             .file = spec.log,
                             .appends = true,
                             .environment = spec.environment,
                             .hidden_variables = spec.hidden_variables,
                             .folder = spec.working_folder,
                             .output_file = spec.standard_output,
                             .user = spec.user};
    options.environment["ASSIZE_REPORT"] = setup_.report;
    options.environment["ASSIZE_APP_DIR"] = setup_.folder;
    if (!spec.own_folder.empty()) options.environment["ASSIZE_SERVICE_DIR"] = spec.own_folder;
    return children_[copy].start(spec.words, options);
}

std::uint8_t RealTimeRunner::copy_at(int descriptor) {
    const auto socket = os::peer_socket_of(descriptor);
    if (!socket) return 0;
    for (const auto& [copy, process] : last_clients_) {
        if (os::has_socket(process, *socket)) return copy;
    }
    for (const auto& [copy, child] : children_) {
        for (const pid_t process : child.processes()) {
            if (!os::has_socket(process, *socket)) continue;
            last_clients_[copy] = process;
            return copy;
        }
    }
    return 0;
}

}  // namespace assize::scenarios::serve
