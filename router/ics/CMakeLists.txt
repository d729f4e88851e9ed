pkg_check_modules(ICAL REQUIRED IMPORTED_TARGET GLOBAL libical)
maitred_room (ics DEPS PkgConfig::ICAL)
