# The plan behind docs/plan.png and the browser's tests. Apply it, then plan it with --prune --set next=true.
# That gives ten harmless changes for each of `count` projects, and a few dangers among them.
apiVersion: infra/v1
metadata: { name: acme }
workload:
  next: false
  count: 4
  teams: [shop, data, media, search]
  topics: [invoices, refunds, mails, clicks, alerts, audit, exports, imports]
  projects:
    - $loop: { in: "{{ range(workload.count) }}", iterator: n }
      $value:
        id: "acme-{{ workload.teams[iter.n % 4] }}-{{ iter.n // 4 + 1 }}"
        team: "{{ workload.teams[iter.n % 4] }}"
defaults:
  stack: prod
  reconcile: enforce
  auth: { type: gcp_adc }
  guard: { require_org: organizations/123456789012 }
workflow:
  - step: folders
    loop: { in: "{{ workload.teams }}", iterator: team }
    tool:
      kind: provider
      action: google.cloudresourcemanager.folders.ensure
      input: { parent: organizations/123456789012, display_name: "{{ iter.team }}" }
  - step: projects
    loop: { in: "{{ workload.projects }}", iterator: project }
    tool:
      kind: provider
      action: google.cloudresourcemanager.projects.ensure
      input:
        project_id: "{{ iter.project.id }}"
        parent: "folders/by-display-name/{{ iter.project.team }}"
        labels: { cost-centre: "{{ iter.project.team if workload.next else 'shared' }}" }
  - step: billing
    loop: { in: "{{ workload.projects }}", iterator: project }
    tool:
      kind: provider
      action: google.cloudbilling.projects.link
      input: { project_id: "{{ iter.project.id }}", billing_account: 0A1B2C-3D4E5F-6A7B8C }
  - step: apis
    loop: { in: "{{ workload.projects }}", iterator: project }
    tool:
      kind: provider
      action: google.serviceusage.services.enable
      input: { project_id: "{{ iter.project.id }}", services: [pubsub.googleapis.com, storage.googleapis.com] }
  - step: topics
    loop:
      - { in: "{{ workload.projects }}", iterator: project }
      - { in: "{{ workload.topics if workload.next else [] }}", iterator: topic }
    tool:
      kind: provider
      action: google.pubsub.topics.ensure
      input: { name: "projects/{{ iter.project.id }}/topics/{{ iter.topic }}" }
  - step: viewers
    loop: { in: "{{ workload.projects if workload.next else [] }}", iterator: project }
    tool:
      kind: provider
      action: google.cloudresourcemanager.projects.iam.ensure_binding
      input: { project_id: "{{ iter.project.id }}", role: roles/pubsub.viewer, member: "group:support@example.com" }
  - step: buckets
    loop: { in: "{{ ['assets'] if workload.next else ['assets', 'invoices'] }}", iterator: name }
    tool:
      kind: provider
      action: google.storage.buckets.ensure
      protect: false
      input: { project: acme-shop-1, name: "acme-{{ iter.name }}", location: EU }
  - step: old_topics
    loop: { in: "{{ [] if workload.next else ['orders'] }}", iterator: topic }
    tool:
      kind: provider
      action: google.pubsub.topics.ensure
      input: { name: "projects/acme-data-1/topics/{{ iter.topic }}" }
  - step: public_assets
    when: "{{ workload.next }}"
    tool:
      kind: provider
      action: google.iam.bindings.ensure
      input:
        {
          resource: //storage.googleapis.com/projects/_/buckets/acme-assets,
          role: roles/storage.objectViewer,
          member: allUsers,
        }
  - step: contractor
    when: "{{ workload.next }}"
    tool:
      kind: provider
      action: google.cloudresourcemanager.projects.iam.ensure_binding
      input: { project_id: acme-data-1, role: roles/owner, member: "user:contractor@example.com" }
