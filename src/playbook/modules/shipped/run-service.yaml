apiVersion: infra/v1
metadata:
  name: run-service
  description: >-
    A Cloud Run service with a service account of its own. By default, only signed-in `invokers` may call the service.
    The project needs the APIs run and iam.
inputs:
  project: { type: string, default: "{{ infra.project | default(omit) }}", description: The project's id. }
  region: { type: string, default: "{{ infra.region | default(omit) }}", description: The service's region. }
  name:
    type: string
    default: app
    description: The service's name, of 2 to 26 characters. The service runs as the service account `<name>-run`.
  image: { type: string, description: The container image. }
  deployed_elsewhere:
    type: boolean
    default: false
    description: >-
      Set it to `true` if another pipeline deploys new images. infra then uses `image` only to create the service.
  deployed_variables:
    type: array
    items: { type: string }
    default: []
    description: >-
      The names of the environment variables that your deploy pipeline sets, such as `GIT_SHA`. An apply keeps them, and
      `drift` ignores them. It can't have a name that `env_from`, `secret_env_from` or `database` sets.
  access:
    type: string
    enum: [private, internal, public, load-balancer]
    default: private
    description: >-
      Who may call the service. `private` admits the `invokers`, and `internal` admits them only from your own networks.
      `public` admits everybody, and `load-balancer` admits everybody who comes through a load balancer.
  invokers:
    type: array
    items: { type: string }
    default: []
    description: The members who may call a private or internal service.
  roles:
    type: array
    items: { type: string }
    default: []
    description: The roles that the service's own account gets on the project.
  port: { type: integer, minimum: 1, maximum: 65535, default: 8080, description: The container's port. }
  cpu: { type: integer, enum: [1, 2, 4, 6, 8], default: 1, description: The number of CPUs of each instance. }
  memory:
    type: string
    default: null
    description: >-
      The memory of each instance, up to 4Gi for each CPU. The default is 512Mi with 1 or 2 CPUs, 2Gi with 4 CPUs, and
      4Gi with more CPUs.
  min_instances:
    type: integer
    minimum: 0
    default: 0
    description: The number of instances that keep running without traffic.
  max_instances:
    type: integer
    minimum: 1
    default: 10
    description: The greatest number of instances, which limits the cost. It can't be below `min_instances`.
  env: { type: object, default: {}, description: Environment variables by name. }
  env_from:
    type: object
    default: {}
    description: >-
      Environment variables from Secret Manager: `{ STRIPE: stripe-key }` sets `STRIPE` to the latest version of the
      project's secret `stripe-key`. The module lets the service's account read those secrets.
  secret_env_from:
    type: object
    default: {}
    description: >-
      Like `env_from`, for variables with names such as `DB_PASSWORD`. `env_from` refuses those, in case the value is
      the password itself. The values here are shown, so write only the names of secrets.
  database:
    type: object
    default: null
    description: >-
      Pass the output `connection` of infra/postgres here. The service then gets the variables `DB_HOST`, `DB_NAME`,
      `DB_USER` and `DB_PASSWORD`. Your application must connect with TLS.
    properties:
      host: { type: string, description: The database's private IP address. }
      name: { type: string, description: The database's name. }
      user: { type: string, description: The database user. }
      secret_name: { type: string, description: The full name of the password's secret in this project. }
      version:
        type: string
        default: latest
        description: >-
          The version of the password's secret. With a number in place of `latest`, a new password also deploys a new
          revision of the service.
  subnet:
    type: string
    default: null
    description: >-
      The full name of the subnet through which the service reaches private addresses. If `database` is set, the default
      is the subnet `main`.
  alert_channels:
    type: array
    items: { type: string }
    default: []
    description: The notification channels that get an alert when the service gives more than one 5xx response a second.
defaults: { project: "{{ workload.project }}", region: "{{ workload.region }}" }
workload:
  parent: projects/{{ workload.project }}
  service: "{{ workload.parent }}/locations/{{ workload.region }}/services/{{ workload.name }}"
  main_subnet: "{{ workload.parent }}/regions/{{ workload.region }}/subnetworks/main"
  secret_names: "{{ workload.env_from | combine(workload.secret_env_from) }}"
  least_memory: "{{ '4Gi' if workload.cpu > 4 else '2Gi' if workload.cpu == 4 else '512Mi' }}"
  deployed_paths: >-
    {{ (['template.containers.image'] if workload.deployed_elsewhere else [])
    + workload.deployed_variables | map('regex_replace', '^(.*)$', 'template.containers.env[\\1]') }}
  ingress: { private: ALL, internal: INTERNAL_ONLY, public: ALL, load-balancer: INTERNAL_LOAD_BALANCER }
  vpc_access:
    egress: PRIVATE_RANGES_ONLY
    networkInterfaces: [{ subnetwork: "{{ workload.main_subnet if workload.subnet is none else workload.subnet }}" }]
# An optional step loops once or never. With `when`, it would still declare its resource, and no prune would delete that.
workflow:
  - step: account
    action: google.iam.serviceAccounts.ensure
    input: { project: "{{ workload.project }}", account_id: "{{ workload.name }}-run" }
  - step: roles
    action: google.cloudresourcemanager.projects.iam.ensure_binding
    input:
      project_id: "{{ workload.project }}"
      roles: "{{ workload.roles }}"
      member: serviceAccount:{{ steps.account.resource.email }}
  - step: reads
    loop:
      in:
        - { $loop: { in: "{{ workload.secret_names }}", iterator: variable }, $value: "{{ iter.variable.value }}" }
        - $when: "{{ workload.database is not none }}"
          $value: "{{ workload.database.secret_name | split('/') | last }}"
      iterator: id
    action: google.iam.bindings.ensure
    input:
      resource: //secretmanager.googleapis.com/{{ workload.parent }}/secrets/{{ iter.id }}
      role: roles/secretmanager.secretAccessor
      member: serviceAccount:{{ steps.account.resource.email }}
  - step: service
    depends_on: [roles, reads]
    action: google.run.services.ensure
    create_only: "{{ workload.deployed_paths if workload.deployed_elsewhere or workload.deployed_variables else omit }}"
    input:
      name: "{{ workload.service }}"
      ingress: INGRESS_TRAFFIC_{{ workload.ingress[workload.access] }}
      invokerIamDisabled: "{{ workload.access in ['public', 'load-balancer'] }}"
      template:
        serviceAccount: "{{ steps.account.resource.email }}"
        scaling: { minInstanceCount: "{{ workload.min_instances }}", maxInstanceCount: "{{ workload.max_instances }}" }
        vpcAccess: "{{ omit if workload.subnet is none and workload.database is none else workload.vpc_access }}"
        containers:
          - name: app
            image: "{{ workload.image }}"
            ports: [{ containerPort: "{{ workload.port }}" }]
            resources:
              limits:
                cpu: "{{ workload.cpu | string }}"
                memory: "{{ workload.least_memory if workload.memory is none else workload.memory }}"
              cpuIdle: true # With limits and without this, Google bills the CPU between requests too.
            env:
              - $loop: { in: "{{ workload.env }}", iterator: variable }
                $value: { name: "{{ iter.variable.key }}", value: "{{ '' ~ iter.variable.value }}" }
              - $loop: { in: "{{ workload.secret_names }}", iterator: variable }
                $value:
                  name: "{{ iter.variable.key }}"
                  valueSource: { secretKeyRef: { secret: "{{ iter.variable.value }}", version: latest } }
              - $loop: { in: [host, name, user], iterator: part }
                $when: "{{ workload.database is not none }}"
                $value: { name: "DB_{{ iter.part | upper }}", value: "{{ workload.database[iter.part] }}" }
              - $when: "{{ workload.database is not none }}"
                $value:
                  name: DB_PASSWORD
                  valueSource:
                    secretKeyRef:
                      secret: "{{ workload.database.secret_name | split('/') | last }}"
                      version: "{{ workload.database.version }}"
  - step: invokers
    action: google.iam.bindings.ensure
    input:
      resource: //run.googleapis.com/{{ workload.service }}
      role: roles/run.invoker
      members: "{{ workload.invokers }}"
  - step: errors_alert
    loop: { in: "{{ [workload.name] if workload.alert_channels else [] }}", iterator: once }
    action: google.monitoring.alertPolicies.ensure
    input:
      parent: "{{ workload.parent }}"
      displayName: The service {{ workload.name }} answers with errors
      combiner: OR
      notificationChannels: "{{ workload.alert_channels }}"
      conditions:
        - displayName: More than one 5xx a second
          conditionThreshold:
            filter: >-
              resource.type = "cloud_run_revision" AND metric.type = "run.googleapis.com/request_count"
              AND resource.labels.service_name = "{{ workload.name }}" AND metric.labels.response_code_class = "5xx"
            aggregations: [{ alignmentPeriod: 60s, perSeriesAligner: ALIGN_RATE, crossSeriesReducer: REDUCE_SUM }]
            comparison: COMPARISON_GT
            thresholdValue: 1
            duration: 300s
outputs:
  name: "{{ workload.name }}"
  url: "{{ steps.service.resource.uri }}"
  account: "{{ steps.account.resource.email }}"
