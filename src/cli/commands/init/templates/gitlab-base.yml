# The base is the commit that this pipeline builds on. The branch's tip may have gained another team's merge.
- |
  base=${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-${CI_MERGE_REQUEST_DIFF_BASE_SHA:-}}
  if [ -z "$base" ]; then
    echo 'GitLab names no base for this merge request, so the changed stacks are unknown. Push a commit to it.' >&2
    exit 1
  fi
  git fetch --quiet --depth 1 origin "$base"
  rm -rf .infra-base
  git -c core.hooksPath=/dev/null worktree add --quiet --force --detach .infra-base FETCH_HEAD
# Without a merged result, this job plans the branch alone. It fails if __branch__, in .infra-rules, has changed the same stacks.
- |
  latest=
  if [ -z "${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-}" ] && [ "${CI_MERGE_REQUEST_TARGET_BRANCH_NAME:-}" = "__branch__" ]; then
    latest=.infra-rules
  fi
