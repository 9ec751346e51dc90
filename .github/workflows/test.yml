# Both tiers and the walk on Windows at every push; weekly the soak, the audit of the locks, and the first tier two years on.
name: test
on:
  pull_request:
  push:
    branches: [main]
  schedule:
    - cron: "17 19 * * 6"
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: test-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  first:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest]
        python: ["3.11", "3.14"]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97 # v7.0.0
        with:
          python-version: ${{ matrix.python }}
          cache: pip
          cache-dependency-path: requirements/test.lock
      - run: make test PYTHON=python${{ matrix.python }}
  system:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    container:
      image: debian:12 # Ubuntu offers Chromium only as a snap
      options: --init --shm-size 2g
    steps:
      - run: apt-get update && apt-get install --yes --no-install-recommends ca-certificates git make
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0
          persist-credentials: false
      # git refuses a checkout that belongs to the runner's user.
      - run: chown -R root . && make test-system
  windows:
    runs-on: windows-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97 # v7.0.0
        with:
          python-version: "3.13"
      - run: python -m venv .venv
      - run: .venv/Scripts/python -m pip install --require-hashes --no-deps -r requirements/test.lock -r requirements/installer.lock
      - run: .venv/Scripts/python -m pip install --no-deps --no-build-isolation --editable .
      - run: .venv/Scripts/python -m pytest --noconftest -m soak tests/whole/windows
  weekly:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        command:
          - make soak
          - make audit
          - sh scripts/setup.sh test && datefudge "2 years" make test
    runs-on: ubuntu-latest
    timeout-minutes: 180
    container:
      image: debian:12
      options: --init --shm-size 2g --privileged # the soak's pipelines get a network of their own
    steps:
      - run: apt-get update && apt-get install --yes --no-install-recommends ca-certificates datefudge git make
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: chown -R root . && ${{ matrix.command }}
