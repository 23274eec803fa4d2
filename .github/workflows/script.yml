# Runs a script of .ci/ with the oldest and the newest Node.js that `engines` admits.
name: script

on:
  workflow_call:
    inputs:
      script:
        type: string
        required: true
      arguments:
        description: The script's arguments, separated by spaces, such as the steps to run.
        type: string
        default: ""
      shard:
        description: The part of the tests to run, such as 1/4. By default, all tests run.
        type: string
        default: ""
      timeout-minutes:
        type: number
        required: true
      first-seed:
        type: string
        default: "1"

permissions:
  contents: read

jobs:
  script:
    name: Node.js ${{ matrix.node }}
    runs-on: ubuntu-latest
    timeout-minutes: ${{ inputs.timeout-minutes }}
    strategy:
      fail-fast: false
      matrix:
        node: ["20.19.3", "26"]
    # Tests compare the simulated shell with the tools of Debian 12.
    container:
      image: node:${{ matrix.node }}-bookworm
      options: --init --shm-size=1g
    steps:
      - uses: actions/checkout@v5
        with:
          # The step last-release builds an earlier commit.
          fetch-depth: 0
      - name: Install the docker client that the conformance suite compares with
        shell: bash
        run: |
          curl -fsSL https://download.docker.com/linux/static/stable/x86_64/docker-28.2.2.tgz |
            tar -xz -C /usr/local/bin --strip-components=1 docker/docker
      - name: Run ${{ inputs.script }}
        shell: bash
        env:
          SCRIPT: ${{ inputs.script }}
          ARGUMENTS: ${{ inputs.arguments }}
          SHARD: ${{ inputs.shard }}
          FIRST_SEED: ${{ inputs.first-seed }}
        run: |
          git config --global --add safe.directory '*'
          read -ra arguments <<<"$ARGUMENTS"
          "$SCRIPT" "${arguments[@]}"
