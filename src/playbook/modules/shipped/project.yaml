apiVersion: infra/v1
metadata:
  name: project
  description: A Google project with its billing, APIs, grants, budget and alert channels.
inputs:
  project: { type: string, description: The project's id. }
  parent:
    type: string
    default: null
    description: >-
      The project's parent: `organizations/<id>`, `folders/<id>`, or a path such as `folders/by-display-name/web`.
      Leave it out if the project exists, or if you have no organisation.
  display_name: { type: string, default: null, description: The project's name in Google's console. }
  labels: { type: object, default: {}, description: The project's labels. }
  billing_account:
    type: string
    default: null
    description: The billing account's id. Leave it out if the project has billing, unless you set a `budget`.
  services:
    type: array
    items: { type: string }
    default: []
    description: The APIs to enable. `run` is short for `run.googleapis.com`. A new project has none.
  grants:
    type: object
    default: {}
    description: >-
      The roles to grant on the project, each with its members: `{ roles/viewer: ["group:web@acme.example"] }`.
  budget:
    type: integer
    minimum: 1
    default: null
    requires: [billing_account]
    description: >-
      A monthly budget, in the currency of `billing_account`. Google sends a warning at 50, 90 and 100% of the budget,
      but does not limit spending.
  alert_emails:
    type: array
    items: { type: string }
    default: []
    description: >-
      E-mail addresses for alerts. Each address gets a notification channel, which the output `alert_channels` lists.
      The first five addresses also get the budget's warnings.
# An optional step loops once or never. With `when`, it would still declare its resource, and no prune would delete that.
# The billing link is meant to stay: without it, everything in the project stops.
workflow:
  - step: project
    action: google.cloudresourcemanager.projects.ensure
    input:
      project_id: "{{ workload.project }}"
      parent: "{{ omit if workload.parent is none else workload.parent }}"
      display_name: "{{ omit if workload.display_name is none else workload.display_name }}"
      labels: "{{ workload.labels | default(omit, true) }}"
  - step: billing
    when: "{{ workload.billing_account is not none }}"
    action: google.cloudbilling.projects.link
    input: { project_id: "{{ workload.project }}", billing_account: "{{ workload.billing_account }}" }
  - step: services
    action: google.serviceusage.services.enable
    input:
      project_id: "{{ workload.project }}"
      services:
        - $loop: { in: "{{ workload.services }}", iterator: api }
          $value: "{{ iter.api if '.' in iter.api else iter.api ~ '.googleapis.com' }}"
        - { $when: "{{ workload.alert_emails }}", $value: monitoring.googleapis.com }
  - step: grants
    action: google.cloudresourcemanager.projects.iam.ensure_binding
    input: { project_id: "{{ workload.project }}", members: "{{ workload.grants }}" }
  - step: channels
    loop: { in: "{{ workload.alert_emails }}", iterator: email }
    action: google.monitoring.notificationChannels.ensure
    input:
      parent: projects/{{ workload.project }}
      displayName: "{{ iter.email }}"
      type: email
      labels: { email_address: "{{ iter.email }}" }
  - step: budget
    loop: { in: "{{ ['monthly'] if workload.budget is not none else [] }}", iterator: once }
    depends_on: [billing]
    action: google.billingbudgets.budgets.ensure
    input:
      parent: billingAccounts/{{ workload.billing_account | split('/') | last }}
      displayName: "{{ workload.project }}"
      budgetFilter: { projects: ["{{ steps.project.resource.name }}"] }
      amount: { specifiedAmount: { units: "{{ workload.budget }}" } }
      thresholdRules: [{ thresholdPercent: 0.5 }, { thresholdPercent: 0.9 }, { thresholdPercent: 1 }]
      notificationsRule:
        monitoringNotificationChannels:
          - $loop: { in: "{{ workload.alert_emails[:5] }}", iterator: email }
            $value: "{{ steps.channels[iter.email].resource.name }}"
outputs:
  id: "{{ steps.project.resource.projectId }}"
  number: "{{ steps.project.resource.projectNumber }}"
  alert_channels:
    - $loop: { in: "{{ workload.alert_emails }}", iterator: email }
      $value: "{{ steps.channels[iter.email].resource.name }}"
