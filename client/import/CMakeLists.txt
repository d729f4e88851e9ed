pkg_check_modules(IMPORT REQUIRED IMPORTED_TARGET GLOBAL libzip expat libutf8proc jansson)
find_library(CSV_LIBRARY csv REQUIRED)

# One library for each folder, from the bottom to the top. README.md describes them.
maitred_folder(import sheet client_formats PkgConfig::IMPORT ${CSV_LIBRARY})
maitred_folder(import cells client_formats PkgConfig::IMPORT)
maitred_folder(import plan import_sheet import_cells maitre)
