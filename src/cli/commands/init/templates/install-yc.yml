name: yc
description: Install one version of the Yandex Cloud CLI, with a profile that has no credentials.

runs:
  using: composite
  steps:
    - name: Install yc
      shell: bash
      env:
        # Take 1.46.0 or later: infra runs several yc at once, which earlier versions can fail on.
        VERSION: 1.48.0
        # Record the file's SHA-256 here, and jobs run no other file. Until then, each job prints it.
        SHA256: ""
      run: |
        folder=$RUNNER_TEMP/yc
        mkdir -p "$folder"
        curl -fsSL --retry 3 -o "$folder/yc" "https://storage.yandexcloud.net/yandexcloud-yc/release/$VERSION/linux/amd64/yc"
        found=$(sha256sum "$folder/yc" | cut -d ' ' -f 1)
        if [ -z "$SHA256" ]; then
          echo "yc $VERSION is not checked. Record its checksum as SHA256 in .github/actions/yc/action.yml: $found"
        elif [ "$found" != "$(echo "$SHA256" | tr A-F a-f)" ]; then
          echo "yc $VERSION has the checksum $found, but .github/actions/yc/action.yml records $SHA256. It was not run." >&2
          exit 1
        fi
        chmod 755 "$folder/yc"
        echo "$folder" >> "$GITHUB_PATH"
        # A runner of your own may have the profile from an earlier job.
        "$folder/yc" config profile create default || "$folder/yc" config profile activate default
        # yc init would set this. Without it, yc serverless fails.
        "$folder/yc" config set endpoint api.cloud.yandex.net:443
