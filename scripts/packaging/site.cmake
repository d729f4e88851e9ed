# Run by cpack before it begins: the gateway's package has the web site. A bundle that exists may be outdated.
execute_process(COMMAND ${CMAKE_CURRENT_LIST_DIR}/../site --bin ${CPACK_PACKAGE_DIRECTORY}/.. COMMAND_ERROR_IS_FATAL ANY)
