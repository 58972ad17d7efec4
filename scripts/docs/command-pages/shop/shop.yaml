apiVersion: infra/v1
metadata: { name: shop }
workload: { release: v1 }
defaults: { project: acme-shop, region: europe-west1, reconcile: enforce, auth: { type: gcp_adc } }
workflow:
  - step: orders
    action: google.pubsub.topics.ensure
    input: { name: orders, labels: { team: shop } }
  - step: web
    action: google.run.services.ensure
    depends_on: [orders]
    input:
      name: web
      template:
        containers:
          - image: gcr.io/acme-shop/web:{{ workload.release }}
outputs:
  url: "{{ steps.web.resource.uri }}"
