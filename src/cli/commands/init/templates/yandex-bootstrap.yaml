# yaml-language-server: $schema=./infra.schema.json
# What the pipeline needs: the log's bucket, keyless sign-in and its identities.
# An administrator applies this playbook. The pipeline can't, so it can't add a way to sign in as its accounts.
# Yandex can't check a job's branch. First make the settings at the top of __pipelineFile__.
apiVersion: infra/v1
metadata: { name: __bootstrap__ }

# The access that the playbooks need. After you change them, run: infra init --access
data: { access: pipeline-access.yaml }

workload:
  # The pipeline's own folder. Keep all else out of it: the roles for the log reach every bucket there.
  folder_id: __folderId__
  bucket: __bucket__
  # It only makes names unique.
  repository_id: "__repositoryId__"
  # The start of the subject in this repository's ID tokens. A refused job prints its whole subject.
  subject: __subject__

  # Your own grants, by folder and identity: { b1gexamplefolder0002: { apply-prod: [compute.images.user] } }
  additions: {}

  # Only the jobs of its GitHub environment can sign in as an identity.
  identities:
    # Everyone who can push a branch can act as this account. Give it no role that reads data or secrets.
    plan: { environment: __planEnvironment__, log_role: storage.viewer }
    # An account that applies can add to the log and overwrite a row, but can't delete one.
__appliers__
    # This account checks drift, and reads machines' metadata, which can hold secrets.
    watch: { environment: __watchEnvironment__, log_role: storage.viewer }

  # This joins the additions with the grants of pipeline-access.yaml.
  grants:
    - $loop:
        - { in: "{{ data.access.environments }}", iterator: env }
        - { in: "{{ iter.env.value.grants | default({}, true) }}", iterator: place }
        - &holders { in: "{{ iter.place.value or {} }}", iterator: holder }
        - &roles { in: "{{ iter.holder.value or [] }}", iterator: role }
      $when: "{{ iter.holder.key in workload.identities }}"
      $value: &grant { place: "{{ iter.place.key }}", identity: "{{ iter.holder.key }}", role: "{{ iter.role }}" }
    - $loop: [{ in: "{{ workload.additions or {} }}", iterator: place }, *holders, *roles]
      $value: *grant

defaults:
  stack: __bootstrap__
  reconcile: enforce
  auth: { type: yc_profile }
  settings: { folder_id: "{{ workload.folder_id }}" }
  identity: { project: "infra-{{ workload.repository_id }}", owner: pipeline }

workflow:
  # Versions keep a row that was overwritten.
  - step: log
    action: yandex.storage.bucket.ensure
    protect: true
    input:
      name: "{{ workload.bucket }}"
      versioning: enabled
      public_read: false
      public_list: false

  - step: federation
    action: yandex.iam.federation.ensure
    input:
      name: infra-{{ workload.repository_id }}
      issuer: __issuerWithoutSlash__
      jwks_url: __issuerWithoutSlash__/.well-known/jwks
      audiences: ["yandex:infra-{{ workload.repository_id }}"]
      disabled: false

  - step: accounts
    loop: "{{ workload.identities }}"
    action: yandex.iam.service_account.ensure
    input: { name: "infra-{{ item.key }}-{{ workload.repository_id }}" }

  - step: sign_in
    loop: "{{ workload.identities }}"
    action: yandex.iam.federated_credential.ensure
    replace: true
    input:
      service_account_dependency: accounts[{{ item.key }}]
      federation_dependency: federation
      external_subject_id: "{{ workload.subject }}:environment:{{ item.value.environment }}"

  # yc can't grant a role on a bucket.
  - step: log_access
    loop: "{{ workload.identities }}"
    action: yandex.iam.grant.ensure
    input:
      role: "{{ item.value.log_role }}"
      service_account_dependency: accounts[{{ item.key }}]
      folder_id: "{{ workload.folder_id }}"

  # A mistyped folder is found here, by the plan.
  - step: folders
    loop: "{{ workload.grants | map(attribute='place') }}"
    action: yandex.resourcemanager.folder.get
    settings: { folder_id: "{{ item }}" }
    input: { id: "{{ item }}" }

  - step: access
    depends_on: [folders]
    loop:
      - { in: "{{ workload.grants | map(attribute='place') }}", iterator: place }
      - in: "{{ workload.grants | selectattr('place', 'eq', iter.place) | map(attribute='identity') }}"
        iterator: identity
      - in: "{{ workload.grants | selectattr('place', 'eq', iter.place) | selectattr('identity', 'eq', iter.identity) | map(attribute='role') }}"
        iterator: role
    action: yandex.iam.grant.ensure
    input:
      role: "{{ iter.role }}"
      service_account_dependency: accounts[{{ iter.identity }}]
      folder_id: "{{ iter.place }}"

outputs:
  # The value of the repository's variable INFRA_ACCOUNTS.
  accounts: "{{ steps.accounts | map_values(attribute='resource.id') | tojson }}"
