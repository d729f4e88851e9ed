set_source_files_properties(node_config.c PROPERTIES COMPILE_DEFINITIONS MAITRED_VERSION="${PROJECT_VERSION}")
maitred_room(core DEPS shard store transport identity route failpoint safeguard generated runtime Threads::Threads)
