pkg_check_modules(LIBSODIUM REQUIRED IMPORTED_TARGET GLOBAL libsodium)
maitred_room(backup_files DEPS formats generated runtime PkgConfig::LIBSODIUM)
