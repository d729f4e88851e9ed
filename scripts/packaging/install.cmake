# What is installed besides the programs and their units: the setup command, default settings, alert rules and manuals.
include(GNUInstallDirs)
set(packaging ${CMAKE_CURRENT_LIST_DIR})

install(DIRECTORY ${packaging}/setup DESTINATION lib/maitred USE_SOURCE_PERMISSIONS COMPONENT setup)
install(FILES client/cli/maitre-archive.service DESTINATION lib/systemd/system COMPONENT tools)
install(FILES ${packaging}/tools/default RENAME maitre-archive DESTINATION ${CMAKE_INSTALL_DATADIR}/maitre/default COMPONENT tools)
foreach(service gateway worker)
  install(FILES ${packaging}/${service}/default RENAME maitre-${service}
    DESTINATION ${CMAKE_INSTALL_DATADIR}/maitre/default COMPONENT ${service})
endforeach()

install(DIRECTORY scripts/monitoring DESTINATION ${CMAKE_INSTALL_DATADIR}/maitred COMPONENT node PATTERN *_test.yml EXCLUDE)

# The manuals keep the folders of the repository, so that their links work.
set(manuals ${CMAKE_INSTALL_DATADIR}/doc/maitred)
file(GLOB_RECURSE pages RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS
  client/*.md node/*.md router/*.md schemas/*.md scripts/*.md test/*.md)
list(FILTER pages EXCLUDE REGEX node_modules)
foreach(page README.md ${pages} scripts/packaging/Containerfile scripts/packaging/compose.yaml scripts/packaging/kubernetes.yaml)
  cmake_path(GET page PARENT_PATH folder)
  install(FILES ${page} DESTINATION ${manuals}/${folder} COMPONENT manuals)
endforeach()
install(CODE "include(\"${packaging}/linked_files.cmake\")
  install_linked_files(\"${PROJECT_SOURCE_DIR}\" \"${manuals}\" \"README.md;${pages}\")" COMPONENT manuals)
install(DIRECTORY client/examples DESTINATION ${manuals}/client COMPONENT manuals
  FILES_MATCHING PATTERN *.c PATTERN *.py PATTERN __pycache__ EXCLUDE PATTERN .pytest_cache EXCLUDE)
install(DIRECTORY scripts/monitoring DESTINATION ${manuals}/scripts COMPONENT manuals)

# scripts/site makes these two folders, and cpack runs it.
install(DIRECTORY ${PROJECT_BINARY_DIR}/manual/ DESTINATION ${manuals}/html COMPONENT manuals OPTIONAL)
install(DIRECTORY ${PROJECT_BINARY_DIR}/man3 DESTINATION ${CMAKE_INSTALL_MANDIR} COMPONENT development OPTIONAL)

function(install_manual_page component name program summary manual)
  set(page ${PROJECT_BINARY_DIR}/${name}.8)
  install(CODE "include(\"${packaging}/manual_page.cmake\")
    manual_page(\"${page}\" \"${summary}\" ${manual} \"${program}\" --help)" COMPONENT ${component})
  install(FILES ${page} DESTINATION ${CMAKE_INSTALL_MANDIR}/man8 COMPONENT ${component})
endfunction()
install_manual_page(node maitred $<TARGET_FILE:maitred> "a node of a booking and order cluster" client/manual/operators/operate.md)
install_manual_page(setup maitred-setup ${packaging}/setup/setup "set up a machine of a maitred cluster" client/manual/operators/install.md)
install_manual_page(gateway maitre-gateway $<TARGET_FILE:maitre-gateway> "the HTTP API and web site of a maitred cluster"
  client/manual/operators/gateway.md)
install_manual_page(testing maitre-sandbox $<TARGET_FILE:maitre-sandbox> "a temporary maitred cluster for a test"
  client/manual/testing/sandbox.md)
install_manual_page(worker maitre-worker $<TARGET_FILE:maitre-worker> "mail, webhooks and card payments for a maitred cluster"
  client/manual/operators/worker.md)
