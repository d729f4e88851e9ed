pkg_check_modules(PROGRAM REQUIRED IMPORTED_TARGET GLOBAL jansson)
maitred_room (program DEPS safeguard Threads::Threads PkgConfig::PROGRAM)
target_compile_definitions(program PRIVATE MAITRED_VERSION="${PROJECT_VERSION}")
