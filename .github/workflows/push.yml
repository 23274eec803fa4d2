name: push

on: [push, pull_request]

permissions:
  contents: read

jobs:
  run:
    uses: ./.github/workflows/script.yml
    with:
      script: .ci/run

  actionlint:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - uses: docker://rhysd/actionlint:1.7.12
