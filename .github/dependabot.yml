# One pull request per ecosystem and month. Run `cargo xtask generate` on it before you merge.
#
# Kafka clients are left alone: tests/clients.toml pins the releases whose results are recorded, and
# the Go adapters require the oldest ones that they support. workflows/latest.yml tries new releases.
version: 2
updates:
  - package-ecosystem: cargo
    directory: /
    schedule:
      interval: monthly
    cooldown:
      default-days: 7
    groups:
      cargo:
        patterns: ["*"]
        # These two get their own pull requests, as a notice. For a new rdkafka, add a feature to
        # copartition-rdkafka instead, so that projects on the older releases still build. With
        # rdkafka-sys, also update the prebuilt librdkafka in crates/xtask/tools/versions.toml.
        exclude-patterns: [rdkafka, rdkafka-sys]
    ignore:
      - dependency-name: rdkafka
        versions: ["< 0.41"]

  - package-ecosystem: npm
    directories: [/node, /crates/xtask/tools/npm/lint, /crates/xtask/tools/npm/bundlers]
    schedule:
      interval: monthly
    cooldown:
      default-days: 7
    groups:
      npm:
        patterns: ["*"]
    ignore:
      - dependency-name: "*kafka*"
      # These types describe the oldest supported Node.js.
      - dependency-name: "@types/node"
        update-types: ["version-update:semver-major"]

  # Also compile constraints.txt again, as crates/xtask/tools/README.md describes.
  - package-ecosystem: pip
    directories: [/copier, /python]
    schedule:
      interval: monthly
    cooldown:
      default-days: 7
    versioning-strategy: increase-if-necessary
    groups:
      pip:
        patterns: ["*"]
    ignore:
      - dependency-name: "*kafka*"

  - package-ecosystem: maven
    directory: /java
    schedule:
      interval: monthly
    cooldown:
      default-days: 7
    groups:
      maven:
        patterns: ["*"]
    ignore:
      - dependency-name: "org.apache.kafka:*"

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    cooldown:
      default-days: 7
    groups:
      actions:
        patterns: ["*"]
