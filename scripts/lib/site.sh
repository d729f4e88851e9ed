# Building and checking the web site. Sourced after common.sh; the functions run in the root of the repository.
# shellcheck shell=bash

# manual_build BUILD PACKAGES: builds BUILD/manual and BUILD/man3, unless none of their sources has changed.
manual_build() {
  local sources
  sources=$(find client/{manual,include} schemas node/{core,engine} router scripts/{monitoring,packaging} \
    "$1"/maitre* "$1"/schemas/generated -type f -not -name '*.8' -printf '%p %s %T@\n' 2>/dev/null | cksum)
  [ -d "$1/manual" ] && [ "$sources" = "$(cat "$2/manual-sources" 2>/dev/null)" ] && return
  rm -f "$2/manual-sources"
  "$2/node_modules/.bin/esbuild" router/gateway/site/tools/manual/build.ts --bundle --platform=node --format=esm \
    --packages=external --log-level=warning --outfile="$2/manual.mjs" &&
    node "$2/manual.mjs" "$1" "$2/node_modules" && echo "$sources" >"$2/manual-sources"
}

# site_bundle PACKAGES [--check]: builds PACKAGES/bundle. Without --check, only if one of its sources has changed.
site_bundle() {
  local source=$PWD/router/gateway/site sources
  sources=$(find -L "$source" client/manual -name node_modules -prune -o -type f -printf '%p %s %T@\n' | cksum)
  [ $# = 1 ] && [ -d "$1/bundle" ] && [ "$sources" = "$(cat "$1/bundle-sources" 2>/dev/null)" ] && return
  rm -rf "$1/bundle" "$1/bundle-sources"
  "$1/node_modules/.bin/esbuild" "$source/tools/build.ts" --bundle --platform=node --format=esm \
    --packages=external --log-level=warning --outfile="$1/build.mjs" &&
    node "$1/build.mjs" "$source" "$1/node_modules" "$1/bundle" "${@:2}" && echo "$sources" >"$1/bundle-sources"
}

# site_build BUILD [--check]: bundles the site into BUILD/site. Gateways that serve that folder may be running.
site_build() (
  local source=$PWD/router/gateway/site bin packages
  bin=$(realpath "$1") && packages=$bin/npm-site
  npm_install "$source" "$packages" && exec {lock}>"$packages/lock" && flock "$lock" || exit 1
  rm -rf "$bin/site.new"
  site_bundle "$packages" "${@:2}"
  local status=$?
  [ -f "$packages/bundle/index.html" ] && cp -r "$packages/bundle" "$bin/site.new" || exit 1
  manual_build "$bin" "$packages" || status=1
  cp -r "$bin/manual" "$bin/site.new/help" || exit 1
  diff -rq "$bin/site.new" "$bin/site" >/dev/null 2>&1 || { rm -rf "$bin/site" && mv "$bin/site.new" "$bin/site"; } || exit 1
  rm -rf "$bin/site.new"
  exit $status
)

# site_format BUILD --check|--write
site_format() {
  "$1/npm/node_modules/.bin/prettier" "$2" --log-level warn --cache --cache-location "$1/npm/prettier-cache" \
    'router/gateway/site/{src,tools}/**/*.{ts,tsx,css,json}'
}

# site_types BUILD: runs tsc in a folder that links the sources, the npm packages and the API's types together.
site_types() (
  local source=$PWD/router/gateway/site bin folder tools
  bin=$(realpath "$1") && tools=$bin/npm/node_modules && folder=$bin/site-types/$(cksum <<<"$source" | cut -d' ' -f1)
  [ -x "$bin/maitre-gateway" ] || die "the site's types come from $bin/maitre-gateway: build it first"
  npm_install "$source" "$bin/npm-site" && mkdir -p "$folder" && cd "$folder" || exit 1
  ln -sfn "$source/src" "$source/tools" "$bin/npm-site/node_modules" . && cp "$source"/{tsconfig,package}.json . &&
    "$bin/maitre-gateway" --openapi >openapi.new || exit 1
  if ! cmp -s openapi.new openapi.json; then
    "$tools/.bin/openapi-typescript" openapi.new --default-non-nullable false -o openapi.d.ts >/dev/null &&
      mv openapi.new openapi.json || exit 1
  fi
  "$tools/typescript-native/bin/tsc" -p . &&
    "$tools/typescript-native/bin/tsc" --ignoreConfig --noEmit --strict --skipLibCheck --preserveSymlinks --target esnext --module nodenext \
      --allowImportingTsExtensions --typeRoots "$tools/@types" --types node tools/*.ts tools/manual/*.ts
)
