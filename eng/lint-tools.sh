# shellcheck shell=bash
# Sourced by eng/lint.sh and its checks: where their tools are, and what happens without one.
. eng/test-path.sh
npm_tools="${XDG_CACHE_HOME:-$HOME/.cache}/kafkaquiz/scripts"

# A check whose tool is missing is passed over on a developer's machine, but fails in CI.
not_checked() { # what, why
  echo "$1 are not checked: $2."
  [ "${CI:-}" != true ]
}

# Installs the tools of eng/scripts/package-lock.json outside the checkout, and again when that file changes.
# If that fails, npm_problem says why.
# shellcheck disable=SC2034 # the callers read npm_problem
install_npm_tools() {
  local log="$npm_tools/install.log"
  command -v npm >/dev/null 2>&1 || { npm_problem="npm is not installed"; return 1; }
  mkdir -p "$npm_tools"
  if ! cmp -s eng/scripts/package-lock.json "$npm_tools/package-lock.json" || [ ! -d "$npm_tools/node_modules/typescript" ]; then
    echo "Installing ESLint, TypeScript, Stylelint and Pyright"
    cp eng/scripts/package.json eng/scripts/package-lock.json "$npm_tools/"
    if ! npm ci --prefix "$npm_tools" --no-audit --no-fund --fetch-timeout=60000 >"$log" 2>&1; then
      rm -f "$npm_tools/package-lock.json"
      npm_problem="the tools could not be installed, see $log"
      return 1
    fi
  fi
  # The configurations must lie beside the packages that they import.
  cp eng/scripts/*.config.mjs "$npm_tools/"
}

run_eslint() { "$npm_tools/node_modules/.bin/eslint" --config "$npm_tools/eslint.config.mjs" "$@"; }
