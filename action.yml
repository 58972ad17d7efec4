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
    - name: Look for Node 26
      id: node
      shell: bash
      run: |
        if ! node -e 'process.exit(parseInt(process.versions.node) >= 26 ? 0 : 1)' 2> /dev/null; then
          echo "path=$PATH" >> "$GITHUB_OUTPUT"
        fi
    - if: steps.node.outputs.path
      uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
      # This job holds credentials, and another job may have written the cache.
      with: { node-version: 26, package-manager-cache: false }
      # That action runs yarn --version, and the repository's files could name another program as yarn.
      env: { YARN_IGNORE_PATH: 1, COREPACK_ENABLE_PROJECT_SPEC: 0 }
    - name: Install infra
      shell: bash
      env:
        SOURCE: ${{ inputs.source }}
        JOB_PATH: ${{ steps.node.outputs.path }}
      run: |
        # Your later steps keep their own Node. Only this step and infra use the one that was set up above.
        if [ -n "${JOB_PATH:-}" ]; then echo "$JOB_PATH" >> "$GITHUB_PATH"; fi
        prefix=$RUNNER_TEMP/infra
        rm -rf "${prefix:?}/bin/infra" "${prefix:?}/package"
        unpack() {
          mkdir -p "$prefix/bin" "$prefix/package"
          tar -xf "$1" -C "$prefix/package" --strip-components 1 --no-same-owner
          chmod +x "$prefix/package/bin/infra.js"
          ln -s ../package/bin/infra.js "$prefix/bin/infra"
        }
        if [ -z "$SOURCE" ]; then
          (cd "$GITHUB_ACTION_PATH" && npm ci --include=dev --ignore-scripts && npm run build)
          mkdir -p "$prefix/bin"
          ln -s "$GITHUB_ACTION_PATH/bin/infra.js" "$prefix/bin/infra"
        elif [ -f "$SOURCE" ]; then
          unpack "$SOURCE"
        elif [[ "$SOURCE" == ./* && ! -e "$SOURCE" ]]; then
          echo "$SOURCE is not in the repository. A .gitignore may hide it: git add --force $SOURCE" >&2
          exit 1
        elif [[ "$SOURCE" =~ ^https?://.*\.(tgz|tar\.gz)($|\?) ]] && curl -fsSL --retry 3 -o "$prefix.tgz" "$SOURCE"; then
          unpack "$prefix.tgz"
        else
          # A folder, git, or a URL that needs npm's credentials. npm 12 takes the last two only when told to.
          npm_config_allow_remote=all npm_config_allow_git=all \
            npm install --global --ignore-scripts --prefix "$prefix" -- "$SOURCE"
        fi
        if [ -n "${JOB_PATH:-}" ]; then
          program=$(realpath "$prefix/bin/infra")
          rm "$prefix/bin/infra"
          printf '#!/usr/bin/env bash\nexec %q %q "$@"\n' "$(command -v node)" "$program" > "$prefix/bin/infra"
          chmod +x "$prefix/bin/infra"
        fi
        echo "$prefix/bin" >> "$GITHUB_PATH"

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
