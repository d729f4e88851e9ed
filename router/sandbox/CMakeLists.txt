file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
list(FILTER sources EXCLUDE REGEX "/main\\.c$")
add_library(sandbox STATIC ${sources}) # for its tests, too
target_link_libraries(sandbox PUBLIC maitre safeguard generated runtime Threads::Threads)
add_executable(maitre-sandbox main.c)
target_link_libraries(maitre-sandbox PRIVATE sandbox program)

add_library(maitre-sandbox-clock MODULE clock/clock_shift.c clock/preload.c)
target_link_libraries(maitre-sandbox-clock PRIVATE ${CMAKE_DL_LIBS})
# A sanitizer's runtime belongs to the program, not to what is loaded in front of it.
target_compile_options(maitre-sandbox-clock PRIVATE -fno-sanitize=all)
target_link_options(maitre-sandbox-clock PRIVATE -fno-sanitize=all)
add_dependencies(maitre-sandbox maitre-sandbox-clock)

include(GNUInstallDirs)
file(RELATIVE_PATH to_lib ${CMAKE_INSTALL_FULL_BINDIR} ${CMAKE_INSTALL_FULL_LIBDIR})
set_target_properties(maitre-sandbox PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR} INSTALL_RPATH "$ORIGIN/${to_lib}")
set_target_properties(maitre-sandbox-clock PROPERTIES PREFIX "" LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
install(TARGETS maitre-sandbox RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT testing)
install(TARGETS maitre-sandbox-clock LIBRARY DESTINATION lib/maitred COMPONENT testing)
