# The branch's tip, so that a late job applies no change that has been reverted or replaced.
# If you add builds or submodules to this job, add them to this checkout too.
- uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
  with: { ref: "refs/heads/__branch__", path: .infra-latest, persist-credentials: false }
