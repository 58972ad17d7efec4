# A newer merge does not apply an older one's stacks. Only a push checks this, so that the nightly jobs still run.
- |
  if [ "$CI_PIPELINE_SOURCE" = push ] && [ "$(printf %s "$project" | node -p 'String(JSON.parse(fs.readFileSync(0)).ci_forward_deployment_enabled)')" = true ]; then
    echo 'GitLab would drop the apply job of an older merge. Under Settings > CI/CD > General pipelines, turn "Prevent outdated deployment jobs" off. Then run this job again.' >&2
    exit 1
  fi
