# Publishes the site to GitHub Pages on each push to main, and attaches the npm tarball and the CLI to each published release.
# In the repository's settings, set Pages > Source to "GitHub Actions".
name: Publish

on:
  push:
    branches: [main]
  release:
    types: [published]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: publish-${{ github.ref }}

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - name: Cache the build tools
        uses: actions/cache@v5
        with:
          path: .tools
          key: tools-${{ runner.os }}-${{ hashFiles('scripts/env.sh', 'scripts/prebuilt-tools.txt', 'Cargo.lock', 'scripts/node-tools/package-lock.json') }}
          restore-keys: tools-${{ runner.os }}-
      - name: Build and check the site and the package
        run: make build test-all STAGES="page engines site package compat sizes"
      - name: Pack the tarball
        run: npm pack --pack-destination ..
        working-directory: target/package
      - uses: actions/upload-artifact@v7
        with:
          name: release-npm
          path: target/lamplight-*.tgz
          if-no-files-found: error
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  cli:
    # A manual run tries the builds without a release.
    if: github.event_name != 'push'
    strategy:
      fail-fast: false
      matrix:
        include:
          # A binary needs the glibc that it was linked with, or a later one. This image has 2.31.
          - { runner: ubuntu-24.04, container: "rust:1-bullseye" }
          - { runner: ubuntu-24.04-arm, container: "rust:1-bullseye" }
          - { runner: macos-15-intel }
          - { runner: macos-15 }
    runs-on: ${{ matrix.runner }}
    container: ${{ matrix.container }}
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Install the pinned Rust
        run: rustup toolchain install --no-self-update
      - name: Build, archive and smoke-test the CLI
        run: scripts/package-cli
      - uses: actions/upload-artifact@v7
        with:
          name: release-cli-${{ matrix.runner }}
          path: target/cli/*.tar.gz
          if-no-files-found: error

  pages:
    # By default, the github-pages environment accepts only the default branch, and a release runs on its tag.
    if: github.ref == 'refs/heads/main'
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5

  release:
    if: github.event_name == 'release'
    needs: [build, cli]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: release-*
          merge-multiple: true
      - name: Attach the archives and their checksums
        run: |
          sha256sum lamplight-* > SHA256SUMS
          gh release upload "$TAG" lamplight-* SHA256SUMS --clobber
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          TAG: ${{ github.event.release.tag_name }}
