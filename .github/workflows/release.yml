# A tag such as v0.2.0 releases what `cargo xtask dist` makes. Without a tag, started by hand, this publishes
# nothing. docs/releasing.md says what has to be set up once.
name: release
on:
  push:
    tags: ["v*"]
  workflow_dispatch:
permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      platforms: ${{ steps.table.outputs.platforms }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: The tag is the version, which has a section in the changelog
        if: github.ref_type == 'tag'
        run: |
          grep -Fx "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml
          grep -Fx "repository = \"$GITHUB_SERVER_URL/$GITHUB_REPOSITORY\"" Cargo.toml
          grep -Fx "## ${GITHUB_REF_NAME#v}" CHANGELOG.md
      - id: table
        run: |
          platforms=$(sed -n 's/^rust = //p' crates/xtask/platforms.toml | jq --compact-output --slurp .)
          echo "platforms=$platforms" >>"$GITHUB_OUTPUT"

  # Each file is made by one job: that of its platform, or the one for the portable files.
  build:
    needs: check
    strategy:
      matrix:
        platform: ${{ fromJSON(needs.check.outputs.platforms) }}
        include:
          - platform: portable
    runs-on: ubuntu-24.04
    timeout-minutes: 60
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
          package-manager-cache: false
      - uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
        with:
          go-version: "1.27"
          cache: false
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: 25
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
      - run: .ci/install-tools
      - run: |
          rustup toolchain install "$(cat .ci/rust-version)" --profile minimal --no-self-update
          rustup default "$(cat .ci/rust-version)"
      - if: contains(matrix.platform, 'windows')
        run: |
          sudo apt-get update -q
          sudo apt-get install -q -y --no-install-recommends gcc-mingw-w64-x86-64
      - if: matrix.platform == 'portable'
        run: cargo xtask dist --make portable
      - if: matrix.platform != 'portable'
        run: cargo xtask dist --make native --platform "$PLATFORM"
        env:
          PLATFORM: ${{ matrix.platform }}
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: ${{ matrix.platform }}
          path: |
            target/dist
            !target/dist/SHA256SUMS

  # Installs the packages on a machine of their platform, and asks them.
  test:
    needs: [check, build]
    strategy:
      matrix:
        platform: ${{ fromJSON(needs.check.outputs.platforms) }}
    runs-on: >-
      ${{ matrix.platform == 'x86_64-apple-darwin' && 'macos-15-intel'
      || matrix.platform == 'aarch64-apple-darwin' && 'macos-15'
      || contains(matrix.platform, 'windows') && 'windows-2025'
      || startsWith(matrix.platform, 'aarch64') && 'ubuntu-24.04-arm'
      || 'ubuntu-24.04' }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        with:
          python-version: |
            3.14t
            3.15t
            3.15
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
          package-manager-cache: false
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          name: ${{ matrix.platform }}
          path: target/dist
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          name: portable
          path: target/dist
      - run: |
          rustup toolchain install "$(cat .ci/rust-version)" --profile minimal --no-self-update
          rustup default "$(cat .ci/rust-version)"
        shell: bash
      - run: cargo xtask dist --make nothing

  # The files for people, with a proof of where they were built.
  github:
    needs: test
    if: github.ref_type == 'tag'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    environment: release
    permissions:
      attestations: write
      contents: write
      id-token: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          path: dist
          merge-multiple: true
      - name: Write the checksums, Homebrew's formula and the text
        run: |
          version=${GITHUB_REF_NAME#v}
          repository=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY
          (cd dist && sha256sum -- * >../SHA256SUMS && mv ../SHA256SUMS .)
          {
              echo "s,@VERSION@,$version,g"
              echo "s,@REPOSITORY@,$repository,g"
              sed -n "s/^\(.*\)  copartition-$version-\(.*\)\.tar\.gz$/s,@\2@,\1,/p" dist/SHA256SUMS
          } | sed --file=- crates/copartition-cli/package/copartition.rb.in >dist/copartition.rb
          if grep '"@' dist/copartition.rb; then exit 1; fi
          pages="s,](docs/,]($repository/blob/$GITHUB_REF_NAME/docs/,g"
          sed "1,/^## $version\$/d; /^## /,\$d; $pages" CHANGELOG.md >notes.md
      - uses: actions/attest-build-provenance@4d101475d8b20a2381f78447822ac1eab6504dd8 # v4.2.2
        with:
          subject-path: dist/*
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file notes.md dist/*
        env:
          GH_TOKEN: ${{ github.token }}

  # PyPI allows one pending publisher per workflow and environment, so each project has its own environment.
  pypi:
    needs: test
    if: github.ref_type == 'tag'
    strategy:
      fail-fast: false
      matrix:
        project: [copartition, copartition-cli, copartition-copier]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    environment: pypi-${{ matrix.project }}
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          merge-multiple: true
      - run: |
          mkdir pypi
          mv -- "${PROJECT//-/_}"-*.whl pypi
        env:
          PROJECT: ${{ matrix.project }}
      - if: matrix.project != 'copartition-cli'
        run: mv -- "${PROJECT//-/_}-${GITHUB_REF_NAME#v}.tar.gz" pypi
        env:
          PROJECT: ${{ matrix.project }}
      - uses: pypa/gh-action-pypi-publish@7245906fb61fa33a13554f9d5fb856fe61758086 # v1.14.3
        with:
          packages-dir: pypi

  npm:
    needs: test
    if: github.ref_type == 'tag'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    environment: release
    permissions:
      id-token: write
    steps:
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
          package-manager-cache: false
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          merge-multiple: true
      # Those of each platform first. npm demands that they name the repository that they come from.
      - run: |
          for package in copartition-*-*-*.tgz copartition{-cli,}-"${GITHUB_REF_NAME#v}".tgz; do
              tar --extract --file "$package"
              cd package
              npm pkg set "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
              npm publish --access public
              cd ..
              rm -r package
          done

  crates:
    needs: test
    if: github.ref_type == 'tag'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: release
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: |
          rustup toolchain install "$(cat .ci/rust-version)" --profile minimal --no-self-update
          rustup default "$(cat .ci/rust-version)"
      - uses: rust-lang/crates-io-auth-action@3268eb413133e2960fa4ae0e963ca76380c54cd9 # v1.0.6
        id: login
      - run: cargo publish --workspace --locked
        env:
          CARGO_REGISTRY_TOKEN: ${{ steps.login.outputs.token }}

  image:
    needs: test
    if: github.ref_type == 'tag'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    environment: release
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          merge-multiple: true
      - env:
          TOKEN: ${{ github.token }}
        run: |
          image=ghcr.io/$GITHUB_REPOSITORY:${GITHUB_REF_NAME#v}
          for archive in copartition-*-linux-musl.tar.gz; do
              tar --extract --file "$archive"
              folder=${archive%.tar.gz}
              install -D /etc/ssl/certs/ca-certificates.crt --target-directory "$folder/etc/ssl/certs"
              case $folder in *-x86_64-*) processor=amd64 ;; *) processor=arm64 ;; esac
              buildah build --platform "linux/$processor" --manifest "$image" \
                  --file crates/copartition-cli/package/Dockerfile "$folder"
          done
          buildah login --username "$GITHUB_ACTOR" --password-stdin ghcr.io <<<"$TOKEN"
          buildah manifest push --all "$image" "docker://$image"
