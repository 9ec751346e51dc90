# Lint, types and the tests, on a bare Debian: `make test` installs what it needs.
name: test
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    container:
      image: debian:12 # Ubuntu offers Chromium only as a snap
      options: --init --shm-size 2g
    steps:
      - name: Install git and make
        run: apt-get update && apt-get install --yes --no-install-recommends ca-certificates git make
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0
          persist-credentials: false
      - name: Test
        # git refuses a checkout that belongs to the runner's user.
        run: chown -R root . && .ci/run
