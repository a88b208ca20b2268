assize_test_headers(assize::sim rapidcheck/gtest.h sim/disk/disk.h sim/network/network.h
                    sim/simulation.h)

assize_test_library(assize_small_world ../determinism/small_world.cpp)

# The guest has no sanitizer, because the runtime of a sanitizer makes system calls of its own.
add_executable(supervisor_guest)
assize_unit(supervisor_guest guest HOT native/supervisor/guest.cpp)
target_include_directories(supervisor_guest PRIVATE "${PROJECT_SOURCE_DIR}")
target_compile_options(supervisor_guest PRIVATE -pthread -fno-sanitize=all)
target_link_options(supervisor_guest PRIVATE -pthread -fno-sanitize=all)

assize_test(native_test LABEL native DEPENDS assize::native)
add_dependencies(native_test supervisor_guest)
assize_unit(native_test native native)

assize_test(sim_test LABEL kernel DEPENDS assize_small_world
            SLOW "KillStorm.killed_processes_*"
                 "Survival.of_everything_*"
                 "Survival.of_pages_*"
                 "Survival.of_torn_*"
                 "Worlds.the_same_seed_*")
assize_unit(sim_test disk disk)
assize_unit(sim_test kernel .)

assize_script_test(events_table SCRIPT events_table_test.py LABEL house)
