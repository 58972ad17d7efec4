  # infra apply --confirm, with the digest of that comment. The log's lease keeps two applies apart.
  # If it fails, it says so on the merged pull request.
  __job__:
    name: apply (__githubName__)
    if: github.event_name == 'push'
    # Only jobs of this environment can sign in as its service account. Give the environment required reviewers, if your plan has them.
    environment: __forgeEnvironment__
    permissions: { contents: read, id-token: write, pull-requests: write }__githubKeys__
    timeout-minutes: 180
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { ref: "${{ github.event.before }}", path: .infra-rules, persist-credentials: false }
      __checkOutLatest__
      __installTools__
      - uses: ./.github/actions/infra
        with:
          command: apply
          args: __githubToPlan__ __applySelection__ __applyFlags__ --rules-from .infra-rules/infra.yaml
          name: "__githubName__"
          source: ${{ env.INFRA_SOURCE }}
          __applySignIn__
