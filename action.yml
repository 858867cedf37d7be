name: copartition verify
description: Fails if records of a Kafka topic are on the wrong partition
inputs:
  arguments:
    description: |
      The file or topic to check, and other options of `copartition verify`, such as
      `orders.ndjson -n 12` or `-b localhost:9092 -t orders -F client.properties`
    required: true
runs:
  using: composite
  steps:
    # The command is built from this action's own sources, once per job.
    - run: |
        [ ! -e "$RUNNER_TEMP/copartition/bin/copartition" ] || exit 0
        if [ "$RUNNER_OS" = Linux ] && ! pkg-config --exists openssl libcurl; then
          sudo apt-get update -q
          sudo apt-get install -q -y --no-install-recommends libssl-dev libcurl4-openssl-dev
        fi
        cargo install --locked --path "$GITHUB_ACTION_PATH/crates/copartition-cli" \
          --features kafka --root "$RUNNER_TEMP/copartition"
      shell: bash
    - run: |
        "$RUNNER_TEMP/copartition/bin/copartition" verify $ARGUMENTS
      shell: bash
      env:
        ARGUMENTS: ${{ inputs.arguments }}
