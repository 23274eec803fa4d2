name: push

on: [push, pull_request]

permissions:
  contents: read

jobs:
  # Together, these jobs run every step of .ci/run. test/architecture/workflows.test.ts checks that.
  run:
    name: ${{ matrix.steps }} ${{ matrix.shard }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { steps: types lint unused manifest package, shard: "" }
          - { steps: real-swarm tour, shard: "" }
          - { steps: tests, shard: 1/4 }
          - { steps: tests, shard: 2/4 }
          - { steps: tests, shard: 3/4 }
          - { steps: tests, shard: 4/4 }
    uses: ./.github/workflows/script.yml
    with:
      script: .ci/run
      arguments: ${{ matrix.steps }}
      shard: ${{ matrix.shard }}
      timeout-minutes: 25

  # The scripts in .ci/ need Debian. Here, a test whose program or platform is missing is skipped.
  other-systems:
    name: ${{ matrix.system }}
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        system: [windows-latest, macos-latest]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - run: npm ci
      - run: npm start -- run sim-scenarios/tour.ts --quiet
      - run: npm test

  actionlint:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v5
      - uses: docker://rhysd/actionlint:1.7.12
