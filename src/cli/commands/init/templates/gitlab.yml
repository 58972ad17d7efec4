# Plans each merge request, applies the reviewed digest after the merge, and on a schedule looks for drift and for what nobody owns.
# __bootstrap__.yaml creates the bucket and the identities.
#
# Make these settings on GitLab, once. docs/guides/gitlab.md of infra explains them.
__settings__

# Once a merge request has a pipeline of its own, GitLab checks only that one.
# These rules put the jobs that have no rules into it, so that your tests still decide the merge.
workflow:
  __noCancelling__
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
      __usualCancelling__
    __branchRule__
    - when: always
      __usualCancelling__

.infra:
  image: node:26
  # A cache of your other jobs could bring their node_modules.
  cache: []
  before_script:
    # The script sets these values, because the variables of a job or a schedule override `variables`.
    - &infra-install |
      # This overrides infra.yaml, so that a change there can't choose another log.
      export INFRA_EVENTLOG=gs://__bucket__/infra
      export INFRA_SOURCE=__source__
      # The plan and drift jobs fail while the matrix of this file lacks a stack of infra.yaml.
      export INFRA_PIPELINE=__pipelineFile__
      prefix=$(mktemp -d)
      unpack() {
        mkdir -p "$prefix/bin" "$prefix/package"
        tar -xf "$1" -C "$prefix/package" --strip-components 1 --no-same-owner
        chmod +x "$prefix/package/bin/infra.js"
        ln -s ../package/bin/infra.js "$prefix/bin/infra"
      }
      if [ -f "$INFRA_SOURCE" ]; then
        unpack "$INFRA_SOURCE"
      elif [ "${INFRA_SOURCE#./}" != "$INFRA_SOURCE" ] && [ ! -e "$INFRA_SOURCE" ]; then
        echo "$INFRA_SOURCE is not in the repository. A .gitignore may hide it: git add --force $INFRA_SOURCE" >&2
        exit 1
      elif echo "$INFRA_SOURCE" | grep -qE '^https?://.*\.(tgz|tar\.gz)($|\?)' && curl -fsSL --retry 3 -o "$prefix/infra.tgz" "$INFRA_SOURCE"; then
        unpack "$prefix/infra.tgz"
      else
        # A folder, or a URL that needs npm's credentials. npm 12 takes a URL only when told to.
        npm_config_allow_remote=all npm install --global --ignore-scripts --prefix "$prefix" -- "$INFRA_SOURCE"
      fi
      PATH=$prefix/bin:$PATH
    # Policies, exemptions, environments and `ephemeral` come from the protected branch as it was before the merge. Protect this file too.
    - export INFRA_RULES_REF=refs/heads/__branch__
    - &infra-rules |
      git fetch --quiet --depth 1 origin "$INFRA_RULES_REF"
      rm -rf .infra-rules
      # The runner's own checkout may leave a hook of Git LFS, which fails in an image without git-lfs.
      git -c core.hooksPath=/dev/null worktree add --quiet --force --detach .infra-rules FETCH_HEAD
    - &infra-modules |
      # Installs the modules that playbooks take from npm, unless you have done so, as from a private registry.
      if [ ! -e node_modules/.package-lock.json ] && grep -rqsE --include='*.y*ml' --include='*.json' \
        --exclude-dir=node_modules --exclude-dir='.?*' "^[^#]*\buse['\"]?: *['\"]?[@[:alnum:]_][^ ,]*/[^ ,]*\.(ya?ml|json)" .; then
        lock=package-lock.json
        if [ -e npm-shrinkwrap.json ]; then lock=npm-shrinkwrap.json; fi
        if [ -e "$lock" ]; then
          # npm builds a git dependency, even with --ignore-scripts.
          node -e 'JSON.parse(fs.readFileSync(0, "utf8").trim(), (key, value) => {
            if (/^(resolved|version)$/.test(key) && /^git[\w+]*[:@]|\.git$|(?<!\.tgz)#/.test(value)) {
              console.error("The lock file has a git dependency, which this job does not install. Take it from a registry.");
              process.exit(1);
            }
          })' < "$lock"
          # npm gets the settings of the protected branch, and none of the job's tokens.
          if [ -d .infra-rules ]; then rm -f .npmrc; fi
          if [ -f .infra-rules/.npmrc ]; then cp .infra-rules/.npmrc .npmrc; fi
          # npm 10 runs a workspace's prepare script despite --ignore-scripts, so its shell is one that does nothing.
          env -i PATH="$PATH" HOME="$HOME" HTTPS_PROXY="${HTTPS_PROXY:-${https_proxy:-}}" NO_PROXY="${NO_PROXY:-${no_proxy:-}}" \
            NODE_EXTRA_CA_CERTS="${NODE_EXTRA_CA_CERTS:-}" npm_config_allow_git=none \
            npm ci --ignore-scripts --script-shell=true --git=false --no-audit --no-fund
        else
          echo "A playbook uses an npm module, but the repository's root has no package-lock.json. Nothing is installed." >&2
        fi
      fi

.infra-matrix:
  extends: .infra
  parallel: &infra-matrix
    # One line for each comment.
    # __matrixNote__
    matrix:
      __gitlabMatrix__

# Whoever starts a manual job, or owns a schedule, may give it variables, and some of those run code: BASH_ENV, NODE_OPTIONS.
# Only the project's setting prevents that. So the apply and nightly jobs start only after this job has seen the setting.
infra-settings:
  image: node:26
  # Scope the protected variable GITLAB_SETTINGS_TOKEN to this environment.
  environment: { name: infra-settings, action: verify }
  variables: { GIT_STRATEGY: none }
  before_script: []
  rules:
    - if: $CI_PIPELINE_SOURCE == "push" && $CI_COMMIT_BRANCH == "__branch__"
    - if: $CI_PIPELINE_SOURCE == "schedule"
  timeout: 10m
  script:
    - |
      project=$(curl --silent --show-error --fail --retry 3 --header "PRIVATE-TOKEN: ${GITLAB_SETTINGS_TOKEN:-$GITLAB_TOKEN}" "$CI_API_V4_URL/projects/$CI_PROJECT_ID") || project={}
      case $(printf %s "$project" | node -p '
        const project = JSON.parse(fs.readFileSync(0));
        project.restrict_user_defined_variables === false ? "anybody" : project.ci_pipeline_variables_minimum_override_role || ""') in
        no_one_allowed) ;;
        '')
          echo 'The setting "Minimum role to use pipeline variables" could not be read. Set GITLAB_SETTINGS_TOKEN to a token with the role Maintainer and the scope read_api.' >&2
          exit 1 ;;
        *)
          echo 'Pipeline variables could change what infra runs. Under Settings > CI/CD > Variables, set "Minimum role to use pipeline variables" to "No one allowed". Then run this job again.' >&2
          exit 1 ;;
      esac
    __checkOutdatedJobs__

# A fork's merge request is planned offline, without sign-in. The plan is in the job's log.
infra-fork:
  extends: .infra-matrix
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event" && $CI_MERGE_REQUEST_SOURCE_PROJECT_ID != $CI_MERGE_REQUEST_PROJECT_ID
  timeout: 10m
  script:
    - infra ci plan --name "$STACK" -- __gitlabToPlan__ --untrusted --rules-from .infra-rules/infra.yaml

# infra plan, by the read-only identity. The result is one comment, updated in place.
infra-plan:
  extends: .infra-matrix
  # Scope the variable GITLAB_TOKEN to the environments infra-*, so that no other job gets it.
  environment: { name: infra-plan, action: verify }
  id_tokens:
    GITLAB_ID_TOKEN:
      aud: https://iam.googleapis.com/projects/$INFRA_PROJECT_NUMBER/locations/global/workloadIdentityPools/infra-__repositoryId__/providers/plan
  variables:
    INFRA_IDENTITY_PROVIDER: projects/$INFRA_PROJECT_NUMBER/locations/global/workloadIdentityPools/infra-__repositoryId__/providers/plan
    INFRA_SERVICE_ACCOUNT: infra-plan-__repositoryId__@__project__.iam.gserviceaccount.com
  timeout: 30m
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event" && $CI_MERGE_REQUEST_SOURCE_PROJECT_ID == $CI_MERGE_REQUEST_PROJECT_ID
  interruptible: true
  script:
    __checkOutBase__
    - infra ci plan --name "$STACK" -- __gitlabToPlan__ __planSelection__ --rules-from .infra-rules/infra.yaml

__applyJobs__
# Only a schedule for the protected branch can sign in as the nightly jobs' service account.
.infra-nightly:
  extends: .infra
  environment: { name: infra-watch, action: verify }
  id_tokens:
    GITLAB_ID_TOKEN:
      aud: https://iam.googleapis.com/projects/$INFRA_PROJECT_NUMBER/locations/global/workloadIdentityPools/infra-__repositoryId__/providers/watch
  variables:
    INFRA_IDENTITY_PROVIDER: projects/$INFRA_PROJECT_NUMBER/locations/global/workloadIdentityPools/infra-__repositoryId__/providers/watch
    INFRA_SERVICE_ACCOUNT: infra-watch-__repositoryId__@__project__.iam.gserviceaccount.com
  timeout: 30m
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  needs: [infra-settings]
  before_script:
    - *infra-install
    - *infra-modules

# Runs infra drift. It opens an issue with the changes and their authors, and closes it when the drift is gone.
# It also plans, to find merges that were never applied. So it needs the variables and builds of the plan job.
infra-drift:
  extends: .infra-nightly
  parallel: *infra-matrix
  resource_group: infra-drift-$STACK
  script:
    - infra ci drift --name "$STACK" -- __gitlabToCheck__ --who --unapplied

# Runs infra orphans --unmanaged, once for all stacks. It keeps an issue open while their projects have resources that no stack owns.
infra-orphans:
  extends: .infra-nightly
  resource_group: infra-orphans
  script:
    - infra ci orphans --name all -- __toSearch__ --unmanaged --who
__previewJobs__