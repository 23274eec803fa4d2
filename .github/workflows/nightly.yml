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

  # It fails if it has a finding. No other job depends on it.
  soak:
    uses: ./.github/workflows/script.yml
    with:
      script: .ci/soak
      arguments: "120"
      timeout-minutes: 140

  compatibility:
    uses: ./.github/workflows/script.yml
    with:
      script: .ci/compatibility
      timeout-minutes: 60
      # Each run has other seeds: 1001, 2001 and so on.
      first-seed: ${{ github.run_number }}001
