# Once the checks pass, deploys main to GitHub Pages, or publishes a tag as a GitHub release and to npm.
# docs/internals/RELEASING.md lists the settings that this needs.
name: Publish

on:
  push:
    branches: [main]
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: publish-${{ github.ref }}

env:
  # The only place that holds the repository's address.
  REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}
  # Link previews and the sitemap need full URLs. Pages serves a repository named OWNER.github.io at the root.
  SITE_URL: >-
    ${{ vars.SITE_URL || format(
    github.event.repository.name == format('{0}.github.io', github.repository_owner) && 'https://{0}.github.io/' || 'https://{0}.github.io/{1}/',
    github.repository_owner, github.event.repository.name) }}

jobs:
  checks:
    uses: ./.github/workflows/checks.yml

  build:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          cache: build
      - name: Compare the tag with the version
        if: github.ref_type == 'tag'
        run: |
          version="$(node -p 'require("./package.json").version')"
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but package.json has version $version."
            exit 1
          fi
      - name: Write the address into the manifest, the manual and the messages
        # npm accepts provenance only if the manifest names the repository that ran the workflow.
        run: |
          npm pkg set repository.type=git "repository.url=git+$REPOSITORY_URL.git"
          git grep -lzE '(--git |git\+)URL\b' -- 'README*' docs src/tools/site | xargs -0r sed -i -E "s#(--git |git\+)URL\b#\1$REPOSITORY_URL#g"
      - name: Build and check the site and the package
        run: make build test-all STAGES="page engines site package compat sizes"
      - name: Pack the tarballs
        run: npm pack ./package ./package-figures
        working-directory: target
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
    if: github.ref_type == 'tag' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        include:
          # A binary needs the glibc that it was linked with, or a later one. This image has 2.31.
          - { runner: ubuntu-24.04, container: "rust:1-bullseye" }
          - { runner: ubuntu-24.04-arm, container: "rust:1-bullseye" }
          - { runner: macos-15-intel }
          - { runner: macos-15 }
          # If an optional build fails, the release goes ahead without its archive.
          - { runner: windows-2025, optional: true }
    runs-on: ${{ matrix.runner }}
    container: ${{ matrix.container }}
    continue-on-error: ${{ matrix.optional == true }}
    timeout-minutes: 150
    steps:
      - name: Keep the line endings of scripts and embedded files
        if: runner.os == 'Windows'
        run: git config --global core.autocrlf false
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Install the pinned Rust
        run: rustup toolchain install --no-self-update
      - name: Build, archive and smoke-test the CLI
        run: scripts/package-cli
        shell: bash
        # A step that times out fails, which an optional build may do. A job that times out is canceled.
        timeout-minutes: 120
      - uses: actions/upload-artifact@v7
        with:
          name: release-cli-${{ matrix.runner }}
          path: target/cli/*.tar.gz
          if-no-files-found: error

  pages:
    # By default, the github-pages environment accepts only the default branch, and a release runs on its tag.
    if: github.ref == 'refs/heads/main'
    needs: [checks, build]
    runs-on: ubuntu-latest
    timeout-minutes: 15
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
    if: github.event_name == 'push' && github.ref_type == 'tag'
    needs: [checks, build, cli]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: release-*
          merge-multiple: true
      - name: Upload the files to a draft, and publish it
        # An immutable release refuses uploads once it is published. Given files, this command creates a draft, uploads them
        # and only then publishes it. If an upload fails, it deletes the draft, so the job can run again.
        run: |
          sha256sum lamplight-* > SHA256SUMS
          gh release create "$GITHUB_REF_NAME" lamplight-* SHA256SUMS --verify-tag --title "Lamplight ${GITHUB_REF_NAME#v}" \
            --notes "See the [changelog]($REPOSITORY_URL/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}

  npm:
    needs: release
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      # For provenance and trusted publishing.
      id-token: write
    steps:
      - uses: actions/setup-node@v5
        with:
          # Trusted publishing needs npm 11.5.1 or later.
          node-version: 24
          registry-url: https://registry.npmjs.org
      - uses: actions/download-artifact@v8
        with:
          name: release-npm
      - name: Publish the release's tarballs
        # Trusted publishing cannot create a package, so the owner publishes its first version. A rerun skips what is published.
        run: |
          version="${GITHUB_REF_NAME#v}"
          for name in lamplight lamplight-figures; do
            if ! npm view "$name" name > /dev/null 2>&1; then
              echo "::error::$name is not on npm yet. Follow \"The first release\" in docs/internals/RELEASING.md."
              exit 1
            fi
            npm view "$name@$version" version | grep -q . || npm publish "./$name-$version.tgz" --provenance --access public
          done
