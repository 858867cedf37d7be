name: ci
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
env:
  CI: "true"

jobs:
  # Every suite but `oracle`. A new Rust has new lints and makes modules of other sizes, so this job's is pinned.
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: libraries, suites: "parity,python,node,c,java,go" }
          - { name: rust, suites: "rust,shell" }
          - { name: broker, suites: "broker,copier" }
          - { name: live, suites: "live" }
          - { name: scale, suites: "scale" }
          - { name: docs, suites: "columns,docs" }
          - { name: install, suites: "install" }
          - { name: web, suites: "web" }
          - { name: lint, suites: "lint" }
    name: test (${{ matrix.name }})
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        with:
          python-version: |
            3.15
            3.14
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
      - uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
        with:
          go-version: "1.27"
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: 25
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
      - run: .ci/install-tools
      - run: |
          rustup toolchain install "$(cat .ci/rust-version)" --profile minimal --component clippy,rustfmt
          rustup default "$(cat .ci/rust-version)"
      - uses: Swatinem/rust-cache@d1527c8f67ef9af357290475d4af4b0fab8f12e0 # v2.9.3
        with:
          key: ${{ matrix.name }}
      - run: .ci/run --only "$SUITES"
        env:
          SUITES: ${{ matrix.suites }}
      # The cache action prunes files that cargo did not build, and would save these incomplete.
      - run: rm -rf target/tools target/stage

  # The README's two commands, with the newest Rust and without a cache, as users run them.
  readme:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        with:
          python-version: "3.15"
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
      - if: runner.os == 'Linux'
        uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
      - if: runner.os == 'Linux'
        run: .ci/install-tools
      - run: rustup update stable --no-self-update
      - run: cargo xtask demo
      - run: cargo xtask test

  # The README's installs. The suite `install` tests them on Linux.
  install:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        with:
          python-version: "3.15"
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
      - run: rustup update stable --no-self-update
      - name: Install with pip
        run: |
          python -m pip install ./python
          python -c "import copartition; assert copartition.partition('user-3', 6) == 5"
      # This installs the checkout itself, which has no npm dependency that a lock file could pin.
      - name: Install with npm
        working-directory: ${{ runner.temp }}
        run: | # zizmor: ignore[adhoc-packages]
          echo '{}' >package.json
          npm pack "$GITHUB_WORKSPACE"
          npm install ./copartition-*.tgz
          node -e "assert.equal(require('copartition').partition('user-3', 6), 5)"
      - name: Install the C library
        if: runner.os == 'macOS'
        run: |
          cargo xtask install-c --prefix ~/.local
          cc tests/place/place.c -I ~/.local/include -L ~/.local/lib -Wl,-rpath,"$HOME/.local/lib" -lcopartition
          test "$(printf 'java\t6\t757365722d33\n' | ./a.out)" = 5
      - name: Compile the Rust tests
        if: runner.os == 'Windows'
        run: cargo test --no-run

  # The first commands of CONTRIBUTING.md, which do not use xtask.
  development:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        with:
          python-version: "3.15"
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
      - run: .ci/install-tools
      - run: rustup update stable --no-self-update
      - uses: Swatinem/rust-cache@d1527c8f67ef9af357290475d4af4b0fab8f12e0 # v2.9.3
      - run: |
          python3 -m venv .venv
          source .venv/bin/activate
          (cd python && pip install --group dev && maturin develop && pytest)
          (cd copier && maturin develop && pytest)
          (cd node && npm ci && npm run build && npm test)
          cargo test
          pytest tests/parity
          test -z "$(git status --porcelain)"

  # The feature `kafka` compiles librdkafka from its sources. The test suites link a prebuilt one.
  kafka:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: |
          rustup default "$(cat .ci/rust-version)"
          sudo apt-get update -q
          sudo apt-get install -q -y --no-install-recommends libssl-dev libcurl4-openssl-dev
          cargo check --workspace --all-targets --features copartition-cli/kafka --locked

  # Columns of keys by the portable code, where a step outside of memory is seen.
  miri:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: |
          rustup toolchain install nightly --profile minimal --component miri,rust-src
          cargo +nightly miri test --package copartition --test integration -- kernels:: batches::

  # The other native code: accesses outside of memory, and data that threads share without a lock.
  sanitize:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        with:
          python-version: "3.14"
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
      - run: |
          rustup toolchain install nightly --profile minimal --component rust-src
          cargo xtask sanitize

  # The core on 64-bit Arm, and on a processor that is big-endian.
  processors:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      matrix:
        processor: [aarch64, s390x]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: |
          rustup toolchain install "$(cat .ci/rust-version)" --profile minimal --no-self-update
          rustup default "$(cat .ci/rust-version)"
      - env:
          CPU: ${{ matrix.processor }}
        run: |
          sudo apt-get update -q
          sudo apt-get install -q -y --no-install-recommends \
              qemu-user "gcc-$CPU-linux-gnu" libc6-dev-arm64-cross libc6-dev-s390x-cross
          rustup target add "$CPU-unknown-linux-gnu"
          settings="CARGO_TARGET_$(echo "$CPU" | tr a-z A-Z)_UNKNOWN_LINUX_GNU"
          export "${settings}_LINKER=$CPU-linux-gnu-gcc"
          export "${settings}_RUNNER=qemu-$CPU -L /usr/$CPU-linux-gnu"
          cargo test --release --package copartition --tests --target "$CPU-unknown-linux-gnu"

  # What may come in with a dependency, as deny.toml says.
  deny:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: EmbarkStudios/cargo-deny-action@bb119f768ea239e765aeaef5769558d4f21213aa # v2.1.5
