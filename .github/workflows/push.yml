name: push

on: [push, pull_request]

permissions:
  contents: read

jobs:
  run:
    uses: ./.github/workflows/script.yml
    with:
      script: .ci/run
      timeout-minutes: 45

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
