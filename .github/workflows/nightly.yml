name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    uses: ./.github/workflows/script.yml
    with:
      script: .ci/full
      timeout-minutes: 150
      # Each run has other seeds and mutants: 1001, 2001 and so on.
      first-seed: ${{ github.run_number }}001

  compatibility:
    uses: ./.github/workflows/script.yml
    with:
      script: .ci/compatibility
      timeout-minutes: 60
      first-seed: ${{ github.run_number }}001
