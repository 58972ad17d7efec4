# yaml-language-server: $schema=./infra.schema.json
# A playbook declares what should exist. Try it without an account:
#   infra plan --stack dev --emulator
# For loops, grants and modules, read docs/by-example.md of infra. infra --help ends with the manual's path.
apiVersion: infra/v1
# The log knows this playbook's resources by its name. Keep it, and give a copy another one.
metadata: { name: __playbookName__ }

# Your variables. A stack's file of variables overrides them, and so does --set project=other.
workload:
  project: __project__

# These keys apply to every step.
defaults:
  # It completes short names. For kinds that have a place, add region: or zone: here too.
  project: "{{ workload.project }}"
  # enforce changes the cloud to match, and deletes what you remove here. report only shows the difference.
  reconcile: enforce
  # Projects and data are protected. To let infra destroy delete those of the stack dev, apply this line first:
  # protect: "{{ false if infra.stack == 'dev' else omit }}"
  # Sign in with: gcloud auth application-default login
  auth: { type: gcp_adc }

workflow:
__projectSteps__
  # To list a kind's fields: infra explain google.pubsub.topics
  - step: topic
    action: google.pubsub.topics.ensure
    input:
      name: events-{{ infra.stack }}
      labels: { team: platform }

  # A step that uses another step's result runs after it.
  - step: subscription
    action: google.pubsub.subscriptions.ensure
    input:
      name: worker-{{ infra.stack }}
      topic: "{{ steps.topic.resource.name }}"
