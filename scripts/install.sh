# Sourced after env.sh by the scripts that install a tool into .tools/.
# shellcheck shell=bash

# has_version PROGRAM VERSION: whether that version is on PATH, which includes .tools/.
has_version() {
    case "$("$1" --version 2> /dev/null || true) " in "$1 $2 "*) ;; *) return 1 ;; esac
}

# install_prebuilt PACKAGE VERSION FOLDER: from conda-forge, if micromamba is present. Failure is not an error: there is a fallback.
install_prebuilt() {
    have micromamba || return 0
    say "Installing $1 $2 (conda-forge)"
    rm -rf "$3"
    micromamba create --yes --quiet --prefix "$3" --override-channels --channel conda-forge "$1=$2" > /dev/null || rm -rf "$3"
}

# install_crate CRATE PROGRAM VERSION FOLDER [PACKAGE...]: the packages are those that it spends its time in, and are optimised.
install_crate() {
    local crate="$1" program="$2" version="$3" folder="$4" package hot=()
    shift 4
    # With one codegen unit, rustc does not optimize the crate a second time across its units.
    for package; do hot+=(--config "profile.dev.package.$package.opt-level=1" --config "profile.dev.package.$package.codegen-units=1"); done
    has_version "$program" "$version" && return
    say "Installing $crate $version (a few minutes, once)"
    # A development build takes a third of the time. The default features would bring in TLS, which an offline
    # build has no use for.
    CARGO_TARGET_DIR="$TOOLS/build" CARGO_PROFILE_DEV_DEBUG=0 CARGO_PROFILE_DEV_DEBUG_ASSERTIONS=false \
        cargo ${hot[@]+"${hot[@]}"} install --force --locked --debug --no-default-features --no-track --root "$folder" "$crate" --version "$version"
    compiled_tools=1
}
