# What is live in organizations/123456789012, as infra import found it.
# Read it before you commit it: a script, variable or other free text may hold a secret.
#
# Its plan changes nothing. To record that the stack owns these resources, run:
#   infra adopt <this file>
# Review it, then run it again with --confirm <digest>
# An apply alone manages their fields, but destroy and prunes then won't delete them.
#
# Left out: projects pending deletion (1)
#   acme-old-prod
#
# Left out: grants to Google's service agents (2)
#   roles/logging.serviceAgent for serviceAccount:service-org-123456789012@gcp-sa-logging.iam.gserviceaccount.com on organizations/123456789012
#   roles/editor for serviceAccount:555@cloudservices.gserviceaccount.com on projects/acme-dns-prod
#
# Left out: grants to deleted members (1)
#   roles/resourcemanager.folderAdmin for deleted:user:gone@example.com?uid=1 on organizations/123456789012
#
# This covers only some kinds. Not searched: all other kinds (--kind all searches for them).
apiVersion: noetl.io/v2
kind: Playbook
metadata:
  name: import-organizations-123456789012-d1aeb6
defaults:
  stack: imported
  reconcile: enforce
  auth:
    type: gcp_adc
    scopes:
      - https://www.googleapis.com/auth/cloud-platform
workflow:
  # Folders
  - step: folder_10_platform
    tool:
      kind: provider
      provider: google
      action: google.cloudresourcemanager.folders.ensure
      input:
        parent: organizations/123456789012
        display_name: 10-platform
  - step: folder_10_platform_prod
    tool:
      kind: provider
      provider: google
      action: google.cloudresourcemanager.folders.ensure
      input:
        parent: "{{ steps.folder_10_platform.resource.name }}"
        display_name: prod
  - step: folder_20_data
    tool:
      kind: provider
      provider: google
      action: google.cloudresourcemanager.folders.ensure
      input:
        parent: organizations/123456789012
        display_name: 20-data
  - step: folder_20_data_prod
    tool:
      kind: provider
      provider: google
      action: google.cloudresourcemanager.folders.ensure
      input:
        parent: "{{ steps.folder_20_data.resource.name }}"
        display_name: prod

  # Project acme-etl-dev
  - step: project_acme_etl_dev
    tool:
      kind: provider
      provider: google
      action: google.cloudresourcemanager.projects.ensure
      input:
        project_id: acme-etl-dev
        parent: organizations/123456789012
        display_name: acme-etl-dev

  # Project acme-dns-prod
  - step: project_acme_dns_prod
    tool:
      kind: provider
      provider: google
      action: google.cloudresourcemanager.projects.ensure
      input:
        project_id: acme-dns-prod
        parent: "{{ steps.folder_10_platform_prod.resource.name }}"
        display_name: Acme DNS
        labels:
          env: prod
          legacy: "no"
          code: "0123"
          empty: ""
  - step: billing_acme_dns_prod
    tool:
      kind: provider
      provider: google
      action: google.cloudbilling.projects.link
      input:
        project_id: acme-dns-prod
        billing_account: billingAccounts/0A1B2C-3D4E5F-6A7B8C
  - step: services_acme_dns_prod
    tool:
      kind: provider
      provider: google
      action: google.serviceusage.services.enable
      input:
        project_id: acme-dns-prod
        services:
          - dns.googleapis.com
          - logging.googleapis.com
  - step: grant_acme_dns_prod_browser_night
    tool:
      kind: provider
      provider: google
      action: google.cloudresourcemanager.projects.iam.ensure_binding
      input:
        project_id: acme-dns-prod
        role: roles/browser
        member: user:night@example.com
        condition:
          title: office
          expression: "request.time.getHours() < 18 && \"{{ '{' }}{ x }}\" != '{{ '{' }}%'\n"
  - step: grant_acme_dns_prod_dns_admin_group_ada_example_com
    tool:
      kind: provider
      provider: google
      action: google.cloudresourcemanager.projects.iam.ensure_binding
      input:
        project_id: acme-dns-prod
        role: roles/dns.admin
        member: group:ada@example.com
  - step: grant_acme_dns_prod_dns_admin_user_ada_example_com
    tool:
      kind: provider
      provider: google
      action: google.cloudresourcemanager.projects.iam.ensure_binding
      input:
        project_id: acme-dns-prod
        role: roles/dns.admin
        member: user:ada@example.com

  # On organizations/123456789012
  - step: grant_organization_folder_admin_cloud_admins
    tool:
      kind: provider
      provider: google
      action: google.cloudresourcemanager.organizations.iam.ensure_binding
      input:
        organization: organizations/123456789012
        role: roles/resourcemanager.folderAdmin
        member: group:cloud-admins@example.com

  # On the folder 10-platform/prod (folders/11)
  - step: grant_folder_prod_viewer_ada
    tool:
      kind: provider
      provider: google
      action: google.cloudresourcemanager.folders.iam.ensure_binding
      input:
        folder: "{{ steps.folder_10_platform_prod.resource.name }}"
        role: roles/viewer
        member: user:Ada@Example.com
