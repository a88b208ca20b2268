# Runs the faults, shrinks examples, and looks for the settings that prevent harm.
