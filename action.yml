name: copartition verify
description: Fails if records of a Kafka topic are on the wrong partition
inputs:
  arguments:
    description: |
      The file or topic to check, and other options of `copartition verify`, such as
      `orders.ndjson -n 12` or `-b localhost:9092 -t orders -F client.properties`.
      Put quotes around a word with spaces. In a word without quotes, `*` matches files.
      A line may end with a space and a backslash.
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
    # eval would run what a file's name contains, and xargs would not expand *.ndjson.
    - run: |
        part="\"([^\"]*)\"|'([^']*)'|([^[:space:]\"']+)"
        continuation=$'\\\n'
        words=() written= rest=${ARGUMENTS//"$continuation"}
        while [[ $rest =~ ^[[:space:]]*(($part)+) ]]; do
          before=$written written=${BASH_REMATCH[1]} rest=${rest:${#BASH_REMATCH[0]}} word=
          # YAML may have folded the line end after a backslash. Two options can take one as their value.
          if [[ $written == '\' && $before != --null-token && $before != --key-field-separator ]]; then
            continue
          fi
          if [[ $written != *[\"\']* ]]; then
            words+=($written)
            continue
          fi
          while [[ $written =~ $part ]]; do
            word+=${BASH_REMATCH[1]}${BASH_REMATCH[2]}${BASH_REMATCH[3]}
            written=${written:${#BASH_REMATCH[0]}}
          done
          words+=("$word")
        done
        if [[ $rest == *[\"\']* ]]; then
          echo 'copartition: a quote in "arguments" is not closed' >&2
          exit 2
        fi
        "$RUNNER_TEMP/copartition/bin/copartition" verify "${words[@]}"
      shell: bash
      env:
        ARGUMENTS: ${{ inputs.arguments }}
