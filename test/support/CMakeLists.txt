# For LD_PRELOAD under a node: a disk or memory that fails by rules.
foreach(shim preload_fsync preload_faults preload_alloc preload_count)
  maitred_preload(${shim} ${shim}.c)
endforeach()
