# Plans each pull request, and applies the reviewed digest after the merge. infra-drift.yml has the nightly checks.
# __bootstrap__.yaml creates the bucket and the identities.
# The matrices have one line for each comment: keep them alike, also in infra-drift.yml. __matrixNote__
# The second checkout is the protected branch before the merge: policies, exempt, environments and ephemeral come from there. Protect this file too.
#
# Make these settings on GitHub, once. __settingsPage__ of infra explains them.
__settings__
name: infra

on:
  pull_request:
    branches: ["__branch__"]
  merge_group:
    branches: ["__branch__"]
  push:
    branches: ["__branch__"]

permissions: {}

env:
  # This overrides infra.yaml, so that a change there can't choose another log.
  INFRA_EVENTLOG: __logUrl__
  __signInVariables__
  INFRA_SOURCE: __source__
  # The plan job fails while a matrix of this file lacks a stack of infra.yaml.
  INFRA_PIPELINE: __pipelineFile__

jobs:
  # A fork's pull request is planned offline, without sign-in. The plan is in the job's summary.
  fork:
    name: fork (${{ matrix.stack }})
    if: github.event_name == 'pull_request' && github.event.pull_request.head.repo.full_name != github.repository
    permissions: { contents: read }
    strategy:
      fail-fast: false
      matrix:
        include:
          __githubMatrix__
    timeout-minutes: 10
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { ref: "${{ github.base_ref }}", path: .infra-rules, persist-credentials: false }
      - uses: ./.github/actions/infra
        with:
          command: plan
          args: __githubToPlan__ --untrusted --rules-from .infra-rules/infra.yaml
          name: ${{ matrix.stack }}
          source: ${{ env.INFRA_SOURCE }}

  # infra plan, by the read-only identity. The result is one comment, updated in place.
  # Make this job a required check. In a merge queue, it fails if the plan is no longer the reviewed one.
  plan:
    name: plan (${{ matrix.stack }})
    if: github.event_name == 'merge_group' || (github.event_name == 'pull_request' && github.event.pull_request.head.repo.full_name == github.repository)
    __planKeys__
    permissions: { __checkPermissions__, pull-requests: write }
    strategy:
      fail-fast: false
      matrix:
        include:
          __githubMatrix__
    concurrency:
      group: infra-plan-${{ matrix.stack }}-${{ github.ref }}
      cancel-in-progress: true
    timeout-minutes: 30
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { fetch-depth: 2, persist-credentials: false }
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { ref: "${{ github.event.merge_group.base_sha || github.base_ref }}", path: .infra-rules, persist-credentials: false }
      __checkOutBase__
      __installTools__
      - uses: ./.github/actions/infra
        with:
          command: plan
          args: __githubToPlan__ __planSelection__ --rules-from .infra-rules/infra.yaml
          name: ${{ matrix.stack }}
          source: ${{ env.INFRA_SOURCE }}
          __planSignIn__

__applyJobs__