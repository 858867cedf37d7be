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
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97 # v7.0.0
        with:
          python-version: |
            3.13
            3.12
            3.11
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 20
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version: "1.26"
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 17
      - run: |
          rustup toolchain install "$(cat .ci/rust-version)" --profile minimal --component clippy,rustfmt
          rustup default "$(cat .ci/rust-version)"
      - run: .ci/run

  # The README's two commands, with the newest Rust, as users have it. They run no linter.
  readme:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: rustup update stable
      # With CI=true, a tool that the README does not ask for would be required.
      - run: env -u CI cargo xtask demo
      - run: env -u CI cargo xtask test

  # The oldest compiler, and librdkafka from its sources. The everyday suites install no toolchain and
  # take librdkafka ready-made.
  msrv:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: |
          oldest=$(sed -n 's/^rust-version = "\(.*\)"$/\1/p' Cargo.toml)
          rustup toolchain install "$oldest" --profile minimal
          sudo apt-get update -q
          sudo apt-get install -q -y --no-install-recommends libssl-dev libcurl4-openssl-dev
          cargo "+$oldest" check --workspace --all-targets --features copartition-cli/kafka --locked

  # Columns of keys by the portable code, where a step outside of memory is seen.
  miri:
    runs-on: ubuntu-24.04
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
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97 # v7.0.0
        with:
          python-version: "3.13"
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 20
      - run: |
          rustup toolchain install nightly --profile minimal --component rust-src
          cargo xtask sanitize

  # The core on 64-bit Arm, and on a processor that is big-endian.
  processors:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      matrix:
        processor: [aarch64, s390x]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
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
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: EmbarkStudios/cargo-deny-action@91bf2b620e09e18d6eb78b92e7861937469acedb # v2.0.17
