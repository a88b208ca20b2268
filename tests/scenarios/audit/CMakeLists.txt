# Tests of assize audit.
