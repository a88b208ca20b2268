// The C++ programs that supervisor_test.cpp runs. The first argument chooses one.

#include <atomic>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <mutex>
#include <string_view>
#include <thread>
#include <vector>

namespace {

using namespace std::chrono_literals;

void race() {
    std::mutex mutex;
    std::vector<std::jthread> threads;
    for (const char name : {'a', 'b', 'c'}) {
        threads.emplace_back([&mutex, name] {
            for (int turn = 0; turn < 10; ++turn) {
                std::this_thread::sleep_for(1ms);
                const std::lock_guard lock(mutex);
                std::putchar(name);
                std::fflush(stdout);
            }
        });
    }
}

void watch_clock() {
    const auto end = std::chrono::steady_clock::now() + 1s;
    while (std::chrono::steady_clock::now() < end) continue;
}

void spin() {
    std::atomic<bool> is_done = false;
    const std::jthread other([&] {
        std::this_thread::sleep_for(500us);
        is_done = true;
    });
    while (!is_done) continue;
}

}  // namespace

int main(int, char** arguments) {
    const std::string_view name = arguments[1];
    if (name == "race") race();
    if (name == "watch_clock") watch_clock();
    if (name == "spin") spin();
    if (name == "abort") std::jthread(std::abort).join();
    if (name == "takes_signals") {
        std::signal(SIGILL, [](int) {});
        __builtin_trap();
    }
}
