pkg_check_modules(MICROHTTPD REQUIRED IMPORTED_TARGET GLOBAL libmicrohttpd)
maitred_room(metrics DEPS PkgConfig::MICROHTTPD Threads::Threads)
