pkg_check_modules(WEDDING REQUIRED IMPORTED_TARGET libmicrohttpd jansson)

file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
add_executable(maitre-wedding ${sources})
set_target_properties(maitre-wedding PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
target_link_libraries(maitre-wedding PRIVATE maitre program generated runtime PkgConfig::WEDDING Threads::Threads)
