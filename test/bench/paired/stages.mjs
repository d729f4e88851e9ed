// Which stage a sample belongs to. A stack is a list of frames, innermost first. Each is a source file with a function, or
// a library.

// The first of these rules that matches any frame decides, so a stage comes before those that call it.
const NODE = [
  ["ZeroMQ's thread", /^thread ZMQ/],
  ["RocksDB's flush and compaction", /^thread rocksdb/],
  ["Write-back", /^thread flusher|upkeep\/(flush|shed|warm)|table_write_back/],
  ["Log", /store\/log\//],
  ["Sockets", /libzmq|router\/front\/|node\/transport\//],
  ["Apply", /shard_apply.c apply_/],
  ["Places", /shard_places|calls\/(tells|asks)/],
  ["Services", /node\/services\/|shard_guard/],
  ["Rows and entry", /shard_propose/],
  ["Search and read barrier", /calls\/(fanout|read_barrier)/],
  ["Admission and reply", /engine\/door|node\/calls\//],
  ["Raft and shard turns", /node\/(raft|shard)\/|engine\/(turn_end|peer_frames|pulse)/],
  ["Loop and timers", /./],
];
const GATEWAY = [
  ["ZeroMQ's thread", /^thread ZMQ/],
  ["JSON", /gateway\/json\/|libjansson/],
  ["Decoding and encoding", /schemas\/runtime\/codec/],
  ["Routes and calls", /gateway\/(api|exchange)\/|client\/src\//],
  ["libmicrohttpd", /libmicrohttpd/],
  ["Loop", /./],
];

export function stageOf (program, stack) {
  const first = rules => rules.find (([, pattern]) => stack.some (frame => pattern.test (frame)))[0];
  return program === "maitred" ? `Node: ${first (NODE)}` : program === "maitre-gateway" ? `Gateway: ${first (GATEWAY)}` : "Clients";
}
