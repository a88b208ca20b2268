# The small cluster that stands for a deployment, and the faults to try on it.
assize_sources(scenarios HEADERS changes.h fault_rows.h small_cluster.h)
