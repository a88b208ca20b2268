# Builds that count what the program executes: the preset `package`
# (docs/internals/building.md#packages), and the preset `coverage` (tests/coverage).

# The preset `package` optimises these libraries with a profile and at link time. The commands and
# the gateway of `serve` are compiled as in the preset `gcc`, because no hunt executes them.
set(ASSIZE_PROFILED_TARGETS "")
if(ASSIZE_PROFILE)
  set(ASSIZE_PROFILED_TARGETS assize_sim assize_native assize_model assize_checkers assize_reports
                              assize_scenarios)
endif()

# assize_write_counters(PROGRAM)
#
# Makes the workers of a hunt write their counters, although they do not end by exit().
function(assize_write_counters program)
  target_sources(${program} PRIVATE "${PROJECT_SOURCE_DIR}/cmake/write_counters.cpp")
  target_link_options(${program} PRIVATE LINKER:--wrap=_exit,--wrap=kill)
endfunction()

# assize_apply_profile(PROGRAM)
#
# With ASSIZE_PROFILE=generate, the program writes a profile beside its object files. With
# ASSIZE_PROFILE=use, the compiler reads that profile. cmake/package/optimise.py does both steps.
function(assize_apply_profile program)
  if(ASSIZE_PROFILE STREQUAL "generate")
    set(options -fprofile-generate)
    assize_write_counters(${program})
  elseif(ASSIZE_PROFILE STREQUAL "use")
    # Without partial training, the functions that the training missed would be optimised for size.
    # The counters need a correction, because a process can end while its fibers are suspended.
    set(options -fprofile-use -fprofile-partial-training -fprofile-correction)
  else()
    message(FATAL_ERROR "ASSIZE_PROFILE is '${ASSIZE_PROFILE}', but must be generate or use")
  endif()
  # The warnings of g++ depend on what it inlines, so a new profile must not stop the build.
  list(APPEND options -flto -w)
  foreach(target IN LISTS ASSIZE_PROFILED_TARGETS)
    target_compile_options(${target} PRIVATE ${options})
  endforeach()
  file(STRINGS "${PROJECT_BINARY_DIR}/jobs.txt" jobs)
  target_link_options(${program} PRIVATE ${options} -flto=${jobs} -ffp-contract=off)
endfunction()
