# Two libraries: `tree` is pure (the simulator and unit tests use it too), `store` owns RocksDB.
# Folders, from the bottom to the top: folder, log, state, table; what needs all of them lies here.
add_library(tree STATIC table/tree.c table/tree_check.c table/tree_node.c)
target_link_libraries(tree PUBLIC runtime)

# The system's RocksDB, or another one by -DCMAKE_PREFIX_PATH=PREFIX.
find_path(ROCKSDB_INCLUDE_DIR rocksdb/c.h REQUIRED)
file(STRINGS ${ROCKSDB_INCLUDE_DIR}/rocksdb/version.h rocksdb_version REGEX "^#define ROCKSDB_(MAJOR|MINOR|PATCH) ")
string(REGEX REPLACE "[^0-9;]" "" rocksdb_version "${rocksdb_version}")
string(REPLACE ";" "." rocksdb_version "${rocksdb_version}")
if(rocksdb_version VERSION_LESS 7.8)
  message(FATAL_ERROR "maitred needs RocksDB 7.8 or newer, but ${ROCKSDB_INCLUDE_DIR} has ${rocksdb_version}")
endif()
find_library(ROCKSDB_LIBRARY rocksdb REQUIRED)
cmake_path(GET ROCKSDB_LIBRARY PARENT_PATH rocksdb_folder)
message(STATUS "Found RocksDB ${rocksdb_version} in ${rocksdb_folder}")

# Linked statically RocksDB costs a fifth less CPU a booking (measured), and one library less at run time.
option(MAITRED_ROCKSDB_STATIC "link librocksdb statically" ON)
if(MAITRED_ROCKSDB_STATIC AND EXISTS ${rocksdb_folder}/librocksdb.a)
  set(rocksdb ${rocksdb_folder}/librocksdb.a snappy lz4 zstd bz2 z stdc++ m ${CMAKE_DL_LIBS})
else()
  set(rocksdb ${ROCKSDB_LIBRARY})
endif()

file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c ${CMAKE_CURRENT_SOURCE_DIR}/*/*.c)
list(FILTER sources EXCLUDE REGEX "/table/tree[a-z_]*[.]c$")
add_library(store STATIC ${sources})
target_link_libraries(store PUBLIC tree runtime PRIVATE failpoint ${rocksdb} Threads::Threads)
target_include_directories(store SYSTEM PUBLIC ${ROCKSDB_INCLUDE_DIR})
target_link_directories(store PUBLIC ${rocksdb_folder}) # the libraries that it was built with lie beside it
file(STRINGS ${ROCKSDB_INCLUDE_DIR}/rocksdb/c.h declared REGEX " rocksdb_delete_file\\(")
if(NOT declared) # log/log_trim.c
  target_compile_definitions(store PUBLIC MAITRED_LOG_TRIM_BY_COMPACTION)
endif()
if(MAITRED_FUZZ) # nothing in it depends on what the bytes mean, and counting its edges would be most of the work
  set_source_files_properties(log/crc32c.c PROPERTIES COMPILE_OPTIONS "-fno-sanitize=fuzzer-no-link")
endif()
