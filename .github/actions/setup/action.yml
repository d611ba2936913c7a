name: Set up
description: Installs Node.js and the pinned Rust, and restores compiled dependencies and build tools. The make targets install the rest.

inputs:
  cache:
    description: The name of this job's cache.
    required: true

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v5
      with:
        node-version: 22
    - name: Install the pinned Rust
      run: rustup toolchain install --no-self-update
      shell: bash
    # A release is built from its sources alone.
    - if: github.ref_type != 'tag'
      uses: Swatinem/rust-cache@v2
      with:
        shared-key: ${{ inputs.cache }}-${{ hashFiles('scripts/env.sh', 'scripts/prebuilt-tools.txt', 'scripts/node-tools/package-lock.json', 'scripts/lint/requirements.txt') }}
        cache-directories: .tools
        cache-on-failure: true
        # Every branch can read the caches of main, and its own would evict them.
        save-if: ${{ github.ref == 'refs/heads/main' }}
