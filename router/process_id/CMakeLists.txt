# An object library, because it replaces a function of the C library for a whole program.
add_library(process_id OBJECT process_id.c)
