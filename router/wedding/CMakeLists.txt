pkg_check_modules(WEDDING REQUIRED IMPORTED_TARGET libmicrohttpd jansson)

file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
add_executable(maitre-wedding ${sources})
set_target_properties(maitre-wedding PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
target_link_libraries(maitre-wedding PRIVATE maitre program formats generated runtime PkgConfig::WEDDING Threads::Threads)

# The script finds the program, and `maitre`, in the folder above its own (client/chaos/install.cmake).
include(GNUInstallDirs)
set(testing lib/maitred/testing)
file(RELATIVE_PATH to_lib ${CMAKE_INSTALL_PREFIX}/${testing} ${CMAKE_INSTALL_FULL_LIBDIR})
set_target_properties(maitre-wedding PROPERTIES INSTALL_RPATH "$ORIGIN/${to_lib}")
install(TARGETS maitre-wedding RUNTIME DESTINATION ${testing} COMPONENT testing)
install(PROGRAMS ${PROJECT_SOURCE_DIR}/scripts/wedding DESTINATION ${testing}/scripts COMPONENT testing)
install(FILES ${PROJECT_SOURCE_DIR}/scripts/lib/common.sh DESTINATION ${testing}/scripts/lib COMPONENT testing)
