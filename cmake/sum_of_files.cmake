# Writes the SHA-256 sum of the contents of FILES to OUTPUT, as a string literal.
set(sums "")
foreach(path IN LISTS FILES)
  file(SHA256 "${path}" sum)
  string(APPEND sums "${sum}")
endforeach()
string(SHA256 sum "${sums}")
file(WRITE "${OUTPUT}" "\"${sum}\"\n")
