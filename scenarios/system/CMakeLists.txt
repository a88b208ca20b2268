# Real files and other programs.
assize_sources(
  scenarios
  HEADERS
  input_file.h
  output_file.h
  owned_descriptor.h
  subprocess.h
  SOURCES
  input_file.cpp
  output_file.cpp
  subprocess.cpp)
