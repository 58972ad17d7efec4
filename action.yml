name: infra
description: Plan a pull request, apply the reviewed digest, report drift and unowned resources, or run a preview.

inputs:
  command:
    description: plan, apply, drift, orphans, preview or destroy.
    required: true
  args:
    description: The stack or playbooks and the flags, separated by white space. Quotes and patterns have no meaning.
    required: true
  name:
    description: Names the comment and the issue. Give each stack its own.
    default: default
  identity-provider:
    description: The full name of a workload identity provider. Without one, infra uses the job's own credentials.
  service-account:
    description: The account to act as, with identity-provider.
  digest:
    description: For apply. By default it is the digest in the comment of the merged pull request.
  source:
    description: The path or URL of a tarball that npm pack made of infra. By default the Action's own repository is built.

outputs:
  digest:
    description: The digest of a live plan.
    value: ${{ steps.infra.outputs.digest }}

runs:
  using: composite
  steps:
    - name: Install infra
      shell: bash
      env:
        SOURCE: ${{ inputs.source }}
      run: |
        if [ -z "$SOURCE" ]; then
          (cd "$GITHUB_ACTION_PATH" && npm ci --include=dev --ignore-scripts && npm run build)
          mkdir -p "$RUNNER_TEMP/infra/bin"
          ln -sf "$GITHUB_ACTION_PATH/bin/infra.js" "$RUNNER_TEMP/infra/bin/infra"
        elif [[ "$SOURCE" == ./* && ! -e "$SOURCE" ]]; then
          echo "$SOURCE is not in the repository. A .gitignore may hide it: git add --force $SOURCE" >&2
          exit 1
        else
          # npm 12 installs from a URL or from git only when told to.
          npm_config_allow_remote=all npm_config_allow_git=all \
            npm install --global --ignore-scripts --prefix "$RUNNER_TEMP/infra" -- "$SOURCE"
        fi
        echo "$RUNNER_TEMP/infra/bin" >> "$GITHUB_PATH"
    - name: Run infra
      id: infra
      shell: bash
      # Inputs reach the shell as variables, never as part of the script.
      env:
        COMMAND: ${{ inputs.command }}
        ARGS: ${{ inputs.args }}
        NAME: ${{ inputs.name }}
        DIGEST: ${{ inputs.digest }}
        INFRA_IDENTITY_PROVIDER: ${{ inputs.identity-provider }}
        INFRA_SERVICE_ACCOUNT: ${{ inputs.service-account }}
        GITHUB_TOKEN: ${{ !contains(inputs.args, '--untrusted') && github.token || '' }}
      # With exec, infra gets the signal when the job is cancelled.
      run: |
        read -r -a args <<< "${ARGS//$'\n'/ }"
        exec infra ci "$COMMAND" --name "$NAME" ${DIGEST:+--confirm "$DIGEST"} -- "${args[@]}"
