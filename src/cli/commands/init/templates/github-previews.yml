# Applies the stack pr-<number> for each pull request of this repository, and destroys it when that is closed.
# Nobody has reviewed what these jobs run. So they have their own identity, project and log, from __bootstrap__.yaml.
name: infra previews

on:
  pull_request:
    branches: ["__branch__"]
    types: [opened, reopened, synchronize, closed]

permissions: {}

# A run is never cancelled, because it may be in the middle of a write.
concurrency: infra-preview-${{ github.event.pull_request.number }}

env:
  # A preview can write any fact to this log, so no other job reads it.
  INFRA_EVENTLOG: gs://__previewBucket__/infra
  INFRA_POOL: projects/${{ vars.INFRA_PROJECT_NUMBER }}/locations/global/workloadIdentityPools/infra-__repositoryId__
  INFRA_SOURCE: __source__

jobs:
  preview:
    if: github.event.action != 'closed' && github.event.pull_request.head.repo.full_name == github.repository
    permissions: { contents: read, id-token: write, pull-requests: write }
    timeout-minutes: 180
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      # Policies, exempt and ephemeral come from the protected branch.
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { ref: "${{ github.base_ref }}", path: .infra-rules, persist-credentials: false }
      - uses: ./.github/actions/infra
        with:
          command: preview
          args: --preflight --lock-timeout 30m --rules-from .infra-rules/infra.yaml
          source: ${{ env.INFRA_SOURCE }}
          identity-provider: ${{ env.INFRA_POOL }}/providers/preview
          service-account: infra-preview-__repositoryId__@__project__.iam.gserviceaccount.com

  # The log says what to delete, so the branch may be gone by now.
  destroy:
    if: github.event.action == 'closed' && github.event.pull_request.head.repo.full_name == github.repository
    permissions: { contents: read, id-token: write, pull-requests: write }
    timeout-minutes: 180
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false, ref: "__branch__" }
      # After a merge, the protected branch has the pull request's own rules. Those before it count.
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          ref: ${{ github.event.pull_request.merged && github.event.pull_request.base.sha || github.base_ref }}
          path: .infra-rules
          persist-credentials: false
      - uses: ./.github/actions/infra
        with:
          command: destroy
          args: --lock-timeout 30m --rules-from .infra-rules/infra.yaml
          source: ${{ env.INFRA_SOURCE }}
          identity-provider: ${{ env.INFRA_POOL }}/providers/preview
          service-account: infra-preview-__repositoryId__@__project__.iam.gserviceaccount.com
