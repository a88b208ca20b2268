# Reads the files of a user, and writes changes in their syntax.
assize_sources(scenarios
  HEADERS places.h read_files.h reader.h yaml.h)
