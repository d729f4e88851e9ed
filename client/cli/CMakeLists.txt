pkg_check_modules(LIBSODIUM REQUIRED IMPORTED_TARGET GLOBAL libsodium) # the client file's signature, digests of backups
pkg_check_modules(NCURSES REQUIRED ncursesw) # not its compiler flags, which redefine feature macros

# One library for each folder, from the bottom to the top. README.md describes them.
maitred_folder(cli base maitre formats safeguard generated runtime PkgConfig::JANSSON)
maitred_folder(cli output cli_base client_formats)
maitred_folder(cli arguments cli_output)
maitred_folder(cli tables cli_arguments import_sheet)
maitred_folder(cli connection cli_output PkgConfig::LIBSODIUM PkgConfig::LIBZMQ)
maitred_folder(cli names cli_connection)
maitred_folder(cli requests cli_names cli_arguments)
maitred_folder(cli catalog cli_requests)
maitred_folder(cli imports cli_connection cli_arguments import_plan)
maitred_folder(cli bookings cli_requests)
maitred_folder(cli units cli_requests)
maitred_folder(cli schedules cli_requests)
maitred_folder(cli business cli_requests)
maitred_folder(cli calendars cli_requests)
maitred_folder(cli tasks cli_names)
maitred_folder(cli payments cli_requests)
maitred_folder(cli accounting cli_names client_documents)
maitred_folder(cli accounts cli_requests)
maitred_folder(cli messages cli_requests)
maitred_folder(cli cluster cli_names cli_arguments PkgConfig::IMPORT)
maitred_folder(cli top cli_connection cli_arguments client_overview ${NCURSES_LINK_LIBRARIES})
maitred_folder(cli backup cli_cluster backup_files Threads::Threads)
maitred_folder(cli sandbox cli_names cli_arguments)
maitred_folder(cli demo cli_cluster Threads::Threads)
maitred_folder(cli bench cli_connection cli_arguments Threads::Threads)
maitred_folder(cli chaos cli_output)
maitred_folder(cli replay cli_connection cli_tables)

file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/commands/*.c)
add_executable(maitre-cli ${sources})
set_target_properties(maitre-cli PROPERTIES OUTPUT_NAME maitre RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
target_link_libraries(maitre-cli PRIVATE
  cli_catalog cli_imports cli_bookings cli_units cli_calendars cli_payments cli_accounting cli_accounts cli_messages
  cli_business cli_schedules cli_tasks cli_top cli_backup cli_sandbox cli_demo cli_bench cli_chaos cli_replay)

include(GNUInstallDirs)
file(RELATIVE_PATH to_lib ${CMAKE_INSTALL_FULL_BINDIR} ${CMAKE_INSTALL_FULL_LIBDIR})
set_target_properties(maitre-cli PROPERTIES INSTALL_RPATH "$ORIGIN/${to_lib}")
install(TARGETS maitre-cli RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT tools)

# The manual page and the completions are what the program says about itself.
foreach(page "manual;maitre.1;${CMAKE_INSTALL_MANDIR}/man1" "completion bash;maitre;${CMAKE_INSTALL_DATADIR}/bash-completion/completions"
    "completion zsh;_maitre;${CMAKE_INSTALL_DATADIR}/zsh/site-functions")
  list(GET page 0 words)
  list(GET page 1 name)
  list(GET page 2 folder)
  set(file ${CMAKE_CURRENT_BINARY_DIR}/${name}.page)
  string(REPLACE " " ";" words "${words}")
  install(CODE "execute_process(COMMAND \"$<TARGET_FILE:maitre-cli>\" ${words} OUTPUT_FILE \"${file}\" COMMAND_ERROR_IS_FATAL ANY)"
    COMPONENT tools)
  install(FILES ${file} DESTINATION ${folder} RENAME ${name} COMPONENT tools)
endforeach()
