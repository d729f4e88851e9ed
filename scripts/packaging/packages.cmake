# cpack: Debian packages of an installed build, one a component.
set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME maitred)
set(CPACK_PACKAGE_CONTACT "maitred <root@localhost>")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_PACKAGE_DIRECTORY ${PROJECT_BINARY_DIR}/packages)
set(CPACK_COMPONENTS_ALL node gateway worker tools library development setup testing manuals)
set(CPACK_STRIP_FILES ON)
set(CPACK_PROJECT_CONFIG_FILE ${CMAKE_CURRENT_LIST_DIR}/site.cmake)

if(CMAKE_BUILD_TYPE STREQUAL "Quick") # packages are always fully optimised
  set(CPACK_INSTALL_COMMANDS "${CMAKE_COMMAND} -DCMAKE_BUILD_TYPE=Release '${PROJECT_BINARY_DIR}'"
    "${CMAKE_COMMAND} --build '${PROJECT_BINARY_DIR}'")
  set(CPACK_BUILD_CONFIG Release)
endif()

set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION net)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS_PRIVATE_DIRS ${PROJECT_BINARY_DIR}/client/src) # libmaitre itself
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
# package(COMPONENT NAME DESCRIPTION [DEPENDS]): what dpkg shows of it
function(package component name description)
  string(TOUPPER ${component} upper)
  set(CPACK_DEBIAN_${upper}_PACKAGE_NAME ${name} PARENT_SCOPE)
  set(CPACK_COMPONENT_${upper}_DESCRIPTION ${description} PARENT_SCOPE)
  set(CPACK_DEBIAN_${upper}_PACKAGE_DEPENDS "${ARGN}" PARENT_SCOPE)
endfunction()
# The packages for a later Debian than 12 have a higher version, such as 1.2.3+deb13, so that apt takes them as an upgrade.
set(CPACK_DEBIAN_PACKAGE_VERSION ${PROJECT_VERSION})
cmake_host_system_information(RESULT system QUERY DISTRIB_INFO)
if(system_ID STREQUAL "debian" AND system_VERSION_ID VERSION_GREATER 12)
  string(APPEND CPACK_DEBIAN_PACKAGE_VERSION +deb${system_VERSION_ID})
endif()
set(same "(= ${CPACK_DEBIAN_PACKAGE_VERSION})")
package(node maitred "a node of a booking and order cluster" adduser)
# libcurl only recommends ca-certificates, and without them no outside service is trusted.
package(gateway maitre-gateway "maitred over HTTP and JSON, with its web site"
  "libmaitre1 ${same}, ca-certificates, tzdata")
package(worker maitre-worker "webhooks, mail and postcodes for a maitred cluster"
  "libmaitre1 ${same}, ca-certificates, tzdata")
package(tools maitre "maitred's command line, and its service for backups" "libmaitre1 ${same}, adduser, tzdata")
package(library libmaitre1 "programs talk to a maitred cluster through it")
package(development libmaitre-dev "headers of libmaitre, for C programs" "libmaitre1 ${same}, libzmq3-dev, libcbor-dev")
package(setup maitred-setup "sets up a machine of a maitred cluster with one command"
  "maitred ${same}, maitre ${same}, maitre-gateway ${same}, maitre-worker ${same}, jq, openssl (>= 3.0), systemd (>= 252)")
package(testing maitred-testing "tests programs against a temporary maitred cluster under faults"
  "maitred ${same}, maitre ${same}, maitre-gateway ${same}, maitre-worker ${same}, libmaitre1 ${same}")
package(manuals maitred-doc "the manuals of maitred")
set(CPACK_DEBIAN_SETUP_PACKAGE_RECOMMENDS "maitred-doc, systemd-timesyncd | time-daemon")
set(CPACK_DEBIAN_TESTING_PACKAGE_RECOMMENDS "maitred-doc, libmaitre-dev")
foreach(component SETUP MANUALS)
  set(CPACK_DEBIAN_${component}_PACKAGE_ARCHITECTURE all)
  set(CPACK_DEBIAN_${component}_PACKAGE_SHLIBDEPS OFF)
endforeach()
foreach(component node gateway worker tools)
  string(TOUPPER ${component} upper)
  set(folder ${CMAKE_CURRENT_LIST_DIR}/${component})
  set(CPACK_DEBIAN_${upper}_PACKAGE_CONTROL_EXTRA ${folder}/postinst ${folder}/prerm)
endforeach()
# symbols.in names the release that added each function. Those behind <maitred.h> always need the release of the program's
# headers, because an older library does not know its newest calls and fields.
configure_file(${CMAKE_CURRENT_LIST_DIR}/library/symbols.in ${PROJECT_BINARY_DIR}/libmaitre1/symbols)
set(CPACK_DEBIAN_LIBRARY_PACKAGE_CONTROL_EXTRA ${PROJECT_BINARY_DIR}/libmaitre1/symbols ${CMAKE_CURRENT_LIST_DIR}/library/triggers)
include(CPack)
