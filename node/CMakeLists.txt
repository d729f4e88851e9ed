# From the bottom to the top: each room links those above it in this list.
foreach(room failpoint raft gossip health placement keyring services legacy machine shard identity store backup transport core calls members upkeep engine daemon)
  add_subdirectory(${room})
endforeach()
