assize_library(
  checkers
  DEPENDS
  PUBLIC
  assize::model
  assize::sim
  fmt::fmt
  tl::expected
  PRIVATE
  nlohmann_json::nlohmann_json
  simdjson::simdjson)

assize_precompile(assize_checkers checkers/caveats/catalogue.h checkers/caveats/matching/losses.h
                  checkers/caveats/matching/stalls.h checkers/core/witness.h model/events.h)

assize_unit(assize_checkers histories HOT NOT_FOR_RUN jepsen) # The profile has no long history.
assize_unit(assize_checkers outside NOT_FOR_RUN app files share)
assize_unit(assize_checkers checks .)
