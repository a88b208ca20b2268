# The small cluster that stands for a deployment, and the faults to try on it.
