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
      - uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97 # v7.0.0
        with:
          python-version: "3.14"
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          package-manager-cache: false
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version: "1.27"
          cache: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - name: Install CMake and Maven
        run: |
          "$CONDA/bin/conda" create --yes --override-channels --channel conda-forge \
              --prefix "$RUNNER_TEMP/tools" cmake=4.4 maven=3.10
          echo "$RUNNER_TEMP/tools/bin" >>"$GITHUB_PATH"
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
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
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
      - uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97 # v7.0.0
        with:
          python-version: |
            3.14t
            3.15
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          package-manager-cache: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: ${{ matrix.platform }}
          path: target/dist
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: portable
          path: target/dist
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
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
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
      - uses: actions/attest-build-provenance@a2bbfa25375fe432b6a289bc6b6cd05ecd0c4c32 # v4.1.0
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
        project: [copartition, copartition-cli]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    environment: pypi-${{ matrix.project }}
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          merge-multiple: true
      - run: |
          mkdir pypi
          mv -- "${PROJECT//-/_}"-*.whl pypi
        env:
          PROJECT: ${{ matrix.project }}
      - if: matrix.project == 'copartition'
        run: mv -- copartition-"${GITHUB_REF_NAME#v}".tar.gz pypi
      - uses: pypa/gh-action-pypi-publish@ed0c53931b1dc9bd32cbe73a98c7f6766f8a527e # v1.13.0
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
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          package-manager-cache: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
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
      - uses: rust-lang/crates-io-auth-action@c6f97d42243bad5fab37ca0427f495c86d5b1a18 # v1.0.5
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
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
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
