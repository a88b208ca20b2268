assize_sources(scenarios HEADERS sweep.h sweep_report.h SOURCES sweep.cpp sweep_report.cpp)
