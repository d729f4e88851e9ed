pkg_check_modules(GATEWAY REQUIRED IMPORTED_TARGET libmicrohttpd jansson libical libsodium zlib gnutls)
pkg_check_modules(OIDC REQUIRED IMPORTED_TARGET cjose>=0.6.2 libcurl jansson libsodium)

# One library for each folder, from the bottom to the top.
maitred_folder(gateway budget fiber runtime PkgConfig::GATEWAY)
maitred_folder(gateway json gateway_budget maitre formats zone generated runtime PkgConfig::GATEWAY)
maitred_folder(gateway oidc formats PkgConfig::OIDC)
maitred_folder(gateway exchange gateway_json route metrics program)
maitred_folder(gateway api gateway_exchange gateway_oidc ics import_plan client_documents client_overview Threads::Threads)
maitred_folder(gateway docs gateway_exchange import_cells)
# /docs explains each reason code with the text of the manual.
maitred_folder(gateway server gateway_api gateway_docs)

add_executable(maitre-gateway main.c)
set_target_properties(maitre-gateway PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
if(NOT (MAITRED_SANITIZE OR MAITRED_FUZZ OR MAITRED_VALGRIND)) # a faster malloc; first, so that all libraries use it
  find_library(MIMALLOC_LIBRARY mimalloc REQUIRED)
  # With link-time optimisation, the linker does not see the calls of malloc yet, and would drop the library.
  target_link_libraries(maitre-gateway PRIVATE -Wl,--push-state,--no-as-needed ${MIMALLOC_LIBRARY} -Wl,--pop-state)
endif()
target_link_libraries(maitre-gateway PRIVATE gateway_server program process_id)

include(GNUInstallDirs)
file(RELATIVE_PATH to_lib ${CMAKE_INSTALL_FULL_BINDIR} ${CMAKE_INSTALL_FULL_LIBDIR})
set_target_properties(maitre-gateway PROPERTIES INSTALL_RPATH "$ORIGIN/${to_lib}")
install(TARGETS maitre-gateway RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT gateway)
install(FILES maitre-gateway.service DESTINATION lib/systemd/system COMPONENT gateway)
install(DIRECTORY ${CMAKE_BINARY_DIR}/site DESTINATION ${CMAKE_INSTALL_DATADIR}/maitre COMPONENT gateway OPTIONAL) # by scripts/site
