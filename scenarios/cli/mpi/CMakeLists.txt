# Only the program uses MPI, so that users of the libraries do not need it.
add_library(assize_mpi STATIC mpi_ranks.cpp)
if(ASSIZE_WITH_MPI AND MPI_CXX_FOUND)
  target_link_libraries(assize_mpi PRIVATE MPI::MPI_CXX)
  target_compile_definitions(assize_mpi PRIVATE ASSIZE_HAS_MPI)
endif()
assize_hold_to_house_rules(assize_mpi)
target_include_directories(assize_mpi PRIVATE "${PROJECT_SOURCE_DIR}")
