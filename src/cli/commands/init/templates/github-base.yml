# The base is the commit that this test merge was made on. The branch's tip may have gained another team's merge.
- name: Check out the base
  if: github.event_name == 'pull_request'
  run: |
    rm -rf .infra-base
    git worktree add --quiet --force --detach .infra-base 'HEAD^1'
