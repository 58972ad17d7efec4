# yaml-language-server: $schema=./infra.schema.json
# A playbook declares what should exist. Try it without an account:
#   infra plan --stack dev --emulator
# For loops, grants and modules, read docs/by-example.md of infra. infra --help ends with the manual's path.
apiVersion: infra/v1
# The log knows this playbook's resources by its name. Keep it, and give a copy another one.
metadata: { name: __playbookName__ }

# Your variables. A stack's file of variables overrides them, and so does --set folder_id=other.
workload:
  folder_id: __folderId__

# These keys apply to every step.
defaults:
  # The zone_id of each machine, disk, subnet and address that states none.
  zone: ru-central1-a
  # enforce changes the cloud to match, and deletes what you remove here. report only shows the difference.
  reconcile: enforce
  # The profile "default" of yc. Sign in with: yc init
  auth: { type: yc_profile }
  # infra never uses the default folder of your yc profile.
  settings: { folder_id: "{{ workload.folder_id }}" }
  # These and the stack become labels, by which infra knows its resources. Choose them before the first apply.
  identity: { project: app, owner: platform }

workflow:
  # To list a kind's inputs: infra explain yandex.iam.service_account
  - step: account
    action: yandex.iam.service_account.ensure
    input:
      name: worker-{{ infra.stack }}
      labels: { team: platform }

  # An input that ends in _dependency names another step, which runs first.
  - step: role
    action: yandex.iam.grant.ensure
    input:
      role: logging.writer
      service_account_dependency: account
      folder_id: "{{ workload.folder_id }}"
