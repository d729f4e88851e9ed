# maitred: one static library target per room, so that a forbidden arrow does not link.
cmake_minimum_required(VERSION 4.4)
include(client/version.cmake)
project(maitred VERSION ${maitre_version} LANGUAGES C)

if(NOT PROJECT_IS_TOP_LEVEL) # another project wants the library, and nothing else
  add_subdirectory(client)
  return()
endif()

if(NOT (CMAKE_C_COMPILER_ID STREQUAL "GNU" AND CMAKE_C_COMPILER_VERSION VERSION_GREATER_EQUAL 16
    OR CMAKE_C_COMPILER_ID STREQUAL "Clang" AND CMAKE_C_COMPILER_VERSION VERSION_GREATER_EQUAL 22))
  message(FATAL_ERROR "maitred needs GCC 16 or Clang 22, or newer, but ${CMAKE_C_COMPILER} is ${CMAKE_C_COMPILER_ID} "
    "${CMAKE_C_COMPILER_VERSION}. Set CC to a newer compiler, and delete ${PROJECT_BINARY_DIR}.")
endif()

set(CMAKE_C_STANDARD 23)
set(CMAKE_C_STANDARD_REQUIRED ON)
set(CMAKE_C_EXTENSIONS OFF)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(CMAKE_C_VISIBILITY_PRESET hidden)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE RelWithDebInfo CACHE STRING "build type" FORCE)
endif()

option(MAITRED_TESTS "build the tests" ON)
option(MAITRED_SMOKE_TESTS "in a Quick build without the tests: add the target smoke_tests, for scripts/test" OFF)
set(MAITRED_FUZZ OFF CACHE STRING "build the libFuzzer targets (clang only): ON with AddressSanitizer and UBSan, PLAIN quicker without")
option(MAITRED_COVERAGE "count lines and branches (gcc; see scripts/coverage)" OFF)
set(MAITRED_PROFILE "" CACHE STRING "profile-guided optimisation: generate or use (gcc; see scripts/optimise)")
option(MAITRED_VALGRIND "run the tests' programs under valgrind" OFF)
set(MAITRED_SANITIZE "" CACHE STRING "sanitizers, for example address,undefined or thread")
option(MAITRED_SHORT_TESTS "optimise only the services in which short tests spend their time" OFF)
option(MAITRED_MOLD "link the programs with mold, if it works" OFF)
# A newer compiler has new warnings, which must not stop somebody who builds a source archive.
set(git_checkout OFF)
if(EXISTS ${PROJECT_SOURCE_DIR}/.git)
  set(git_checkout ON)
endif()
option(MAITRED_WERROR "treat compiler warnings as errors (default: only in a git checkout)" ${git_checkout})

# The three warnings that are off fight the house style: designated initialisers leave fields zero on purpose.
add_compile_options(-Wall -Wextra $<$<BOOL:${MAITRED_WERROR}>:-Werror> -Wpedantic -Wshadow -Wstrict-prototypes -Wmissing-prototypes
  -Wvla -Wpointer-arith -Wwrite-strings -Wundef -Wno-missing-field-initializers -fno-strict-aliasing)
# Otherwise gcc's {0} clears only the first member of a union.
add_compile_options($<$<C_COMPILER_ID:GNU>:-fzero-init-padding-bits=unions>)
add_compile_definitions(_GNU_SOURCE)
# The build type of scripts/quickstart. At this level of optimisation, gcc only guesses at lengths and initial values.
if(CMAKE_BUILD_TYPE STREQUAL "Quick")
  add_compile_options(-Og -DNDEBUG -pipe -w $<$<C_COMPILER_ID:GNU>:-ftrack-macro-expansion=0>)
  add_compile_definitions(MAITRED_QUICK) # schemas/runtime/build.h
endif()
# Debian's hardening (dpkg-buildflags with hardening=+all). Sanitizers and valgrind check the same things themselves.
if(CMAKE_BUILD_TYPE MATCHES "^(Release|RelWithDebInfo|MinSizeRel)$" AND NOT (MAITRED_SANITIZE OR MAITRED_VALGRIND))
  add_compile_options(-fstack-protector-strong -Wformat -Werror=format-security)
  if(NOT CMAKE_C_FLAGS MATCHES "_FORTIFY_SOURCE") # a packager may have chosen a level
    add_compile_options(-U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2)
  endif()
  add_link_options(LINKER:-z,relro,-z,now $<$<STREQUAL:$<TARGET_PROPERTY:TYPE>,EXECUTABLE>:-pie>)
endif()
# For testing the tests: one guard at a time can be taken away at run time (schemas/runtime/planted.h).
option(MAITRED_PLANTED "compile planted bugs in, for the simulators' --plant" OFF)
if(MAITRED_PLANTED)
  if(CMAKE_BUILD_TYPE STREQUAL "Release" OR CMAKE_BUILD_TYPE STREQUAL "MinSizeRel")
    message(FATAL_ERROR "MAITRED_PLANTED is not for a ${CMAKE_BUILD_TYPE} build: it can leave the guards of the product out")
  endif()
  add_compile_definitions(MAITRED_PLANTED=1)
  install(CODE "message(FATAL_ERROR \"a build with planted bugs is not for installing\")" ALL_COMPONENTS)
endif()
if(MAITRED_SANITIZE)
  add_compile_options(-fsanitize=${MAITRED_SANITIZE} -fno-omit-frame-pointer)
  add_link_options(-fsanitize=${MAITRED_SANITIZE})
endif()

if(MAITRED_FUZZ)
  if(NOT CMAKE_C_COMPILER_ID MATCHES "Clang")
    message(FATAL_ERROR "MAITRED_FUZZ needs clang: configure with -DCMAKE_C_COMPILER=clang-22, or use scripts/fuzz")
  endif()
  if(MAITRED_FUZZ STREQUAL "PLAIN") # comparisons are not watched: the inputs that taught libFuzzer constants are in the corpora
    add_compile_options(-fsanitize=fuzzer-no-link -fno-sanitize-coverage=trace-cmp -g -O2)
    add_link_options(-fsanitize=fuzzer-no-link)
  else()
    add_compile_options(-fsanitize=fuzzer-no-link,address,undefined -fno-sanitize-recover=undefined
      -fno-omit-frame-pointer -g -O1)
    add_link_options(-fsanitize=fuzzer-no-link,address,undefined)
  endif()
endif()
if(MAITRED_COVERAGE)
  # gcc guesses about lengths at -O0 that it knows at -O2.
  add_compile_options(--coverage -O0 -fprofile-abs-path -Wno-format-truncation)
  add_link_options(--coverage)
endif()

if(MAITRED_PROFILE AND NOT (CMAKE_C_COMPILER_ID STREQUAL "GNU" AND MAITRED_PROFILE MATCHES "^(generate|use)$"))
  message(FATAL_ERROR "MAITRED_PROFILE needs gcc, and must be generate or use")
elseif(MAITRED_PROFILE STREQUAL "generate")
  add_compile_options(-fprofile-generate)
  add_link_options(-fprofile-generate)
  install(CODE "message(FATAL_ERROR \"a build with counters is not for installing\")" ALL_COMPONENTS)
elseif(MAITRED_PROFILE STREQUAL "use")
  # Code that the workloads did not reach, or that has changed since, is optimised as usual. Profiles differ from run to
  # run, and so would the optimiser's warnings.
  set(profile_flags -fprofile-use -fprofile-correction -fprofile-partial-training -Wno-coverage-mismatch -w)
  add_compile_options(${profile_flags})
  add_link_options(${profile_flags})
endif()

# The default linker takes three times as long. Debian 13's mold cannot read GCC 16's linker scripts.
macro(maitred_link_with_mold)
  include(CheckLinkerFlag)
  check_linker_flag(C -fuse-ld=mold MOLD_WORKS)
  add_link_options($<$<AND:$<BOOL:${MOLD_WORKS}>,$<STREQUAL:$<TARGET_PROPERTY:TYPE>,EXECUTABLE>>:-fuse-ld=mold>)
endmacro()
if(MAITRED_MOLD)
  maitred_link_with_mold()
endif()

find_package(PkgConfig REQUIRED)
# CMake orders a library's -isystem flags differently when it takes them from its cache, so configuring a second time
# would recompile every file that uses ZeroMQ. Ask pkg-config each time instead.
get_cmake_property(checked_modules CACHE_VARIABLES)
list(FILTER checked_modules INCLUDE REGEX "^__pkg_config_checked_")
foreach(module ${checked_modules})
  unset(${module} CACHE)
endforeach()
find_package(Threads REQUIRED)
# The oldest supported version of each library is Debian 12's. node/store checks RocksDB, and client/src the two of libmaitre.
pkg_check_modules(MINIMUM_VERSIONS REQUIRED libczmq>=4.2 libsodium>=1.0.18 libmicrohttpd>=0.9.75 jansson>=2.14 libcurl>=7.88
  gnutls>=3.7 libical>=3.0.16 libidn2>=2.3 zlib>=1.2.13 libutf8proc>=2.6 libzip>=1.7.3 expat>=2.5 libxml-2.0>=2.9)

# Many small functions in many rooms: one program at link time gives some percent of CPU back. Release builds alone, it takes time.
if(CMAKE_BUILD_TYPE STREQUAL "Release" AND NOT MAITRED_SANITIZE)
  include(CheckIPOSupported)
  check_ipo_supported(RESULT ipo_supported OUTPUT ipo_output LANGUAGES C)
  set(CMAKE_INTERPROCEDURAL_OPTIMIZATION ${ipo_supported})
  if(CMAKE_C_COMPILER_ID STREQUAL "GNU" AND MAITRED_TESTS) # test/unit/alloc changes the machine code in them
    set(CMAKE_C_COMPILE_OPTIONS_IPO -flto=auto -ffat-lto-objects)
  elseif(CMAKE_C_COMPILER_ID STREQUAL "GNU") # in less than half the time
    set(CMAKE_C_COMPILE_OPTIONS_IPO -flto=auto -fno-fat-lto-objects)
  endif()
endif()

include_directories(${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}) # the second has the generated code
include_directories(SYSTEM ${PROJECT_SOURCE_DIR}/client/include)

# maitred_room(NAME [DEPS room-or-library ...]): every *.c of the current folder becomes the static library NAME.
function(maitred_room name)
  cmake_parse_arguments(ROOM "" "" "DEPS" ${ARGN})
  file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
  if(NOT sources)
    return()
  endif()
  add_library(${name} STATIC ${sources})
  target_link_libraries(${name} PUBLIC ${ROOM_DEPS})
endfunction()

# maitred_folder(PROGRAM FOLDER LIBRARY...) makes the static library PROGRAM_FOLDER from the sources in FOLDER.
# test/CMakeLists.txt links each of these by itself, so a folder can call only the libraries that it names here.
function(maitred_folder program folder)
  file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*.c)
  add_library(${program}_${folder} STATIC ${sources})
  target_link_libraries(${program}_${folder} PUBLIC ${ARGN})
  set_property(GLOBAL APPEND PROPERTY MAITRED_FOLDERS ${program}_${folder})
endfunction()

enable_testing()
set(MAITRED_TEST_PATIENCE 1) # how many times as long as usual a test may take
if(MAITRED_SANITIZE)
  set(MAITRED_TEST_PATIENCE 5) # scripts/test runs most of them with the time that nobody else wants
endif()
if(MAITRED_VALGRIND)
  find_program(VALGRIND valgrind REQUIRED)
  set(MAITRED_TEST_PATIENCE 10)
  add_compile_definitions(MAITRED_VALGRIND=1) # test/support/thorough.h
  # What add_test puts before a program of this project; what that starts in turn is not followed.
  set(CMAKE_CROSSCOMPILING_EMULATOR ${VALGRIND} -q --error-exitcode=99 --leak-check=full --show-leak-kinds=definite
    --errors-for-leak-kinds=definite --suppressions=${PROJECT_SOURCE_DIR}/test/support/valgrind.supp)
endif()
foreach(room schemas router node client)
  add_subdirectory(${room})
endforeach()
if(MAITRED_SMOKE_TESTS AND CMAKE_BUILD_TYPE STREQUAL "Quick" AND NOT MAITRED_TESTS)
  block() # the programs are compiled exactly as without tests, so the quickstart and scripts/test share them
    set(MAITRED_TESTS ON)
    add_subdirectory(test EXCLUDE_FROM_ALL)
  endblock()
else()
  add_subdirectory(test)
endif()
add_custom_target(cluster_programs DEPENDS maitred maitre-cli maitre-gateway maitre-worker)
if(CMAKE_BUILD_TYPE STREQUAL "Quick")
  include(scripts/lib/quick.cmake)
endif()
include(scripts/packaging/install.cmake)
include(scripts/packaging/packages.cmake)
