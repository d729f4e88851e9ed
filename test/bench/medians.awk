# Copies lines of flat JSON, one for each round of a benchmark, and adds a line with the median of each number.
{
  print
  fflush()
  rest = $0
  if (match(rest, /"workload": *"[^"]*"/))
    workload = substr(rest, RSTART, RLENGTH)
  while (match(rest, /"[a-z0-9_]+": *-?[0-9][0-9.]*/)) {
    split(substr(rest, RSTART, RLENGTH), pair, /: */)
    rest = substr(rest, RSTART + RLENGTH)
    name = pair[1]
    if (!(name in count))
      names[++names_count] = name
    for (i = ++count[name]; i > 1 && sorted[name, i - 1] + 0 > pair[2] + 0; i--)
      sorted[name, i] = sorted[name, i - 1]
    sorted[name, i] = pair[2]
  }
}

END {
  if (NR < 2)
    exit
  printf "{%s, \"median_of\": %d", workload, NR
  for (n = 1; n <= names_count; n++)
    printf ", %s: %s", names[n], sorted[names[n], int((count[names[n]] + 1) / 2)]
  print "}"
}
