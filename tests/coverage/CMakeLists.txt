# The preset `coverage`: gcov counts the lines and branches of model/ in the program
# (docs/findings/measurements.md). All other folders get the flags of `gcc`, so ccache has their
# objects.
#
# With more optimisation than -Og, lines that are never executed share a counter with others, or
# vanish.
target_compile_options(assize_model PRIVATE -Og --coverage -fprofile-filter-files=model/
                                            -fprofile-exclude-files=generated/)
target_link_options(assize_model INTERFACE --coverage)

assize_write_counters(assize)

# The linker keeps the first copy of an inline function, which must be one with counters.
target_link_options(assize BEFORE PRIVATE $<TARGET_OBJECTS:assize_model>)
