pkg_check_modules(LIBSODIUM REQUIRED IMPORTED_TARGET GLOBAL libsodium)
maitred_room(backup DEPS store machine services placement identity backup_files formats generated runtime PkgConfig::LIBSODIUM)
