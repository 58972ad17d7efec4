apiVersion: infra/v1
metadata:
  name: yandex-container
  description: >-
    A serverless container in Yandex Cloud with a service account of its own. By default only callers with a role may
    invoke it. Set `settings`, `identity` and `auth` in the `defaults` of the playbook that uses the module.
inputs:
  name: { type: string, description: The name of the container and of its service account. }
  image:
    type: string
    description: The container image. A private image also needs `registry_id`.
  registry_id:
    type: string
    default: null
    description: >-
      The id of the Cloud Registry that has the image. The module lets the container's service account pull from that
      registry.
  registry_folder_id:
    type: string
    default: null
    description: >-
      Grants the pulling role of Container Registry in this folder. That service's last day was 14 December 2026, so
      set `registry_id` instead: a registry keeps its id when you migrate it to Cloud Registry.
  memory_mib:
    type: integer
    minimum: 128
    default: 512
    description: The memory of each instance in MiB, a multiple of 128.
  timeout_seconds:
    type: integer
    minimum: 1
    default: 30
    description: The longest time that a request may take, in seconds.
  concurrency:
    type: integer
    minimum: 1
    default: 8
    description: The number of requests that one instance handles at the same time.
  min_instances:
    type: integer
    minimum: 0
    default: 0
    description: The number of instances that keep running, and are billed, without traffic.
  env:
    type: object
    default: {}
    description: "Environment variables, which must not be secrets: `{ LOG_LEVEL: info }`."
  network_id:
    type: string
    default: null
    description: >-
      The id of a network that the container must reach, such as that of a private database. The network needs a subnet
      in every zone. In that network, the container's traffic comes from 198.19.0.0/16.
  database:
    type: object
    default: null
    description: >-
      Pass the output `connection` of infra/yandex-postgres here. The container then gets the variables `DB_HOST`,
      `DB_PORT`, `DB_NAME`, `DB_USER` and `DB_PASSWORD`.
    properties:
      host: { type: string, description: The database's host name. }
      name: { type: string, description: The database's name. }
      user: { type: string, description: The database user. }
      lockbox_id:
        type: string
        description: The id of the Lockbox secret whose entry `password` holds the user's password.
      version_id:
        type: string
        description: The id of that secret's version. A new version deploys a new revision of the container.
  public:
    type: boolean
    default: false
    description: With `true`, anybody may invoke the container without signing in.
workload:
  connection:
    DB_HOST: "{{ workload.database.host }}"
    DB_PORT: "6432"
    DB_NAME: "{{ workload.database.name }}"
    DB_USER: "{{ workload.database.user }}"
workflow:
  - step: account
    action: yandex.iam.service_account.ensure
    input: { name: "{{ workload.name }}" }
  - step: reader
    enabled: "{{ workload.database is not none }}"
    action: yandex.iam.grant.ensure
    input:
      role: lockbox.payloadViewer
      service_account_dependency: account
      lockbox_id: "{{ workload.database.lockbox_id }}"
  - step: puller
    enabled: "{{ workload.registry_id is not none }}"
    action: yandex.iam.grant.ensure
    input:
      role: cloud-registry.artifacts.puller
      service_account_dependency: account
      registry_id: "{{ workload.registry_id }}"
  - step: folder_puller
    enabled: "{{ workload.registry_folder_id is not none }}"
    action: yandex.iam.grant.ensure
    input:
      role: container-registry.images.puller
      service_account_dependency: account
      folder_id: "{{ workload.registry_folder_id }}"
  - step: container
    action: yandex.serverless.container.ensure
    input:
      name: "{{ workload.name }}"
      image: "{{ workload.image }}"
      memory_mib: "{{ workload.memory_mib }}"
      execution_timeout_seconds: "{{ workload.timeout_seconds }}"
      concurrency: "{{ workload.concurrency }}"
      min_instances: "{{ workload.min_instances }}"
      service_account_dependency: account
      network_id: "{{ omit if workload.network_id is none else workload.network_id }}"
      environment: "{{ workload.env if workload.database is none else workload.env | combine(workload.connection) }}"
      lockbox_variables:
        - $when: "{{ workload.database is not none }}"
          $value:
            environment_variable: DB_PASSWORD
            id: "{{ workload.database.lockbox_id }}"
            version_id: "{{ workload.database.version_id }}"
            key: password
  - step: invokers
    enabled: "{{ workload.public }}"
    action: yandex.iam.grant.ensure
    input: { role: serverless-containers.containerInvoker, subject: "system:allUsers", container_dependency: container }
outputs:
  id: "{{ steps.container.resource.id }}"
  url: "{{ steps.container.resource.url }}"
  service_account_id: "{{ steps.account.resource.id }}"
