# Shared by the scripts: where things are, packages, builds, saying what happens. Sourced, never run.
# shellcheck shell=bash disable=SC2034

MAITRED_ROOT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)

LAST_RELEASE=a9cf95d6 # 0.6.0: the upgrade tests start from it
LAST_LINTED=7516c2e1  # a commit on which clang-tidy has passed: scripts/check --tidy-new reads what has changed since

CLANG_VERSION=22 # for the sanitizers, the fuzzers and clang-tidy; scripts/presets.json names it too

# GCC, CMake and Node.js are not among them: Debian's are too old.
BUILD_PACKAGES=(binutils libc6-dev ninja-build pkg-config libzmq3-dev libczmq-dev libcbor-dev librocksdb-dev libsodium-dev liboath-dev libzxcvbn-dev libmimalloc-dev
  libmicrohttpd-dev libcjose-dev libssl-dev libcurl4-gnutls-dev libgnutls28-dev libjansson-dev libical-dev libidn2-dev libcsv-dev libncurses-dev libzip-dev libexpat1-dev libxml2-dev libutf8proc-dev libsnappy-dev liblz4-dev libzstd-dev libbz2-dev zlib1g-dev libgflags-dev)
SMOKE_PACKAGES=(libcmocka-dev mold bats procps xz-utils curl)
CLANG_PACKAGES=("clang-$CLANG_VERSION" "libclang-rt-$CLANG_VERSION-dev")
TEST_PACKAGES=("${SMOKE_PACKAGES[@]}" "${CLANG_PACKAGES[@]}" "clang-tidy-$CLANG_VERSION" clang-format python3-cbor2 python3-zmq libcap2-bin
  tmux jq shellcheck pyflakes3 openssl valgrind wrk)
# What a chaos run calls; a campaign keeps copies.
CHAOS_PROGRAMS=(maitred maitre test/chaos/chaos_nemesis test/chaos/chaos_load test/chaos/chaos_feed test/chaos/chaos_check
  test/chaos/chaos_report)
# What may be there without being a package.
[ -n "${CHROMIUM:-}" ] || TEST_PACKAGES+=(chromium-headless-shell)
TEST_PACKAGES+=(python3-requests python3-pytest python3-dateutil)

say() { printf '%s\n' "$*" >&2; }
die() { printf 'error: %s\n' "$*" >&2; exit 1; }
now_ms() { printf '%s\n' $((${EPOCHREALTIME/[.,]/} / 1000)); }

has_apt() { command -v apt-get >/dev/null && command -v dpkg-query >/dev/null; }

# has_header FILE: the C compiler finds it, by itself or under the environment's CMAKE_PREFIX_PATH.
has_header() {
  local prefixes
  IFS=: read -ra prefixes <<<"${CMAKE_PREFIX_PATH:-}"
  prefixes=("${prefixes[@]/%//include}")
  printf '#if !__has_include(<%s>)\n#error\n#endif\n' "$1" | "${CC:-cc}" "${prefixes[@]/#/-I}" -E - >/dev/null 2>&1
}

# package_provided NAME: on a system without apt, what the project uses of this Debian package is there.
package_provided() {
  local -A package_header=([libc6-dev]=stdio.h [libzmq3-dev]=zmq.h [libczmq-dev]=czmq.h [libcbor-dev]=cbor.h [liboath-dev]=liboath/oath.h [libzxcvbn-dev]=zxcvbn.h [librocksdb-dev]=rocksdb/c.h
    [libical-dev]=libical/ical.h [libidn2-dev]=idn2.h [libsodium-dev]=sodium.h [libmimalloc-dev]=mimalloc.h [libmicrohttpd-dev]=microhttpd.h [libcjose-dev]=cjose/cjose.h [libssl-dev]=openssl/ssl.h [libcurl4-gnutls-dev]=curl/curl.h
    [libgnutls28-dev]=gnutls/gnutls.h [libjansson-dev]=jansson.h [liblz4-dev]=lz4.h [libcsv-dev]=csv.h [libncurses-dev]=curses.h [libzip-dev]=zip.h [libexpat1-dev]=expat.h [libxml2-dev]=libxml2/libxml/xmlexports.h [libutf8proc-dev]=utf8proc.h [zlib1g-dev]=zlib.h [libcmocka-dev]=cmocka.h)
  local -A package_program=([ninja-build]=ninja [binutils]=nm [libclang-rt-$CLANG_VERSION-dev]=clang-$CLANG_VERSION [libcap2-bin]=capsh [procps]=ps [xz-utils]=xz
    [iproute2]=ip [dpkg-dev]=dpkg-shlibdeps [systemd]=systemctl)
  case $1 in
    libsnappy-dev|libzstd-dev|libbz2-dev|libgflags-dev) ;; # only for linking Debian's static RocksDB
    python3-*) python3 -c "import ${1#python3-}" 2>/dev/null ;;
    chromium-headless-shell) command -v "$1" || command -v chromium ;;
    pyflakes3) command -v pyflakes3 || command -v pyflakes ;;
    *) if [ -n "${package_header[$1]:-}" ]; then has_header "${package_header[$1]}"; else command -v "${package_program[$1]:-$1}"; fi ;;
  esac >/dev/null
}

packages_missing() {
  local package
  for package in "$@"; do
    if has_apt; then
      dpkg-query -W -f='${db:Status-Abbrev}' "$package" 2>/dev/null | grep -q '^ii'
    else
      package_provided "$package"
    fi || printf '%s\n' "$package"
  done
}

# packages_need NAME...: installs what is missing by apt and says so; needs no root where nothing is missing.
# Without apt, it names what is missing and exits.
packages_need() {
  local missing
  mapfile -t missing < <(packages_missing "$@")
  [ ${#missing[@]} -eq 0 ] && return 0
  has_apt || die "this system has no apt; install its equivalents of these missing Debian packages: ${missing[*]}"
  say "installing by apt: ${missing[*]}"
  local sudo=()
  if [ "$(id -u)" != 0 ]; then
    command -v sudo >/dev/null || die "these Debian packages are missing; as root run: apt-get install ${missing[*]}"
    sudo=(sudo)
  fi
  local log
  log=$(mktemp)
  # Tests that run side by side take turns, because apt fails while another one runs. Any folder serves as the lock.
  if ! { flock 9 && "${sudo[@]}" apt-get update -q && "${sudo[@]}" env DEBIAN_FRONTEND=noninteractive \
      apt-get install -y -q --no-install-recommends "${missing[@]}" 9<&-; } 9</var/lib/apt >"$log" 2>&1; then
    tail -n 15 "$log" >&2
    rm -f "$log"
    die "apt could not install: ${missing[*]}; see the lines above, then run this again"
  fi
  rm -f "$log"
}

# need_version NAME PROGRAM VERSION: exits unless PROGRAM has at least that version.
need_version() {
  local found
  found=$("$2" --version 2>/dev/null | grep -m 1 -oE '[0-9]+(\.[0-9]+)+$')
  printf '%s\n' "$3" "$found" | sort -VC || die "install $1 $3 or newer (found: ${found:-none})"
}

need_cmake() { need_version CMake cmake 4.4; }
need_nodejs() { need_version Node.js node 26; }

# promtool_path BUILD: prints the path of Prometheus' promtool. Debian 12 has it only in the package prometheus, which starts
# a server when it is installed. So the package is not installed: promtool alone is unpacked into BUILD/promtool.
promtool_path() (
  command -v promtool && exit 0
  local folder=$1/promtool package=prometheus
  if [ ! -x "$folder/usr/bin/promtool" ]; then
    has_apt || die "this system has no apt; install promtool, which comes with Prometheus"
    if apt-cache show promtool 2>/dev/null | grep -q '^Package:'; then package=promtool; fi
    mkdir -p "$folder" && cd "$folder" || exit 1
    apt-get download -q "$package" >log 2>&1 || { tail -n 5 log >&2; die "apt could not download $package; run apt-get update"; }
    dpkg-deb --fsys-tarfile ./*.deb | tar -x ./usr/bin/promtool || die "the package $package has no promtool"
    rm ./*.deb
  fi
  printf '%s\n' "$folder/usr/bin/promtool"
)

# clang_format_path BUILD: prints the path of clang-format 14, because later versions format differently. Debian 13 lacks it,
# so there Debian 12's is unpacked into BUILD/clang-format, with the libraries that it needs.
clang_format_path() (
  command -v clang-format-14 && exit 0
  [[ $(clang-format --version) != *' version 14.'* ]] || { command -v clang-format; exit 0; }
  local folder
  folder=$(realpath -m "$1/clang-format")
  if [ ! -x "$folder/run" ]; then
    has_apt || die "this system has no apt; install clang-format 14"
    packages_need mmdebstrap
    say "unpacking Debian 12's clang-format in $folder"
    rm -rf "$folder"
    mmdebstrap --quiet --variant=extract --mode=chrootless --include=clang-format-14 bookworm "$folder" >&2 ||
      die "Debian 12's clang-format could not be downloaded; install clang-format-14 in another way"
    cat >"$folder/run" <<'END'
#!/bin/sh
root=${0%/*}
set -- "$root"/lib/*-linux-*/ld-linux*.so* "$@"
loader=$1 libraries=${1%/*}
shift
exec "$loader" --library-path "$libraries:$root/usr${libraries#"$root"}" "$root/usr/lib/llvm-14/bin/clang-format" "$@"
END
    chmod +x "$folder/run"
  fi
  printf '%s\n' "$folder/run"
)

# npm_install SOURCE FOLDER: installs the packages of SOURCE/package-lock.json in FOLDER, unless they are there already.
npm_install() (
  local wanted=("$1/package.json" "$1/package-lock.json")
  mkdir -p "$2" && exec {lock}>"$2/lock" && flock "$lock" || exit 1 # tests that run side by side share the folder
  cat "${wanted[@]}" | cmp -s - "$2/installed" && exit 0
  need_nodejs
  rm -f "$2/installed" && cp "${wanted[@]}" "$2" || exit 1
  say "installing npm packages in $2"
  (cd "$2" && npm ci --ignore-scripts --prefer-offline --no-audit --no-fund --fetch-retries=1 --loglevel=error) >"$2/log" 2>&1 ||
    { tail -n 10 "$2/log" >&2; die "npm could not install them; the lines above say why"; }
  cat "${wanted[@]}" >"$2/installed"
)

# npm_tools BUILD: the linters and the tools of the tests, in BUILD/npm.
npm_tools() { npm_install "$MAITRED_ROOT/test/npm" "$1/npm"; }

# build_tree FOLDER PRESET [CMake option ...]: configures by a preset of scripts/presets.json, and builds everything, or the
# targets in $BUILD_TARGET. An empty PRESET keeps the folder's configuration. Prints the end of the log when it fails.
build_tree() {
  local tree=$1 log=$1/build.log configuration=() targets
  [ -z "$2" ] || configuration=(--presets-file "$MAITRED_ROOT/scripts/presets.json" --preset "$2")
  shift 2
  read -ra targets <<<"${BUILD_TARGET:-all}"
  need_cmake
  mkdir -p "$tree"
  if ! { cmake -S "$MAITRED_ROOT" -B "$tree" "${configuration[@]}" "$@" && cmake --build "$tree" --target "${targets[@]}"; } >"$log" 2>&1; then
    tail -n 40 "$log" >&2
    die "the build in $tree failed; the whole log is $log"
  fi
}

# build_type FOLDER prints its CMake build type, or nothing.
build_type() { sed -n 's/^CMAKE_BUILD_TYPE:[A-Z]*=//p' "$1/CMakeCache.txt" 2>/dev/null; }

# need_number HELP OPTION VALUE LOW HIGH: a usage error that names option, bounds and value, unless it is a number within them.
need_number() {
  case $3 in
    ''|*[!0-9]*|0?*|???????????????????*) ;;
    *) if [ "$3" -ge "$4" ] && [ "$3" -le "$5" ]; then return 0; fi ;;
  esac
  say "error: $2 must be a number from $4 to $5, not '$3'; see $1 --help"
  exit 2
}

# need_build TESTS PROGRAM...: the build in $bin holds these. Where one is missing, the tree's own build/ is made, with tests when
# TESTS is ON; a folder that somebody named is not: it would be a typo that takes minutes, and leaves a folder behind.
need_build() {
  local tests=$1 program why=""
  shift
  case $bin in /*) ;; *) bin=$PWD/$bin ;; esac
  for program in "$@"; do [ -x "$bin/$program" ] || { why="$program is missing in it"; break; }; done
  [ -n "$why" ] || return 0
  if [ "$(realpath -m -- "$bin")" != "$(realpath -m -- "$MAITRED_ROOT/build")" ]; then
    [ -d "$bin" ] || why="there is no such folder"
    say "error: no build in $bin: $why; build it first with 'cmake -S $MAITRED_ROOT -B $bin -G Ninja -DMAITRED_TESTS=$tests &&" \
      "cmake --build $bin', or leave --bin and MAITRED_BIN out"
    exit 2
  fi
  if [ "$tests" = ON ]; then
    say "building everything with its tests in $bin (some minutes the first time)"
    packages_need "${BUILD_PACKAGES[@]}" "${TEST_PACKAGES[@]}"
    build_tree "$bin" debug
  else
    say "building maitred in $bin (a few minutes the first time)"
    packages_need "${BUILD_PACKAGES[@]}"
    build_tree "$bin" release
  fi
}

# port_base NODES: a base port whose whole block (PORT+1 .. PORT+300+NODES) is free on loopback. The block is this shell's as
# long as it lives: others that ask meanwhile, also those that have not bound theirs yet, get another one.
port_base() {
  local folder base start n offset try lock
  folder=/tmp/maitred-ports-$(id -u)
  [ -d "$folder" ] || mkdir -m 700 "$folder" 2>/dev/null || [ -d "$folder" ] || return 1
  exec {lock}>"$folder/lock" && flock "$lock" || return 1
  start=$RANDOM
  for try in $(seq 0 55); do
    # Every other block first, because a gateway listens on PORT+400. From 32768 on, ports are for outgoing connections.
    base=$((10000 + (start + try) % 28 * 800 + (try >= 28) * 400))
    port_block_taken "$folder/$base" && continue
    for n in $(seq "$1"); do
      for offset in 0 100 200 300; do
        if (exec 3<>"/dev/tcp/127.0.0.1/$((base + offset + n))") 2>/dev/null; then continue 3; fi
      done
    done
    printf '%s %s\n' $$ "$(process_start $$)" >"$folder/$base"
    exec {lock}>&-
    printf '%s\n' "$base"
    return 0
  done
  exec {lock}>&-
  return 1
}

# When a process started, in clock ticks since boot: with its id it names a process for ever.
process_start() { sed -E 's/^.*\) ([^ ]+ ){19}([0-9]+) .*/\2/' "/proc/$1/stat" 2>/dev/null; }

# is_gone PID: no such process, or nothing of it but a zombie that nobody has collected yet. While the first thread is one
# already, others may still be on their way out, and hold files, locks and ports.
is_gone() {
  local stat="" threads
  read -r stat 2>/dev/null <"/proc/${1:-none}/stat" || return 0
  [[ ${stat##*) } == Z* ]] || return 1
  threads=("/proc/$1/task"/*)
  [ ${#threads[@]} -le 1 ]
}

# data_bytes FILE: its size, of a write-ahead file without the zeros that are written ahead (1 where it has nothing else).
data_bytes() {
  case $1 in
    *.log) perl -0777 -ne 'print /^.*[^\0]/s ? $+[0] : 1' <"$1" ;;
    *) stat -c %s "$1" ;;
  esac
}

port_block_taken() {
  local pid started
  read -r pid started 2>/dev/null <"$1" && [ "$(process_start "$pid")" = "$started" ]
}
