apiVersion: infra/v1
metadata:
  name: postgres
  description: >-
    Cloud SQL for PostgreSQL with a private address, TLS and backups. Its password is generated, and kept only in Secret
    Manager, in the same region. The project needs the APIs sqladmin and secretmanager.
inputs:
  project: { type: string, default: "{{ infra.project | default(omit) }}", description: The project's id. }
  region: { type: string, default: "{{ infra.region | default(omit) }}", description: The instance's region. }
  name: { type: string, default: main, description: The instance's name. }
  network:
    type: string
    default: null
    description: The full name of a network with private services access. By default the project's network `main`.
  version:
    type: integer
    minimum: 13
    default: 16
    description: The major version of PostgreSQL. You can raise it later, but not lower it.
  tier:
    type: string
    default: db-custom-1-3840
    description: The instance's machine type. Changing it restarts the instance.
  disk_gb:
    type: integer
    minimum: 10
    default: 20
    description: The disk's least size, in GB. Google enlarges the disk when it fills up.
  high_availability:
    type: boolean
    default: false
    description: With `true`, Cloud SQL keeps a standby instance in another zone.
  databases:
    type: array
    items: { type: string }
    default: [app]
    description: The databases to create. The output `connection` names the first database of the list.
  user:
    type: string
    default: app
    description: The database user for your application. Google gives this user the role `cloudsqlsuperuser`.
  rotation:
    type: integer
    minimum: 1
    default: 1
    description: Raise this number to generate a new password. The old password stops working at once.
  flags: { type: object, default: {}, description: "Database flags: `{ max_connections: 200 }`." }
  deletion_protection:
    type: boolean
    default: true
    description: >-
      With `true`, Google refuses to delete the instance. An instance that an ephemeral stack creates does not get this
      protection.
  alert_channels:
    type: array
    items: { type: string }
    default: []
    description: The notification channels that get an alert when the disk is 90% full.
defaults: { project: "{{ workload.project }}", region: "{{ workload.region }}" }
workload:
  parent: projects/{{ workload.project }}
  instance: "{{ workload.parent }}/instances/{{ workload.name }}"
  secret_name: "{{ workload.parent }}/secrets/{{ workload.name }}-db-password"
  switches: { "true": "on", "false": "off" } # Cloud SQL takes no other spelling.
# The optional step loops once or never: `enabled` would change the address that logs have for it.
workflow:
  - step: instance
    action: google.sqladmin.instances.ensure
    input:
      name: "{{ workload.instance }}"
      region: "{{ workload.region }}"
      databaseVersion: POSTGRES_{{ workload.version }}
      settings:
        edition: "{{ 'ENTERPRISE_PLUS' if 'perf-optimized' in workload.tier or '-c4a-' in workload.tier else 'ENTERPRISE' }}"
        tier: "{{ workload.tier }}"
        availabilityType: "{{ 'REGIONAL' if workload.high_availability else 'ZONAL' }}"
        dataDiskSizeGb: "{{ workload.disk_gb }}"
        deletionProtectionEnabled: "{{ workload.deletion_protection }}"
        backupConfiguration: { enabled: true, pointInTimeRecoveryEnabled: true }
        ipConfiguration:
          ipv4Enabled: false
          sslMode: ENCRYPTED_ONLY
          privateNetwork: "{{ workload.parent ~ '/global/networks/main' if workload.network is none else workload.network }}"
        databaseFlags:
          - $loop: { in: "{{ workload.flags }}", iterator: flag }
            $value:
              name: "{{ iter.flag.key }}"
              value: "{{ workload.switches[iter.flag.value | string] | default(iter.flag.value | string) }}"
  - step: secret
    action: google.secretmanager.secrets.ensure
    create_only: [replication] # It can't change, and an existing secret may be replicated automatically.
    input:
      name: "{{ workload.secret_name }}"
      replication: { userManaged: { replicas: [{ location: "{{ workload.region }}" }] } }
  - step: password
    action: google.secretmanager.secrets.versions.ensure
    revision: "{{ workload.rotation }}"
    input: { secret: "{{ workload.secret_name }}", generate: { length: 32 } }
  - step: user
    action: google.sqladmin.instances.users.ensure
    input: { name: "{{ workload.instance }}/users/{{ workload.user }}", password: "{{ steps.password.value }}" }
  - step: databases
    depends_on: [user] # PostgreSQL drops no user who still owns tables, so the databases must be deleted first.
    loop: { in: "{{ workload.databases }}", iterator: database }
    action: google.sqladmin.instances.databases.ensure
    input: { name: "{{ workload.instance }}/databases/{{ iter.database }}" }
  - step: disk_alert
    loop: { in: "{{ [workload.name] if workload.alert_channels else [] }}", iterator: once }
    action: google.monitoring.alertPolicies.ensure
    input:
      parent: "{{ workload.parent }}"
      displayName: The disk of the database {{ workload.name }} is nearly full
      combiner: OR
      notificationChannels: "{{ workload.alert_channels }}"
      conditions:
        - displayName: More than 90% used
          conditionThreshold:
            filter: >-
              resource.type = "cloudsql_database" AND metric.type = "cloudsql.googleapis.com/database/disk/utilization"
              AND resource.labels.database_id = "{{ workload.project }}:{{ workload.name }}"
            comparison: COMPARISON_GT
            thresholdValue: 0.9
            duration: 600s
outputs:
  host: "{{ steps.instance.resource.ipAddresses[0].ipAddress }}"
  connection_name: "{{ workload.project }}:{{ workload.region }}:{{ workload.name }}"
  # The names come from results, so that a service starts only after its user and database exist.
  connection:
    host: "{{ steps.instance.resource.ipAddresses[0].ipAddress }}"
    name: "{{ steps.databases[workload.databases[0]].resource.name if workload.databases else 'postgres' }}"
    user: "{{ steps.user.resource.name }}"
    secret_name: "{{ workload.secret_name }}"
    version: "{{ steps.password.resource.version }}"
