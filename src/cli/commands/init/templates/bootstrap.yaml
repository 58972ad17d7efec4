# yaml-language-server: $schema=./infra.schema.json
# What the pipeline needs: the log's bucket, keyless sign-in and its identities.
# An administrator applies this playbook. The pipeline can't, so it can't widen its own access.
apiVersion: infra/v1
metadata: { name: __bootstrap__ }

# The access that the playbooks need. After you change them, run: infra init --access
data: { access: pipeline-access.yaml }

workload:
  project: __project__
  # For an existing project this must be its present parent, or the plan shows a move.
  parent: __parent__
  # Leave it null if the project already has billing.
  billing_account: __billingAccount__
  bucket: __bucket__
  location: __location__
  # A name can pass to a stranger when a repository is renamed or deleted. The id can't.
  repository_id: "__repositoryId__"
  # Google wants apikeys and cloudasset in the caller's own project, even for a search of another one.
  apis: [apikeys, cloudasset, cloudresourcemanager, iam, iamcredentials, logging, storage, sts]

  # infra init --access reads the next three values, and never changes this file.
  # The organisation's number. It holds the custom role that reads new projects.
  organization: __organization__
  # The projects that a playbook declares with a parent, although they exist already.
  existing_projects: []
  # Your own grants, by resource and identity: { projects/acme-images: { apply-prod: [roles/compute.imageUser] } }
  additions: {}

  identities:
    # Everyone who can push a branch can act as this account. Give it no role that reads data or secrets.
    plan:
      log_roles: [roles/storage.objectViewer]
      conditions:
        - __planCondition__
    # An account that applies can add to the log, but can't replace or delete any of it.
__appliers__
    # Logs can hold secrets, so only scheduled runs of the branch can act as this account, which checks drift.
    watch:
      log_roles: [roles/storage.objectViewer]
      conditions:
        - __watchCondition__
__previewValues__
  # The rest joins the values above with those of pipeline-access.yaml.
  enabled:
    - $loop: { in: "{{ workload.apis }}", iterator: api }
      $value: { project: "{{ workload.project }}", api: "{{ iter.api }}.googleapis.com" }
    # The nightly search lists Cloud SQL through this project too. Without billing_account, add sqladmin to apis.
    - $when: "{{ workload.billing_account is not none }}"
      $value: { project: "{{ workload.project }}", api: sqladmin.googleapis.com }
    - $loop:
        - &environments { in: "{{ data.access.environments }}", iterator: env }
        - { in: "{{ iter.env.value.apis | default({}, true) }}", iterator: project }
        - { in: "{{ iter.project.value or [] }}", iterator: api }
      $value: { project: "{{ iter.project.key }}", api: "{{ iter.api }}" }
  reads:
    - $loop:
        - *environments
        - { in: "{{ iter.env.value.reads | default({}, true) }}", iterator: role }
        - { in: "{{ iter.role.value or [] }}", iterator: permission }
      $value: { role: "{{ iter.role.key }}", permission: "{{ iter.permission }}" }
  grants:
    - $loop:
        - *environments
        - { in: "{{ iter.env.value.grants | default({}, true) }}", iterator: place }
        - &holders { in: "{{ iter.place.value or {} }}", iterator: holder }
        - &roles { in: "{{ iter.holder.value or [] }}", iterator: role }
      $when: "{{ iter.holder.key in workload.identities or iter.holder.key == 'preview' and workload.preview is defined }}"
      $value: &grant { place: "{{ iter.place.key }}", identity: "{{ iter.holder.key }}", role: "{{ iter.role }}" }
    - $loop: [{ in: "{{ workload.additions or {} }}", iterator: place }, *holders, *roles]
      $value: *grant

defaults:
  stack: __bootstrap__
  project: "{{ workload.project }}"
  reconcile: enforce
  auth: { type: gcp_adc }

workflow:
  - step: project
    action: google.cloudresourcemanager.projects.ensure
    input: { project_id: "{{ infra.project }}", parent: "{{ workload.parent }}" }

  - step: billing
    when: "{{ workload.billing_account is not none }}"
    action: google.cloudbilling.projects.link
    input: { billing_account: "{{ workload.billing_account }}" }

  - step: apis
    loop: "{{ workload.enabled | map(attribute='project') }}"
    action: google.serviceusage.services.enable
    input:
      project_id: "{{ item }}"
      services: "{{ workload.enabled | selectattr('project', 'eq', item) | map(attribute='api') | unique }}"

  - step: log
    action: google.storage.buckets.ensure
    protect: true
    input:
      name: "{{ workload.bucket }}"
      location: "{{ workload.location }}"
      versioning: { enabled: true }
      iamConfiguration: { uniformBucketLevelAccess: { enabled: true }, publicAccessPrevention: enforced }

  - step: pool
    action: google.iam.workloadIdentityPools.ensure
    input: { name: "infra-{{ workload.repository_id }}" }

  # Each provider admits the jobs that meet all its conditions, and marks them with its identity's name.
  - step: providers
    loop: "{{ workload.identities }}"
    action: google.iam.workloadIdentityPools.providers.ensure
    input:
      pool: infra-{{ workload.repository_id }}
      name: "{{ item.key }}"
      oidc: { issuerUri: __issuer__ }
      attributeCondition: assertion.__idClaim__ == '{{ workload.repository_id }}' && {{ item.value.conditions | join(' && ') }}
      attributeMapping:
        google.subject: "'{{ item.key }}:' + assertion.__runClaim__"
        attribute.identity: "'{{ item.key }}-' + assertion.__idClaim__"

  - step: accounts
    loop: "{{ workload.identities }}"
    action: google.iam.serviceAccounts.ensure
    input: { name: "infra-{{ item.key }}-{{ workload.repository_id }}" }

  - step: sign_in
    depends_on: [pool]
    loop: "{{ workload.identities }}"
    action: google.iam.bindings.ensure
    input:
      resource: //iam.googleapis.com/{{ steps.accounts[item.key].resource.name }}
      role: roles/iam.workloadIdentityUser
      member: principalSet://iam.googleapis.com/projects/{{ steps.project.resource.projectNumber }}/locations/global/workloadIdentityPools/infra-{{ workload.repository_id }}/attribute.identity/{{ item.key }}-{{ workload.repository_id }}

  - step: log_access
    loop: "{{ workload.identities }}"
    action: google.iam.bindings.ensure
    input:
      resource: "{{ steps.log.resource }}"
      roles: "{{ item.value.log_roles }}"
      member: "{{ steps.accounts[item.key].resource.member }}"

  - step: readers
    loop: "{{ workload.reads | map(attribute='role') }}"
    action: google.iam.roles.ensure
    input:
      name: "{{ item }}"
      title: Reads the settings that infra plans
      includedPermissions: "{{ workload.reads | selectattr('role', 'eq', item) | map(attribute='permission') | unique | sort }}"

  - step: access
    loop:
      - { in: "{{ workload.grants | map(attribute='place') }}", iterator: place }
      - in: "{{ workload.grants | selectattr('place', 'eq', iter.place) | map(attribute='identity') }}"
        iterator: identity
    action: google.iam.bindings.ensure
    input:
      resource: "{{ iter.place }}"
      roles: "{{ workload.grants | selectattr('place', 'eq', iter.place) | selectattr('identity', 'eq', iter.identity) | map(attribute='role') | unique }}"
      member: serviceAccount:infra-{{ iter.identity }}-{{ workload.repository_id }}@{{ infra.project }}.iam.gserviceaccount.com
__previewSteps__
outputs:
  # The value of the repository's variable INFRA_PROJECT_NUMBER.
  project_number: "{{ steps.project.resource.projectNumber }}"
