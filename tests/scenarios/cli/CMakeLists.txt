assize_script_test(caveats SCRIPT caveats_test.py LABEL cli ARGUMENTS $<TARGET_FILE:assize>
                   SLOW "*.test_a_bug_of_kafka_is_shrunk_*"
                        "Catalogue.test_each_caveat_is_the_only_*"
                        "Catalogue.test_each_open_plan_*"
                        "Hunts.test_a_denied_*")
assize_script_test(cli SCRIPT cli_test.py LABEL cli ARGUMENTS $<TARGET_FILE:assize>
                   SLOW "List.test_faults_can_be_written_*")
assize_script_test(confirm SCRIPT confirm_test.py LABEL cli ARGUMENTS $<TARGET_FILE:assize>
                   SLOW "*.test_a_broker_*"
                        "*.test_a_control_run_*"
                        "*.test_a_note_*"
                        "*.test_an_attempt_*"
                        "Fidelity.*")
assize_script_test(delays SCRIPT delays_test.py LABEL cli ARGUMENTS $<TARGET_FILE:assize>)
assize_script_test(documentation SCRIPT documentation_test.py LABEL cli ARGUMENTS
                   $<TARGET_FILE:assize>
                   SLOW "Gallery.test_shows_real_runs"
                        "Site.*")
if(ASSIZE_WITH_MPI AND MPI_CXX_FOUND AND MPIEXEC_EXECUTABLE)
  set(mpirun "--mpirun=${MPIEXEC_EXECUTABLE}")
endif()
assize_script_test(extreme_values SCRIPT extreme_values_test.py LABEL cli_slow ARGUMENTS
                   $<TARGET_FILE:assize>)
assize_script_test(hunt_command SCRIPT hunt_test.py LABEL cli ARGUMENTS $<TARGET_FILE:assize>
                   ${mpirun}
                   SLOW "*.test_a_hunt_reaches_the_same_probes_*"
                        "*.test_an_mpi_hunt_runs_the_seeds_of_a_lost_*")
assize_script_test(hunt_verdict SCRIPT hunt_verdict_test.py LABEL cli ARGUMENTS
                   $<TARGET_FILE:assize>
                   SLOW "Tutorial.*")
assize_script_test(systematic_hunt SCRIPT systematic_test.py LABEL cli
                   ARGUMENTS $<TARGET_FILE:assize> $<TARGET_FILE:scenario_in_gtest> ${mpirun}
                   SLOW "*.test_depth_two_*"
                        "*.test_the_assertion_*"
                        "WithDefaultTimeouts.*")
assize_script_test(invented_errors SCRIPT invented_errors_test.py LABEL cli ARGUMENTS
                   $<TARGET_FILE:assize>
                   SLOW "*.test_each_error_hits_*")
assize_script_test(log_in SCRIPT log_in_test.py LABEL cli ARGUMENTS $<TARGET_FILE:assize>)
assize_script_test(limits SCRIPT limits_test.py LABEL cli ARGUMENTS $<TARGET_FILE:assize>
                   SLOW "*.test_years_of_traffic_*")
assize_script_test(output SCRIPT output_test.py LABEL cli ARGUMENTS $<TARGET_FILE:assize>
                   SLOW "FullDisk.test_each_other_*")
assize_script_test(readme_run SCRIPT readme_run_test.py LABEL cli ARGUMENTS $<TARGET_FILE:assize>
                   SLOW "*.test_the_guides_*"
                        "*.test_the_readme_shows_real_*")
assize_script_test(run_command SCRIPT run_command_test.py LABEL cli ARGUMENTS $<TARGET_FILE:assize>)
assize_script_test(run_on SCRIPT run_on_test.py LABEL cli ARGUMENTS $<TARGET_FILE:assize>)
if(TARGET assize-run)
  assize_script_test(run_program SCRIPT run_program_test.py LABEL cli ARGUMENTS
                     $<TARGET_FILE:assize> $<TARGET_FILE:assize-run>)
endif()
assize_script_test(scenario_names SCRIPT scenario_names_test.py LABEL cli ARGUMENTS
                   $<TARGET_FILE:assize>)
assize_script_test(shrink_command SCRIPT shrink_command_test.py LABEL cli ARGUMENTS
                   $<TARGET_FILE:assize>)
assize_script_test(saved_runs SCRIPT saved_run_test.py LABEL cli ARGUMENTS $<TARGET_FILE:assize>
                   $<TARGET_FILE:write_sample_report>)
assize_script_test(about SCRIPT about_test.py LABEL cli ARGUMENTS $<TARGET_FILE:assize>)
assize_script_test(sweep SCRIPT sweep_test.py LABEL cli ARGUMENTS $<TARGET_FILE:assize>)
assize_script_test(timeline SCRIPT timeline_test.py LABEL cli ARGUMENTS $<TARGET_FILE:assize>
                   $<TARGET_FILE:write_sample_report>)
assize_script_test(explain SCRIPT explain_test.py LABEL cli ARGUMENTS $<TARGET_FILE:assize>
                   SLOW "LongRun.*")
assize_script_test(untrusted_input SCRIPT untrusted_input_test.py LABEL cli ARGUMENTS
                   $<TARGET_FILE:assize>)
assize_script_test(own_files SCRIPT own_files_test.py LABEL cli ARGUMENTS $<TARGET_FILE:assize>)
assize_script_test(saved_text SCRIPT saved_text_test.py LABEL cli ARGUMENTS $<TARGET_FILE:assize>)
