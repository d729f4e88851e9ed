file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
add_library(services STATIC ${sources})
if(MAITRED_SHORT_TESTS) # with sanitizers, optimising the others takes longer than it saves
  list(FILTER sources EXCLUDE REGEX "/services/(base|pricing|accounts/contact|inventory/(avail|stock|units))/")
  set_source_files_properties(${sources} PROPERTIES COMPILE_OPTIONS -O0)
endif()
pkg_check_modules(UTF8PROC REQUIRED IMPORTED_TARGET GLOBAL libutf8proc)
pkg_check_modules(CODES REQUIRED IMPORTED_TARGET GLOBAL liboath>=2.6 libsodium)
target_link_libraries(services PUBLIC placement keyring zone formats generated runtime PkgConfig::UTF8PROC PkgConfig::CODES)
