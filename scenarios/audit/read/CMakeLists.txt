# Reads the files of a user, and writes changes in their syntax.
