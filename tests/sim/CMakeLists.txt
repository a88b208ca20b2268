assize_test_headers(assize::sim rapidcheck/gtest.h sim/disk/disk.h sim/network/network.h
                    sim/simulation.h)

assize_test_library(assize_small_world ../determinism/small_world.cpp)

assize_test(sim_test LABEL kernel DEPENDS assize_small_world
            SLOW "KillStorm.killed_processes_*"
                 "Survival.of_everything_*"
                 "Survival.of_pages_*"
                 "Survival.of_torn_*"
                 "Worlds.the_same_seed_*")
assize_unit(sim_test disk disk)
assize_unit(sim_test kernel .)

assize_script_test(events_table SCRIPT events_table_test.py LABEL house)
