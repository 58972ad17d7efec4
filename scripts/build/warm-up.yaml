# What the build plans to fill the code cache: a little of everything that most playbooks have.
apiVersion: noetl.io/v2
kind: Playbook
metadata: { name: warm-up }
workload:
  org_id: "123456789012"
  projects: [{ id: warm-up-dev, apis: [run.googleapis.com] }, { id: warm-up-prod, apis: [run.googleapis.com] }]
defaults:
  stack: warm-up
  reconcile: enforce
  dry_run: "{{ workload.action != 'apply' }}"
  auth: { type: gcp_adc, credential: admin, scopes: ["https://www.googleapis.com/auth/cloud-platform"] }
  guard: { require_org: organizations/123456789012 }
workflow:
  - step: folder
    desc: A folder
    tool:
      {
        kind: provider,
        provider: google,
        action: google.cloudresourcemanager.folders.ensure,
        input: { parent: "organizations/{{ workload.org_id }}", display_name: warm-up },
      }
  - step: projects
    loop: { in: "{{ workload.projects }}", iterator: project }
    tool:
      {
        kind: provider,
        provider: google,
        action: google.cloudresourcemanager.projects.ensure,
        input: { project_id: "{{ iter.project.id }}", parent: "{{ steps.folder.resource.name }}" },
      }
  - step: billing
    loop: { in: "{{ workload.projects }}", iterator: project }
    tool:
      {
        kind: provider,
        provider: google,
        action: google.cloudbilling.projects.link,
        input: { project_id: "{{ iter.project.id }}", billing_account: billingAccounts/0A1B2C-3D4E5F-6A7B8C },
      }
  - step: apis
    loop: { in: "{{ workload.projects }}", iterator: project }
    tool:
      {
        kind: provider,
        provider: google,
        action: google.serviceusage.services.enable,
        input: { project_id: "{{ iter.project.id }}", services: "{{ iter.project.apis }}" },
      }
  - step: admins
    tool:
      {
        kind: provider,
        provider: google,
        action: google.cloudresourcemanager.organizations.iam.ensure_binding,
        input: { organization: "organizations/123456789012", role: roles/browser, member: "group:admins@example.com" },
      }
  - step: look
    tool:
      {
        kind: provider,
        provider: google,
        action: google.cloudresourcemanager.folders.list,
        input: { parent: organizations/123456789012 },
      }
  - step: policy
    tool:
      kind: provider
      action: google.orgpolicy.policies.ensure
      input:
        {
          resource: organizations/123456789012,
          constraint: compute.requireOsLogin,
          spec: { rules: [{ enforce: true }] },
        }
