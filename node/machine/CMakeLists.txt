pkg_check_modules(LZ4 REQUIRED IMPORTED_TARGET GLOBAL liblz4>=1.9)
maitred_room(machine DEPS services legacy generated runtime PkgConfig::LZ4)
