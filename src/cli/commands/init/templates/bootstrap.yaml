# yaml-language-server: $schema=./infra.schema.json
# What the pipeline needs: the log's bucket, keyless sign-in and its identities.
# An administrator applies this playbook. The pipeline can't, so it can't widen its own access.
apiVersion: infra/v1
metadata: { name: __bootstrap__ }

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
  apis: [apikeys, cloudasset, cloudresourcemanager, iam, iamcredentials, logging, pubsub, storage, sts]

  # project_roles hold only in this project, and cover the example playbook. Grant them in each other project of your stacks too.
  # docs/guides/pipeline-roles.md of infra has the roles for a whole service.
  identities:
    # Everyone who can push a branch can act as this account. Give it no role that reads data or secrets.
    plan:
      project_roles: [roles/browser, roles/pubsub.viewer]
      log_roles: [roles/storage.objectViewer]
      conditions:
        - __planCondition__
    # An account that applies can add to the log, but can't replace or delete any of it.
    # Environments that share a project can change each other's resources. So give each its own, and its account roles only there.
__appliers__
    # Logs can hold secrets, so only scheduled runs of the branch can act as this account, which checks drift.
    # It also finds what nobody owns: cloudasset.viewer searches, securityReviewer lists, and compute.viewer tells a
    # person's machine or snapshot from one that Google made.
    watch:
      project_roles:
        - roles/browser
        - roles/pubsub.viewer
        - roles/iam.securityReviewer
        - roles/logging.viewer
        - roles/cloudasset.viewer
        - roles/compute.viewer
        - roles/serviceusage.serviceUsageConsumer
      log_roles: [roles/storage.objectViewer]
      conditions:
        - __watchCondition__
__previewValues__
defaults:
  stack: __bootstrap__
  project: "{{ workload.project }}"
  reconcile: enforce
  dropped_fields: clear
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
    loop: { in: "{{ workload.apis }}", iterator: api }
    action: google.serviceusage.services.enable
    input: { service_name: "{{ iter.api }}.googleapis.com" }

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
    loop: &identities { in: "{{ workload.identities }}", iterator: identity }
    action: google.iam.workloadIdentityPools.providers.ensure
    input:
      pool: infra-{{ workload.repository_id }}
      name: "{{ iter.identity.key }}"
      oidc: { issuerUri: __issuer__ }
      attributeCondition: assertion.__idClaim__ == '{{ workload.repository_id }}' && {{ iter.identity.value.conditions | join(' && ') }}
      attributeMapping:
        google.subject: "'{{ iter.identity.key }}:' + assertion.__runClaim__"
        attribute.identity: "'{{ iter.identity.key }}-' + assertion.__idClaim__"

  - step: accounts
    loop: *identities
    action: google.iam.serviceAccounts.ensure
    input: { name: "infra-{{ iter.identity.key }}-{{ workload.repository_id }}" }

  - step: sign_in
    depends_on: [pool]
    loop: *identities
    action: google.iam.bindings.ensure
    input:
      resource: //iam.googleapis.com/{{ steps.accounts[iter.identity.key].resource.name }}
      role: roles/iam.workloadIdentityUser
      member: principalSet://iam.googleapis.com/projects/{{ steps.project.resource.projectNumber }}/locations/global/workloadIdentityPools/infra-{{ workload.repository_id }}/attribute.identity/{{ iter.identity.key }}-{{ workload.repository_id }}

  - step: log_access
    loop: *identities
    action: google.iam.bindings.ensure
    input:
      resource: "{{ steps.log.resource }}"
      roles: "{{ iter.identity.value.log_roles }}"
      member: "{{ steps.accounts[iter.identity.key].resource.member }}"

  - step: project_access
    loop: *identities
    action: google.cloudresourcemanager.projects.iam.ensure_binding
    input:
      roles: "{{ iter.identity.value.project_roles }}"
      member: "{{ steps.accounts[iter.identity.key].resource.member }}"
__previewSteps__
outputs:
  # The value of the repository's variable INFRA_PROJECT_NUMBER.
  project_number: "{{ steps.project.resource.projectNumber }}"
