pkg_check_modules(WORKER REQUIRED IMPORTED_TARGET libcurl libical libidn2 jansson libsodium)

file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c ${CMAKE_CURRENT_SOURCE_DIR}/*/*.c)
list(FILTER sources EXCLUDE REGEX "/main\\.c$")
add_library(worker STATIC ${sources}) # for its tests, too
target_link_libraries(worker PUBLIC maitre client_documents ics metrics program formats zone generated runtime PkgConfig::WORKER m)
add_executable(maitre-worker main.c)
set_target_properties(maitre-worker PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
target_link_libraries(maitre-worker PRIVATE worker program)

include(GNUInstallDirs)
file(RELATIVE_PATH to_lib ${CMAKE_INSTALL_FULL_BINDIR} ${CMAKE_INSTALL_FULL_LIBDIR})
set_target_properties(maitre-worker PROPERTIES INSTALL_RPATH "$ORIGIN/${to_lib}")
install(TARGETS maitre-worker RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT worker)
install(FILES maitre-worker.service DESTINATION lib/systemd/system COMPONENT worker)
