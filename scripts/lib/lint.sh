# The linters for everything but C. Sourced after common.sh; the functions run in the root of the repository.
# shellcheck shell=bash
# shellcheck source=scripts/lib/site.sh
. "$MAITRED_ROOT/scripts/lib/site.sh"

# lint_files SUFFIXES [INTERPRETERS]: the files with one of these suffixes or interpreters (a|b), except the exempt ones.
lint_files() {
  find . \( -name .git -o -path './build*' -o -name node_modules \) -prune -o -type f -printf '%P\n' |
    grep -vxFf scripts/lib/lint-exempt.txt | sort |
    LC_ALL=C awk -v suffix="[.]($1)\$" -v interpreter="${2:-}" '
      $0 ~ suffix { print; next }
      interpreter != "" { if ((getline first <$0) > 0 && first ~ "^#!.*[ /](" interpreter ")( |$)") print; close($0) }'
}

lint_shell() {
  lint_files 'sh|bash|bats' 'sh|bash|bats' | xargs -r -d '\n' -P "$(nproc)" -n 8 shellcheck
}

# In a bats test, `[ a ] && [ b ]` does not fail when a is false.
lint_assertions() {
  # shellcheck disable=SC2016 # the program is awk's
  find test -name '*.bats' -print0 | xargs -r -0 awk '/^@test/ { test = 1 } /^}/ { test = 0 }
    test && /^ *\[.*\] && \[.*\]( +#.*)?$/ { print FILENAME ":" FNR ": put each assertion on a line of its own"; bad = 1 }
    END { exit bad }'
}

lint_python() {
  lint_files py 'python3?' | xargs -r -d '\n' "$(command -v pyflakes3 || echo pyflakes)"
}

# lint_javascript BUILD: JavaScript and TypeScript, tests included.
lint_javascript() {
  lint_files '[cm]?[jt]s|[jt]sx' | NODE_PATH=$(realpath "$1/npm/node_modules") \
    xargs -r -d '\n' "$1/npm/node_modules/.bin/eslint" --config scripts/lib/eslint.config.cjs --max-warnings 0
}

# lint_types BUILD: the site by its tsconfig.json. Any other TypeScript outside test/, and the worker's JavaScript with
# its JSDoc types, as programs for Node.js. TypeScript 7 is much faster; eslint and the generators still need the API of 5.
lint_types() {
  local tsc=$1/npm/node_modules/typescript-native/bin/tsc status=0
  site_types "$1" || status=1
  { lint_files '[cm]?ts|tsx' | sed -E '/^(test|router\/gateway\/site)\//d'; lint_files '[cm]?js' | sed '/^router\/worker\//!d'; } |
    xargs -r -d '\n' "$tsc" --noEmit --strict --skipLibCheck --target esnext --module nodenext --jsx preserve \
      --allowJs --checkJs --allowImportingTsExtensions --typeRoots "$1/npm/node_modules/@types" --types node || status=1
  return $status
}
