pkg_check_modules(LIBCBOR REQUIRED IMPORTED_TARGET GLOBAL libcbor>=0.8)
maitred_room(runtime DEPS PkgConfig::LIBCBOR)
if(MAITRED_FUZZ) # nothing in it depends on what the bytes mean, and counting its edges would be most of the work
  set_source_files_properties(checksum.c PROPERTIES COMPILE_OPTIONS "-fno-sanitize=fuzzer-no-link")
endif()
