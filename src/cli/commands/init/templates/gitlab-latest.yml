# The branch's tip, so that a late job applies no change that has been reverted or replaced.
- |
  git fetch --quiet --depth 1 origin refs/heads/__branch__
  rm -rf .infra-latest
  git worktree add --quiet --force --detach .infra-latest FETCH_HEAD
