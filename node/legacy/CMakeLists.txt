# Frozen code: no warnings and no link-time optimisation. It runs only during an upgrade, so it is optimised little.
file(GLOB_RECURSE sources ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
add_library(legacy STATIC ${sources})
target_compile_options(legacy PRIVATE -w -O1 -include ${CMAKE_CURRENT_SOURCE_DIR}/symbols.h)
set_target_properties(legacy PROPERTIES INTERPROCEDURAL_OPTIMIZATION OFF)
target_link_libraries(legacy PUBLIC runtime PkgConfig::UTF8PROC)
