# Frozen code: no warnings and no link-time optimisation. It runs only during an upgrade, so it is optimised little.
file(GLOB_RECURSE sources ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
add_library(legacy STATIC ${sources})
if(CMAKE_C_COMPILER_ID STREQUAL "GNU") # clang drops the renamings of symbols.h from a precompiled header
  file(GLOB schemas ${CMAKE_CURRENT_SOURCE_DIR}/schemas/*.h)
  target_precompile_headers(legacy PRIVATE symbols.h ${schemas})
else()
  target_compile_options(legacy PRIVATE -include ${CMAKE_CURRENT_SOURCE_DIR}/symbols.h)
endif()
target_compile_options(legacy PRIVATE -w $<IF:$<OR:$<CONFIG:Quick>,$<BOOL:${MAITRED_SHORT_TESTS}>>,-O0,-O1>)
set_target_properties(legacy PROPERTIES INTERPROCEDURAL_OPTIMIZATION OFF)
target_link_libraries(legacy PUBLIC runtime PkgConfig::UTF8PROC)
