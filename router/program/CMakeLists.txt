maitred_room (program)
target_compile_definitions(program PRIVATE MAITRED_VERSION="${PROJECT_VERSION}")
