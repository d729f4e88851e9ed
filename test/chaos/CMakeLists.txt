# Ill-meant load on nodes, past every check of the client library.
pkg_check_modules(HOSTILE_ZMQ REQUIRED IMPORTED_TARGET libzmq)
add_executable(hostile hostile.c)
target_link_libraries(hostile PRIVATE generated runtime PkgConfig::HOSTILE_ZMQ)
