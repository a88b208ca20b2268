assize_test(
  model_config_test
  LABEL model
  SOURCES
  described_keys_test.cpp
  dynamic_settings_test.cpp
  key_text_test.cpp
  parse_test.cpp
  release_test.cpp
  unsupported_test.cpp
  DEPENDS
  assize::model)
