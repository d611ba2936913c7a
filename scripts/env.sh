# Sourced by the other scripts: where things are, which versions the build needs, and how to talk to people.
# Every script must run on bash 3.2 with BSD tools, as on macOS; tests/scripts/ checks that.
# shellcheck shell=bash

set -euo pipefail

ROOT="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
TOOLS="$ROOT/.tools"
cd "$ROOT"

RUST_VERSION="$(sed -n 's/^channel = "\(.*\)"/\1/p' rust-toolchain.toml)"
WASM_TARGET=wasm32-unknown-unknown
TRUNK_VERSION=0.21.14
# The tool and the library must be of the very same version, so the lock file decides.
WASM_BINDGEN_VERSION="$(awk '$0 == "name = \"wasm-bindgen\"" { getline; gsub(/[^0-9.]/, ""); print; exit }' Cargo.lock)"
NODE_MAJOR_MIN=20
# `make serve` builds these first, and `make test` tests only these.
CORE_FAMILIES="raft paxos commit hashing"

TRUNK_DIR="$TOOLS/trunk-$TRUNK_VERSION"
WASM_BINDGEN_DIR="$TOOLS/wasm-bindgen-cli-$WASM_BINDGEN_VERSION"
BINDER_DIR="$TOOLS/binder-$WASM_BINDGEN_VERSION"
NODE_TOOLS_DIR="$TOOLS/node-tools-$(cksum < scripts/node-tools/package-lock.json | tr ' ' '-')"
CLIPPY="$ROOT/scripts/clippy-wrapper"

export PATH="$NODE_TOOLS_DIR/node_modules/.bin:$TRUNK_DIR/bin:$WASM_BINDGEN_DIR/bin:$BINDER_DIR/bin:$PATH"
export NODE_TOOLS_DIR

# Where the kernel gives huge pages only on request, rustc's allocator asks for them. That saves up to a fifth of its time.
case "$(cat /sys/kernel/mm/transparent_hugepage/enabled 2> /dev/null || true)" in
    *'[madvise]'*) export MALLOC_CONF="${MALLOC_CONF-thp:always,metadata_thp:always}" ;;
esac

say() { printf '%s\n' "$1"; }

# fail MESSAGE...: one line per argument, then the end.
fail() {
    printf '\n' >&2
    printf '%s\n' ${1+"$@"} >&2
    exit 1
}

have() { command -v "$1" > /dev/null 2>&1; }

# contains LIST WORD...: whether the space-separated list has any of the words.
contains() {
    local list=" $1 " word
    shift
    for word; do
        case "$list" in *" $word "*) return 0 ;; esac
    done
    return 1
}

# as_root COMMAND...: runs it as root, through sudo where that is possible without a surprise.
as_root() {
    if [ "$(id -u)" -eq 0 ]; then
        ${1+"$@"}
    elif have sudo && { sudo -n true 2> /dev/null || [ -t 0 ]; }; then
        sudo ${1+"$@"}
    else
        return 1
    fi
}

# Prints the name of every family crate, registered or not.
families() {
    local manifest
    for manifest in src/families/*/Cargo.toml; do basename "$(dirname "$manifest")"; done
}

# Prints the families that ship.
shipped_families() { node scripts/families.mjs | awk '!seen[$1]++ { print $1 }'; }

# Copies the workspace, and gives scripts/sweep in the copy a feature for each family and a test for each protocol. A fixed
# folder keeps the builds incremental: copy_for_sweep FOLDER FAMILY...
copy_for_sweep() {
    local tree="$1" family checker
    shift
    rm -rf "$tree"
    mkdir -p "$tree/docs" "$tree/scripts" "$tree/tests"
    cp -Rp Cargo.toml Cargo.lock rust-toolchain.toml benches src "$tree/"
    cp -Rp docs/examples "$tree/docs/"
    cp -Rp scripts/sweep scripts/workspace-hack "$tree/scripts/"
    cp -Rp tests/*.rs tests/browser tests/shared "$tree/tests/"
    for family; do
        say "$family = { package = \"lamplight-$family\", path = \"../../src/families/$family\", features = [\"check\"], optional = true }" \
            >> "$tree/scripts/sweep/Cargo.toml"
        # The checker's entry point names the protocol's type.
        for checker in "src/families/$family/bin"/checker-*.rs; do
            printf '#[cfg(feature = "%s")] #[test] fn %s() { sweep::<%s>(); }\n' "$family" "$(basename "$checker" .rs | tr - _)" \
                "$(sed -n 's/.*checker_module!(lamplight_\(.*\));/\1/p' "$checker")" >> "$tree/scripts/sweep/lib.rs"
        done
    done
}

# A regular expression for the protocol files that hold no algorithm: citations, option validation, playback milestones.
SUPPORT_FILES='(reason|citation|options|watched)[.]rs'

# Prints the family that has this protocol's engine, or nothing: family_of PROTOCOL
family_of() {
    local family
    for family in $(families); do
        [ ! -e "src/families/$family/bin/engine-$1.rs" ] || say "$family"
    done
}

# Fails unless each word of FAMILY is a family.
check_families() {
    local family
    for family in ${FAMILY:-}; do
        [ -e "src/families/$family/Cargo.toml" ] || fail "Unknown family \"$family\". The families: $(families | xargs)"
    done
}

# Fails unless FAMILY is empty or one family.
check_family() {
    case "${FAMILY:-}" in *' '*) fail "This command takes one family, not \"$FAMILY\"." ;; esac
    check_families
}

check_protoc() {
    # A development-only dependency brings a protoc for most systems, but not for this one.
    if [ "$(uname -sm)" = "Darwin arm64" ] && ! have protoc; then
        fail "The tests need protoc on this machine: brew install protobuf"
    fi
}

# Exports the settings that a Cargo profile cannot express: set_profile_flags PROFILE
set_profile_flags() {
    case "$1" in
        # wasm-bindgen discards DWARF, so writing it only costs time.
        dev) export CARGO_PROFILE_DEV_DEBUG=false ;;
        # Inlining and three cheap LLVM passes. Added to opt-level 0, they compile a family in half the time of opt-level z,
        # and it runs at least five times as fast as without them. Check the names of the passes when you upgrade Rust.
        # Inlining larger functions would add a tenth to the compile time, and no speed.
        light | preview)
            set_rust_flags '-Cpasses=cgscc(inline,function(sroa,early-cse,simplifycfg)),globaldce' \
                '-Cllvm-args=-inline-threshold=50 -inlinehint-threshold=150'
            ;;
        # Keeps the builder's home folder out of the shipped panic locations.
        web) set_rust_flags "--remap-path-prefix=${CARGO_HOME:-$HOME/.cargo}=/cargo" ;;
    esac
}

# Adds flags to the user's RUSTFLAGS. The encoded form allows spaces in them.
set_rust_flags() {
    # shellcheck disable=SC2086 # a list of words
    CARGO_ENCODED_RUSTFLAGS="$(printf '%s\037' ${RUSTFLAGS:-} ${1+"$@"})"
    export CARGO_ENCODED_RUSTFLAGS="${CARGO_ENCODED_RUSTFLAGS%?}"
}

# Prints the features of the page's crate: page_features PROFILE
page_features() { [ "$1" != preview ] || say lamplight-ui/browser-tests; }

# Cargo unifies features over the selected packages. Selecting all those of the site every time compiles the shared crates once,
# for any choice of families, for Trunk and for the tests: site_cargo COMMAND PROFILE [ARGUMENT...]
site_cargo() {
    local command="$1" profile="$2"
    shift 2
    set_profile_flags "$profile"
    # shellcheck disable=SC2046 # a list of words
    cargo "$command" --locked --profile "$profile" --target "$WASM_TARGET" $(printf ' -p lamplight-%s' ui lab history $(shipped_families)) \
        --no-default-features --features "engine checker $(page_features "$profile")" ${1+"$@"}
}

# Prints the folder in which Cargo leaves the WebAssembly: wasm_folder PROFILE
wasm_folder() { say "${CARGO_TARGET_DIR:-target}/$WASM_TARGET/${1/#dev/debug}"; }

# Installs a folder's locked npm packages, unless they are current: install_npm_packages FOLDER
install_npm_packages() {
    local stamp="$1/node_modules/.lamplight-lock" lock
    lock="$(cksum < "$1/package-lock.json")"
    [ "$lock" != "$(cat "$stamp" 2> /dev/null)" ] || return 0
    say "Installing the packages of $1 (npm)"
    (cd "$1" && npm ci --ignore-scripts --no-fund --no-audit --loglevel=error)
    say "$lock" > "$stamp"
}

# Sets CHROMIUM, CHROMEDRIVER and FIREFOX to what the system has; leaves them empty where it has none.
find_browser() {
    local name
    CHROMIUM="${CHROMIUM:-}" CHROMEDRIVER="${CHROMEDRIVER:-}" FIREFOX="${FIREFOX:-}"
    for name in chromium chromium-browser google-chrome-stable google-chrome \
        /Applications/Chromium.app/Contents/MacOS/Chromium "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome"; do
        [ -n "$CHROMIUM" ] || CHROMIUM="$(command -v "$name" || true)"
    done
    for name in chromedriver /usr/lib/chromium/chromedriver /usr/lib/chromium-browser/chromedriver; do
        [ -n "$CHROMEDRIVER" ] || CHROMEDRIVER="$(command -v "$name" || true)"
    done
    for name in firefox-esr firefox /Applications/Firefox.app/Contents/MacOS/firefox; do
        [ -n "$FIREFOX" ] || FIREFOX="$(command -v "$name" || true)"
    done
    export CHROMIUM CHROMEDRIVER FIREFOX
}

# Builds the fully optimized command line and sets LAMPLIGHT to it, unless that already names one.
find_lamplight() {
    [ -z "${LAMPLIGHT:-}" ] || return 0
    cargo build --locked --profile optimized --bin lamplight
    LAMPLIGHT=target/optimized/lamplight
}
