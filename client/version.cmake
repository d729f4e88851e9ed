# The version of every program, library and package is the one in maitre.h. Sets maitre_version, for example to 1.2.3.
set(maitre_header ${CMAKE_CURRENT_LIST_DIR}/include/maitre.h)
file(STRINGS ${maitre_header} maitre_version REGEX "^#define MAITRE_VERSION_[A-Z]+ [0-9]+$")
string(REGEX REPLACE "[^0-9;]" "" maitre_version "${maitre_version}")
string(REPLACE ";" "." maitre_version "${maitre_version}")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${maitre_header})
