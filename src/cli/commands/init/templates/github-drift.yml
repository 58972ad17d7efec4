# Looks for drift, and for what nobody owns, every night. Keep the matrix and `env` as in infra.yml. __matrixNote__
# In a public repository, GitHub disables a workflow with a schedule after 60 days without activity.
# These jobs have a file of their own, so that plan and apply go on. To enable it again: gh workflow enable infra-drift.yml
name: infra drift

on:
  schedule:
    - cron: 17 3 * * *

permissions: {}

env:
  # This overrides infra.yaml, so that a change there can't choose another log.
  INFRA_EVENTLOG: __logUrl__
  __signInVariables__
  INFRA_SOURCE: __source__
  # The job fails while the matrix of this file lacks a stack of infra.yaml.
  INFRA_PIPELINE: .github/workflows/infra-drift.yml

jobs:
  # Runs infra drift. It opens an issue with the changes and their authors, and closes it when the drift is gone.
  # It also plans, to find merges that were never applied. So it needs the variables and builds of the plan job.
  # __watchNote__ To check again by hand, re-run the last one.
  drift:
    name: drift (${{ matrix.stack }})
    if: github.event_name == 'schedule'
    __watchKeys__
    permissions: { __checkPermissions__, issues: write }
    strategy:
      fail-fast: false
      matrix:
        include:
          __githubMatrix__
    concurrency: infra-drift-${{ matrix.stack }}
    timeout-minutes: 30
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      __installTools__
      - uses: ./.github/actions/infra
        with:
          command: drift
          args: __githubToCheck__ --who --unapplied
          name: ${{ matrix.stack }}
          source: ${{ env.INFRA_SOURCE }}
          __watchSignIn__

  # Runs infra orphans --unmanaged, once for all stacks. It keeps an issue open while their projects have resources that no stack owns.
  orphans:
    name: orphans
    if: github.event_name == 'schedule'
    __watchKeys__
    permissions: { __checkPermissions__, issues: write }
    concurrency: infra-orphans
    timeout-minutes: 30
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      __installTools__
      - uses: ./.github/actions/infra
        with:
          command: orphans
          args: __toSearch__ --unmanaged --who
          name: all
          source: ${{ env.INFRA_SOURCE }}
          __watchSignIn__
