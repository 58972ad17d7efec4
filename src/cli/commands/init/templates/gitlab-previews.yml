
# The stack pr-<number> for each merge request of this project. GitLab stops its environment at the merge or the close.
# Nobody has reviewed what these jobs run. So they have their own identity, project and log, from __bootstrap__.yaml.
.infra-preview:
  extends: .infra
  stage: deploy
  needs: []
  resource_group: infra-preview-$CI_MERGE_REQUEST_IID
  id_tokens:
    GITLAB_ID_TOKEN:
      aud: https://iam.googleapis.com/projects/$INFRA_PROJECT_NUMBER/locations/global/workloadIdentityPools/infra-__repositoryId__/providers/preview
  variables:
    INFRA_IDENTITY_PROVIDER: projects/$INFRA_PROJECT_NUMBER/locations/global/workloadIdentityPools/infra-__repositoryId__/providers/preview
    INFRA_SERVICE_ACCOUNT: infra-preview-__repositoryId__@__project__.iam.gserviceaccount.com
  before_script:
    - *infra-install
    # A preview can write any fact to this log, so no other job reads it.
    - export INFRA_EVENTLOG=gs://__previewBucket__/infra
    - export INFRA_RULES_REF=refs/heads/__branch__
    - *infra-rules
    - *infra-modules
  timeout: 3h

infra-preview:
  extends: .infra-preview
  environment: { name: infra-preview/$CI_MERGE_REQUEST_IID, on_stop: infra-preview-destroy }
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event" && $CI_MERGE_REQUEST_SOURCE_PROJECT_ID == $CI_MERGE_REQUEST_PROJECT_ID && $CI_MERGE_REQUEST_EVENT_TYPE != "merge_train"
  script:
    - infra ci preview -- --preflight --lock-timeout 30m --rules-from .infra-rules/infra.yaml

# The log says what to delete, so the branch may be gone by now.
infra-preview-destroy:
  extends: .infra-preview
  environment: { name: infra-preview/$CI_MERGE_REQUEST_IID, action: stop }
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event" && $CI_MERGE_REQUEST_SOURCE_PROJECT_ID == $CI_MERGE_REQUEST_PROJECT_ID && $CI_MERGE_REQUEST_EVENT_TYPE != "merge_train"
      when: manual
      allow_failure: true
  script:
    # After a merge, the protected branch has the merge request's own rules. Those at the start of its pipeline count.
    - |
      git fetch --quiet --depth 10000 origin "$INFRA_RULES_REF"
      rules=$(git rev-list -1 --first-parent --before="$CI_PIPELINE_CREATED_AT" FETCH_HEAD)
      # A fast-forward keeps the dates of its commits.
      if git merge-base --is-ancestor "${CI_MERGE_REQUEST_SOURCE_BRANCH_SHA:-$CI_COMMIT_SHA}" "$rules"; then
        rules=$CI_MERGE_REQUEST_DIFF_BASE_SHA
      fi
      git -C .infra-rules -c core.hooksPath=/dev/null checkout --quiet --detach "$rules"
    - infra ci destroy -- --lock-timeout 30m --rules-from .infra-rules/infra.yaml
