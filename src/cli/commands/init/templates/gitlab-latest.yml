# The branch's tip, so that a late job applies no change that has been reverted or replaced.
# If you add builds or submodules to this job, add them to this checkout too.
- |
  git fetch --quiet --depth 1 origin refs/heads/__branch__
  rm -rf .infra-latest
  git -c core.hooksPath=/dev/null worktree add --quiet --force --detach .infra-latest FETCH_HEAD
