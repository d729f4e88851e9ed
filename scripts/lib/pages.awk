# Reads all pages (*.md, paths from the root) and complains of links and anchors that lead nowhere, and of source files that are
# named and are not there.
# Anchors are made of headings as GitHub makes them. `-v files=FILE` lists the files of the tree, one a line.
# `-v links_only=1` skips the source files that are only named.
function anchor(text) {
  gsub(/`|\*|\]\([^)]*\)|\[/, "", text)
  text = tolower(text)
  gsub(/[^a-z0-9 _-]/, "", text)
  gsub(/ /, "-", text)
  return text
}
# "node/../schemas/README.md" -> "schemas/README.md"
function plain(path,    parts, kept, n, i, count, out) {
  n = split(path, parts, "/")
  count = 0
  for (i = 1; i <= n; i++) {
    if (parts[i] == "" || parts[i] == ".") continue
    if (parts[i] == ".." && count > 0) count--
    else kept[++count] = parts[i]
  }
  out = kept[1]
  for (i = 2; i <= count; i++) out = out "/" kept[i]
  return count == 0 ? "." : out
}
BEGIN {
  while ((getline name < files) > 0) {
    exists[name] = 1
    path = name
    while (sub(/\/[^\/]*$/, "", path)) exists[path] = 1
    do ends[name] = 1; while (sub(/^[^\/]*\//, "", name))
  }
  exists["."] = 1
}
FNR == 1 { code = 0 }
/^ *```/ { code = !code; next }
code || /^    / { next }
/^#+ / {
  heading = anchor(substr($0, index($0, " ") + 1))
  anchors[FILENAME "#" heading (seen[FILENAME, heading]++ ? "-" seen[FILENAME, heading] - 1 : "")] = 1
}
{
  line = $0
  while (match(line, /`[^`]*`/)) {
    name = substr(line, RSTART + 1, RLENGTH - 2)
    line = substr(line, 1, RSTART - 1) substr(line, RSTART + RLENGTH)
    sub(/^(\.\.\/)+/, "", name)
    if (!links_only && name ~ /^[a-z0-9_\/]+\.(c|h|cddl|bats|bash|awk)$/ && !(name in ends)) print FILENAME ":" FNR ": there is no " name
  }
  while (match(line, /\]\([^)]*\)/)) {
    link = substr(line, RSTART + 2, RLENGTH - 3)
    line = substr(line, RSTART + RLENGTH)
    if (link ~ /^[a-z]+:/) continue
    links++
    from[links] = FILENAME; at[links] = FNR; to[links] = link
  }
}
END {
  for (i = 1; i <= links; i++) {
    path = to[i]; hash = ""
    if ((mark = index(path, "#")) > 0) { hash = substr(path, mark + 1); path = substr(path, 1, mark - 1) }
    folder = from[i]
    if (!sub(/\/[^\/]*$/, "", folder)) folder = "."
    target = path == "" ? from[i] : plain(folder "/" path)
    if (!(target in exists)) print from[i] ":" at[i] ": there is no " target
    else if (hash != "" && !((target "#" hash) in anchors)) print from[i] ":" at[i] ": " target " has no heading #" hash
  }
}
