# Used while installing. manual_page(OUTPUT SUMMARY MANUAL COMMAND...) makes a manual page of what COMMAND prints.
function(manual_page output summary manual)
  execute_process(COMMAND ${ARGN} OUTPUT_VARIABLE help COMMAND_ERROR_IS_FATAL ANY)
  string(REPLACE "\\" "\\e" help "${help}")
  string(REPLACE "-" "\\-" help "${help}")
  string(REPLACE "'" "\\(aq" help "${help}")
  cmake_path(GET output STEM name)
  string(TOUPPER ${name} title)
  file(WRITE ${output} ".TH ${title} 8\n.SH NAME\n${name} \\- ${summary}\n.SH DESCRIPTION\n.nf\n${help}.fi\n"
    ".SH SEE ALSO\n/usr/share/doc/maitred/${manual} in the package maitred\\-doc, and\n.BR maitre (1)\n")
endfunction()
