pkg_check_modules(LIBSODIUM REQUIRED IMPORTED_TARGET GLOBAL libsodium)
maitred_room(identity DEPS failpoint formats generated runtime PkgConfig::LIBSODIUM)
