# Publishes the site to GitHub Pages on each push to main, and attaches the npm tarball to each published release.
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
          key: tools-${{ runner.os }}-${{ hashFiles('scripts/env.sh', 'Cargo.lock', 'scripts/node-tools/package-lock.json') }}
          restore-keys: tools-${{ runner.os }}-
      - name: Build and check the site and the package
        run: make build test STAGES="page engines site package compat sizes"
      - name: Pack the tarball
        run: npm pack --pack-destination ..
        working-directory: target/package
      - uses: actions/upload-artifact@v7
        with:
          name: tarball
          path: target/lamplight-*.tgz
          if-no-files-found: error
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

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
    needs: build
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: tarball
      - name: Attach the tarball
        run: gh release upload "$TAG" lamplight-*.tgz --clobber
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          TAG: ${{ github.event.release.tag_name }}
