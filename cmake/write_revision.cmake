# Called by assize_revision: writes OUTPUT, but only if the revision has changed. Without git or a
# git repository the revision is "unknown".
execute_process(
  COMMAND git describe --always --dirty --exclude=*
  WORKING_DIRECTORY "${SOURCE_DIR}"
  OUTPUT_VARIABLE revision OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET
  RESULT_VARIABLE failure)
if(failure)
  set(revision "unknown")
endif()

file(
  CONFIGURE
  OUTPUT "${OUTPUT}"
  CONTENT [[
#include <string_view>

namespace assize::scenarios {
std::string_view linked_revision = "@revision@";
}  // namespace assize::scenarios
]]
  @ONLY)
