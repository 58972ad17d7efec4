# infra apply --confirm, with the digest of that comment. The log's lease keeps two applies apart.
# If it fails, it says so on the merge request, with GITLAB_TOKEN.
infra-__job__:
  extends: .infra__gitlabKeys__
  # It waits for infra-settings and your tests, which are in the stage test. A job with needs does so through those jobs.
  stage: deploy
  rules:
    - if: $CI_PIPELINE_SOURCE == "push" && $CI_COMMIT_BRANCH == "__branch__"
      when: manual
      allow_failure: false
  # Only jobs of this environment can sign in as its service account. Protect the environment, if your tier can.
  environment: { name: __forgeEnvironment__ }
  id_tokens:
    GITLAB_ID_TOKEN:
      aud: https://iam.googleapis.com/projects/$INFRA_PROJECT_NUMBER/locations/global/workloadIdentityPools/infra-__repositoryId__/providers/__identity__
  variables:
    INFRA_IDENTITY_PROVIDER: projects/$INFRA_PROJECT_NUMBER/locations/global/workloadIdentityPools/infra-__repositoryId__/providers/__identity__
    INFRA_SERVICE_ACCOUNT: infra-__identity__-__repositoryId__@__project__.iam.gserviceaccount.com
  # Artifacts of other jobs could bring variables and files.
  dependencies: []
  before_script:
    - *infra-install
    - export INFRA_RULES_REF=$CI_COMMIT_BEFORE_SHA
    - *infra-rules
    - *infra-modules
  timeout: 3h
  script:
    __checkOutLatest__
    - infra ci apply --name "__gitlabName__" -- __gitlabToPlan__ --preflight __applySelection__ --lock-timeout 30m --rules-from .infra-rules/infra.yaml
