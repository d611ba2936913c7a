# Sourced after env.sh by the scripts that install a tool into .tools/. Each installer creates the tool's folder as its last
# step, so an interrupted install is never on PATH.
# shellcheck shell=bash

# has_version PROGRAM VERSION: whether the program runs and has that version. PATH includes .tools/.
has_version() {
    case "$("$1" --version 2> /dev/null || true) " in "${1##*/} $2 "*) ;; *) return 1 ;; esac
}

# A server with GitHub's paths, or "off".
mirror="${LAMPLIGHT_TOOLS_MIRROR:-https://github.com}"

# find_release PROGRAM VERSION: prints the checksum and path of the archive for this machine, or nothing.
find_release() {
    local target
    target="$(uname -m | sed s/arm64/aarch64/)-$(uname -s | sed 's/Darwin/apple-darwin/; s/Linux/unknown-linux-musl/')"
    grep -E "/v?$2/$1-($2-)?${target}[.]tar[.]gz$" scripts/prebuilt-tools.txt || true
}

# download URL SHA256 FILE: fails within seconds if the server is unreachable or stalls.
download() {
    local status=0 actual
    curl --fail --location --silent --show-error --connect-timeout 5 --speed-limit 10000 --speed-time 5 --output "$3" "$1" 2>&1 || status=$?
    # After a timeout, the next tool does not wait for the same server.
    [ "$status" -ne 28 ] || mirror=off
    [ "$status" -eq 0 ] || return 1
    actual="$(node -p 'require("node:crypto").createHash("sha256").update(fs.readFileSync(0)).digest("hex")' < "$3")"
    [ "$actual" != "$2" ] || return 0
    printf '%s\n' "" "WARNING: CHECKSUM MISMATCH for $1" "  expected SHA-256 $2" "  received SHA-256 $actual" \
        "The download is corrupt or has been tampered with. It is discarded without being unpacked." "" >&2
    return 1
}

# install_release PROGRAM VERSION FOLDER DEPTH: from its makers' archive, in which the programs are DEPTH folders deep.
# Failure is not an error: there is a fallback.
install_release() {
    local program="$1" version="$2" folder="$3" depth="$4" staging="$3.partial" release
    if has_version "$program" "$version" || [ "$mirror" = off ] || ! have curl; then return; fi
    release="$(find_release "$program" "$version")"
    [ -n "$release" ] || return 0
    say "Installing $program $version (prebuilt)"
    rm -rf "$folder" "$staging"
    mkdir -p "$staging/bin"
    if ! download "${mirror%/}/${release#* }" "${release% *}" "$staging/archive"; then
        say "The download failed, so $program is installed another way."
    elif tar -xzof "$staging/archive" -C "$staging/bin" --strip-components "$depth" && has_version "$staging/bin/$program" "$version"; then
        rm "$staging/archive"
        mv "$staging" "$folder"
    else
        say "The prebuilt $program does not run on this machine, so it is installed another way."
    fi
    rm -rf "$staging"
}

# install_prebuilt PACKAGE VERSION FOLDER: from conda-forge, if micromamba is present. Failure is not an error: there is a fallback.
install_prebuilt() {
    have micromamba || return 0
    say "Installing $1 $2 (conda-forge)"
    rm -rf "$3" "$3.conda"
    if micromamba create --yes --quiet --prefix "$3.conda" --override-channels --channel conda-forge "$1=$2" > /dev/null; then
        # An environment contains its own path, so it cannot be renamed.
        ln -s "${3##*/}.conda" "$3"
    else
        rm -rf "$3.conda"
    fi
}

# compile_tool NAME FOLDER ARGUMENT...: runs `cargo install` with these arguments.
compile_tool() {
    local folder="$2" package hot=()
    say "Installing $1 (a few minutes, once)"
    shift 2
    # wasm-bindgen parses and rewrites megabytes in every build, so these are optimized. With one codegen unit, rustc does
    # not optimize a crate a second time across its units.
    [ "$folder" = "$TRUNK_DIR" ] || for package in wasm-bindgen-cli-support walrus wasmparser wasm-encoder; do
        hot+=(--config "profile.dev.package.$package.opt-level=1" --config "profile.dev.package.$package.codegen-units=1")
    done
    rm -rf "$folder" "$folder.partial"
    # A development build takes a third of the time. The default features would bring in TLS, which an offline
    # build has no use for. Without PATH, Cargo would tell the user to add the temporary folder to it.
    PATH="$PATH:$folder.partial/bin" CARGO_TARGET_DIR="$TOOLS/build" CARGO_PROFILE_DEV_DEBUG=0 CARGO_PROFILE_DEV_DEBUG_ASSERTIONS=false \
        cargo ${hot[@]+"${hot[@]}"} install --locked --debug --no-default-features --no-track --root "$folder.partial" ${1+"$@"}
    mv "$folder.partial" "$folder"
    compiled_tools=1
}

# install_crate CRATE PROGRAM VERSION FOLDER
install_crate() {
    has_version "$2" "$3" || compile_tool "$1 $3" "$4" "$1" --version "$3"
}
