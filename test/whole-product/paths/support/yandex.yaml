# Yandex's kinds, with each input that a team may add later and take back. playbooks.ts describes the format.
name: bucket
given:
  - { step: account, action: yandex.iam.service_account.ensure, input: { name: uploader } }
  - { step: key, action: yandex.kms.key.ensure, input: { name: media } }
edited:
  - step: it
    action: yandex.storage.bucket.ensure
    input:
      name: acme-media
      max_size_gib: 50
      public_read: true
      public_list: true
      public_config_read: true
      default_storage_class: COLD
      kms_key_dependency: key
      grants: [{ service_account_dependency: account, access: read }]
      cors: [{ allowed_methods: [HEAD], allowed_origins: ["https://shop.acme.example"], max_age_seconds: 300 }]
      lifecycle_rules: [{ id: drafts, filter: { prefix: drafts/ }, expiration: { days: 14 } }]
      website_settings: { index: home.html, error: missing.html }
    others: { grants.0.access: write }
  - step: open
    action: yandex.storage.bucket.ensure
    input:
      name: acme-drop
      acl: public-read-write
      versioning: enabled
      policy:
        { Statement: [{ Effect: Allow, Principal: "*", Action: "s3:GetObject", Resource: "arn:aws:s3:::acme-drop/*" }] }
    others: { acl: private, versioning: suspended }
---
name: machine
given:
  - { step: net, action: yandex.vpc.network.ensure, input: { name: main } }
  - {
      step: sub,
      action: yandex.vpc.subnet.ensure,
      input: { name: apps, network_dependency: net, ipv4_cidr: 10.5.0.0/24 },
    }
  - {
      step: group,
      action: yandex.vpc.security_group.ensure,
      input:
        {
          name: jump,
          network_dependency: net,
          rules: [{ direction: ingress, protocol: tcp, port: 22, cidr: 192.0.2.0/24 }],
        },
    }
  - { step: account, action: yandex.iam.service_account.ensure, input: { name: jumper } }
  - { step: boot, action: yandex.compute.disk.ensure, input: { name: boot, size_gib: 30, image_family: debian-12 } }
  - { step: spare, action: yandex.compute.disk.ensure, input: { name: spare, size_gib: 30, blank: true } }
edited:
  - step: it
    action: yandex.compute.instance.ensure
    input:
      name: jump
      allow_restart: true
      cores: 2
      memory_gib: 4
      boot_disk_dependency: boot
      subnet_dependency: sub
      security_group_dependency: group
      service_account_dependency: account
      nat: true
      preemptible: true
      serial_port: true
      os_login: true
      description: The way in
      metadata_options: { gce_http_token: false, aws_v1_http_token: true }
      secondary_disks: [{ disk_dependency: spare, device_name: spare }]
      ssh_public_keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4]
    others: { cores: 4 }
---
name: container machine
given:
  - { step: net, action: yandex.vpc.network.ensure, input: { name: main } }
  - {
      step: sub,
      action: yandex.vpc.subnet.ensure,
      input: { name: apps, network_dependency: net, ipv4_cidr: 10.5.0.0/24 },
    }
  - {
      step: group,
      action: yandex.vpc.security_group.ensure,
      input:
        {
          name: web,
          network_dependency: net,
          rules: [{ direction: ingress, protocol: tcp, port: 443, cidr: 192.0.2.0/24 }],
        },
    }
  - { step: ip, action: yandex.vpc.address.ensure, input: { name: web } }
  - {
      step: boot,
      action: yandex.compute.disk.ensure,
      input: { name: boot, size_gib: 30, image_family: container-optimized-image },
    }
edited:
  - step: it
    action: yandex.compute.instance.ensure
    input:
      name: web
      allow_restart: true
      cores: 2
      memory_gib: 4
      platform_id: standard-v3
      core_fraction: 50
      gpus: 0
      boot_disk_dependency: boot
      subnet_dependency: sub
      security_group_ids: ["{{ steps.group.resource.id }}"]
      address_dependency: ip
      nat: true
      os_login: true
      docker_compose_file: compose.yaml
      docker_compose_sha256: 481d68d50b1be274776dabb6abe2fb396dd91b73a405a50423d764ae89373ad5
---
name: postgresql
given:
  - { step: net, action: yandex.vpc.network.ensure, input: { name: main } }
  - {
      step: sub,
      action: yandex.vpc.subnet.ensure,
      input: { name: data, network_dependency: net, ipv4_cidr: 10.5.0.0/24 },
    }
  - { step: owner, action: yandex.postgresql.user.ensure, input: { cluster_dependency: cluster, name: shop } }
  - {
      step: reports,
      action: yandex.postgresql.database.ensure,
      input: { cluster_dependency: cluster, name: reports, owner: shop },
    }
edited:
  - step: cluster
    action: yandex.postgresql.cluster.ensure
    input:
      name: orders
      network_dependency: net
      hosts: [{ zone_id: ru-central1-a, subnet_dependency: sub }]
      version: 16
      resource_preset_id: s3-c2-m8
      disk_size_gib: 30
      websql_access: true
      postgresql_config: { max_connections: 250, jit: false }
      maintenance_window: { day: tue, hour: 4 }
  - {
      step: sales,
      action: yandex.postgresql.database.ensure,
      input: { cluster_dependency: cluster, name: sales, owner: shop, extensions: [citext, pg_trgm] },
    }
  - step: analyst
    action: yandex.postgresql.user.ensure
    input:
      {
        cluster_dependency: cluster,
        name: analyst,
        conn_limit: 20,
        permissions: [reports, sales],
        grants: [mdb_monitor],
        login: false,
      }
---
name: postgresql service
given:
  - { step: net, action: yandex.vpc.network.ensure, input: { name: main } }
  - {
      step: sub,
      action: yandex.vpc.subnet.ensure,
      input: { name: data, network_dependency: net, ipv4_cidr: 10.5.0.0/24 },
    }
  - {
      step: group,
      action: yandex.vpc.security_group.ensure,
      input:
        {
          name: db,
          network_dependency: net,
          rules: [{ direction: ingress, protocol: tcp, port: 6432, cidr: 10.5.0.0/24 }],
        },
    }
  - { step: box, action: yandex.lockbox.secret.ensure, input: { name: db } }
  - {
      step: word,
      action: yandex.lockbox.version.ensure,
      input: { lockbox_dependency: box, key: password, generate: { length: 24 } },
    }
edited:
  - step: cluster
    action: yandex.postgresql.cluster.ensure
    input:
      name: orders
      description: The orders
      network_dependency: net
      hosts: [{ zone_id: ru-central1-a, subnet_dependency: sub }]
      version: 16
      resource_preset_id: s3-c2-m8
      disk_size_gib: 30
      disk_type_id: network-hdd
      security_group_dependency: group
      backup_retain_period_days: 14
      backup_window_start: "03:30"
      serverless_access: true
      datalens_access: true
      datatransfer_access: true
      yandexquery_access: true
      performance_diagnostics: { sessions_sampling_interval: 30 }
      pooling_mode: TRANSACTION
      pool_discard: false
      deletion_protection: true
  - step: second
    action: yandex.postgresql.cluster.ensure
    input:
      name: reports
      network_dependency: net
      hosts: [{ zone_id: ru-central1-a, subnet_dependency: sub }]
      version: 16
      resource_preset_id: s3-c2-m8
      disk_size_gib: 30
      security_group_ids: ["{{ steps.group.resource.id }}"]
  - {
      step: app,
      action: yandex.postgresql.user.ensure,
      input: { cluster_dependency: cluster, name: app, password: "{{ steps.word.value }}", conn_limit: 100 },
    }
---
name: serverless
given:
  - { step: account, action: yandex.iam.service_account.ensure, input: { name: reporter } }
  - { step: inbox, action: yandex.storage.bucket.ensure, input: { name: acme-inbox } }
edited:
  - step: function
    action: yandex.serverless.function.ensure
    input:
      name: report
      description: The daily report
      execution_timeout_seconds: 30
      runtime: nodejs22
      entrypoint: index.handler
      archive: { index.js: report.js }
      memory_mib: 512
      concurrency: 2
      service_account_dependency: account
      environment: { LEVEL: debug }
      log_options: { min_level: WARN }
      tags: [canary, stable]
  - step: container
    action: yandex.serverless.container.ensure
    input:
      {
        name: shop,
        description: The shop,
        cores: 1,
        core_fraction: 50,
        command: [serve],
        service_account_dependency: account,
        image: "registry.yandexcloud.net/cn1example/shop:1",
        min_instances: 1,
        args: [--verbose],
        labels: { team: web },
      }
  - step: trigger
    action: yandex.serverless.trigger.ensure
    input:
      name: uploads
      type: object_storage
      bucket_id: acme-inbox
      events: [create-object, update-object]
      prefix: new/
      suffix: .csv
      batch_size: 5
      batch_cutoff_seconds: 20
      function_tag: stable
      description: Reads uploads
      function_dependency: function
      service_account_dependency: account
      retry_settings: { retry_attempts: 3, interval_seconds: 20 }
  - step: gateway
    action: yandex.serverless.api_gateway.ensure
    input:
      name: front
      spec: { openapi: 3.0.0, info: { title: Front, version: "1" }, paths: {} }
      description: The front door
      execution_timeout_seconds: 60
      variables: { stage: live }
      log_options: { disabled: true }
    others: { spec.info.title: Entrance, variables.stage: next }
---
name: serverless links
given:
  - { step: account, action: yandex.iam.service_account.ensure, input: { name: reporter } }
  - { step: net, action: yandex.vpc.network.ensure, input: { name: main } }
  - { step: logs, action: yandex.logging.group.ensure, input: { name: shop } }
  - {
      step: cert,
      action: yandex.certificatemanager.certificate.ensure,
      input: { name: shop, domains: [shop.acme.example] },
    }
  - { step: box, action: yandex.lockbox.secret.ensure, input: { name: mail } }
  - {
      step: word,
      action: yandex.lockbox.version.ensure,
      input: { lockbox_dependency: box, key: password, generate: { length: 24 } },
    }
  - {
      step: worker,
      action: yandex.serverless.container.ensure,
      input: { name: worker, image: "registry.yandexcloud.net/cn1example/worker:1" },
    }
  - {
      step: reader,
      action: yandex.iam.grant.ensure,
      input: { role: lockbox.payloadViewer, service_account_dependency: account, lockbox_dependency: box },
    }
edited:
  - step: container
    action: yandex.serverless.container.ensure
    input:
      name: shop
      image: registry.yandexcloud.net/cn1example/shop:1
      memory_mib: 256
      execution_timeout_seconds: 30
      concurrency: 2
      service_account_dependency: account
      network_dependency: net
      environment: { LEVEL: debug }
      lockbox_variables:
        &variables [
          {
            environment_variable: MAIL,
            id: "{{ steps.word.resource.lockbox_id }}",
            version_id: "{{ steps.word.resource.version_id }}",
            key: password,
          },
        ]
      log_options: { min_level: WARN }
  - step: function
    action: yandex.serverless.function.ensure
    input:
      name: report
      runtime: nodejs22
      entrypoint: index.handler
      archive: { index.js: report.js }
      service_account_dependency: account
      network_dependency: net
      lockbox_variables: *variables
  - step: timer
    action: yandex.serverless.trigger.ensure
    input:
      name: nightly
      type: timer
      cron_expression: 0 3 ? * * *
      payload: all
      container_dependency: worker
      container_path: /tasks
      service_account_dependency: account
      dead_letter_queue:
        {
          queue_id: "yrn:yc:ymq:ru-central1:b1gexamplefolder0001:failed",
          service_account_id: "{{ steps.account.resource.id }}",
        }
  - step: errors
    action: yandex.serverless.trigger.ensure
    input:
      name: errors
      type: logging
      log_group_dependency: logs
      levels: [ERROR]
      resource_types: [serverless.container]
      resource_ids: [shop]
      stream_names: [stderr]
      container_dependency: worker
      service_account_dependency: account
  - step: queue
    action: yandex.serverless.trigger.ensure
    input:
      name: orders
      type: message_queue
      queue_id: yrn:yc:ymq:ru-central1:b1gexamplefolder0001:orders
      queue_service_account_dependency: account
      batch_cutoff_seconds: 0
      container_dependency: worker
      service_account_dependency: account
  - step: gateway
    action: yandex.serverless.api_gateway.ensure
    input:
      name: front
      spec: { openapi: 3.0.0, info: { title: Front, version: "1" }, paths: {} }
      execution_timeout_seconds: 600
      network_dependency: net
      domains: [{ domain: shop.acme.example, certificate_dependency: cert }]
---
name: kubernetes
given:
  - { step: net, action: yandex.vpc.network.ensure, input: { name: main } }
  - {
      step: sub,
      action: yandex.vpc.subnet.ensure,
      input: { name: apps, network_dependency: net, ipv4_cidr: 10.5.0.0/24 },
    }
  - { step: account, action: yandex.iam.service_account.ensure, input: { name: agent } }
  - {
      step: roles,
      loop: [k8s.clusters.agent, vpc.publicAdmin],
      action: yandex.iam.grant.ensure,
      input: { role: "{{ item }}", service_account_dependency: account, folder_id: b1gexamplefolder0001 },
    }
  - {
      step: group,
      action: yandex.vpc.security_group.ensure,
      input: { name: master, network_dependency: net, rules: [{ direction: egress, protocol: any, cidr: 0.0.0.0/0 }] },
    }
edited:
  - step: cluster
    action: yandex.kubernetes.cluster.ensure
    input:
      name: apps
      network_dependency: net
      master_locations: [{ zone_id: ru-central1-a, subnet_dependency: sub }]
      service_account_dependency: account
      node_service_account_dependency: account
      maintenance_policy: { auto_upgrade: false }
      security_group_ids: ["{{ steps.group.resource.id }}"]
      master_logging: { audit_enabled: true }
  - step: nodes
    action: yandex.kubernetes.node_group.ensure
    input:
      {
        name: batch,
        cluster_dependency: cluster,
        subnet_dependency: sub,
        cores: 2,
        memory_gib: 4,
        fixed_size: 2,
        nat: true,
        preemptible: true,
        node_labels: { work: batch },
        maintenance_policy: { auto_repair: false },
      }
---
name: kubernetes settings
given:
  - { step: net, action: yandex.vpc.network.ensure, input: { name: main } }
  - {
      step: sub,
      action: yandex.vpc.subnet.ensure,
      input: { name: apps, network_dependency: net, ipv4_cidr: 10.5.0.0/24 },
    }
  - { step: account, action: yandex.iam.service_account.ensure, input: { name: agent } }
  - {
      step: roles,
      loop: [k8s.clusters.agent, vpc.publicAdmin],
      action: yandex.iam.grant.ensure,
      input: { role: "{{ item }}", service_account_dependency: account, folder_id: b1gexamplefolder0001 },
    }
  - {
      step: group,
      action: yandex.vpc.security_group.ensure,
      input: { name: nodes, network_dependency: net, rules: [{ direction: egress, protocol: any, cidr: 0.0.0.0/0 }] },
    }
edited:
  - step: cluster
    action: yandex.kubernetes.cluster.ensure
    input:
      name: apps
      description: The applications
      network_dependency: net
      master_locations: [{ zone_id: ru-central1-a, subnet_dependency: sub }]
      service_account_dependency: account
      node_service_account_dependency: account
      version: "1.33"
      security_group_dependency: group
      master_logging: { events_enabled: true }
  - step: nodes
    action: yandex.kubernetes.node_group.ensure
    input:
      name: batch
      description: The batch jobs
      cluster_dependency: cluster
      subnet_dependency: sub
      security_group_dependency: group
      cores: 2
      memory_gib: 4
      fixed_size: 1
      platform_id: standard-v2
      core_fraction: 50
      disk_size_gib: 64
      disk_type_id: network-ssd
      version: "1.31"
      deploy_policy: { max_unavailable: 1 }
      container_runtime: docker
      node_taints: ["work=batch:NoSchedule"]
      node_name: batch-{instance.short_id}
      network_acceleration_type: software-accelerated
      ssh_username: admin
      ssh_public_key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4
---
name: networks
given:
  - { step: net, action: yandex.vpc.network.ensure, input: { name: main } }
  - {
      step: base,
      action: yandex.vpc.subnet.ensure,
      input: { name: base, network_dependency: net, ipv4_cidr: 10.6.0.0/24 },
    }
edited:
  - { step: out, action: yandex.vpc.gateway.ensure, input: { name: out, description: The way out } }
  - {
      step: routes,
      action: yandex.vpc.route_table.ensure,
      input:
        {
          name: out,
          description: To the gateway,
          network_dependency: net,
          static_routes: [{ destination_prefix: 0.0.0.0/0, gateway_dependency: out }],
        },
    }
  - {
      step: sub,
      action: yandex.vpc.subnet.ensure,
      input:
        {
          name: apps,
          description: The applications,
          network_dependency: net,
          ipv4_cidr: 10.5.0.0/24,
          route_table_dependency: routes,
        },
    }
  - {
      step: group,
      action: yandex.vpc.security_group.ensure,
      input:
        {
          name: web,
          description: The web servers,
          network_dependency: net,
          rules: [{ direction: ingress, protocol: tcp, port: 443, cidr: 192.0.2.0/24 }],
        },
    }
  - {
      step: ip,
      action: yandex.vpc.address.ensure,
      input: { name: web, description: The shop, deletion_protection: true },
    }
  - {
      step: zone,
      action: yandex.dns.zone.ensure,
      input:
        {
          name: inner,
          description: Our names,
          zone: acme.internal,
          visibility: private,
          network_dependency: net,
          deletion_protection: true,
        },
    }
  - {
      step: other,
      action: yandex.dns.zone.ensure,
      input: { name: other, zone: other.internal, visibility: private, network_ids: ["{{ steps.net.resource.id }}"] },
    }
  - {
      step: targets,
      action: yandex.loadbalancer.target_group.ensure,
      input: { name: web, description: The web servers, targets: [{ subnet_dependency: base, address: 10.6.0.10 }] },
    }
  - step: balancer
    action: yandex.loadbalancer.network_balancer.ensure
    input:
      name: web
      description: The shop
      type: external
      listeners: [{ name: http, port: 80 }]
      target_groups:
        [
          {
            target_group_dependency: targets,
            health_check_port: 80,
            health_check_interval_seconds: 10,
            healthy_threshold: 5,
          },
        ]
      deletion_protection: true
---
name: keys of accounts
given:
  - { step: account, action: yandex.iam.service_account.ensure, input: { name: shop } }
  - { step: box, action: yandex.lockbox.secret.ensure, input: { name: keys } }
edited:
  - {
      step: static,
      action: yandex.iam.access_key.ensure,
      input: { service_account_dependency: account, lockbox_dependency: box, id_entry: id, value_entry: value },
    }
  - {
      step: signing,
      action: yandex.iam.authorized_key.ensure,
      input:
        {
          service_account_dependency: account,
          lockbox_dependency: box,
          key_algorithm: RSA_4096,
          json_entry: json,
          pem_entry: pem,
        },
    }
---
name: data and keys
edited:
  - {
      step: key,
      action: yandex.kms.key.ensure,
      input:
        {
          name: media,
          description: The media,
          default_algorithm: aes-256,
          rotation_period_hours: 8760,
          deletion_protection: true,
        },
    }
  - {
      step: box,
      action: yandex.lockbox.secret.ensure,
      input: { name: mail, description: The mail server, deletion_protection: true },
    }
  - {
      step: cert,
      action: yandex.certificatemanager.certificate.ensure,
      input: { name: shop, description: The shop, domains: [shop.acme.example], deletion_protection: true },
    }
  - {
      step: images,
      action: yandex.cloudregistry.registry.ensure,
      input: { name: images, description: Our images, registry_kind: docker },
    }
  - { step: account, action: yandex.iam.service_account.ensure, input: { name: shop, description: Runs the shop } }
  - {
      step: staging,
      action: yandex.resourcemanager.folder.ensure,
      input: { name: staging, description: Before a release },
    }
  - {
      step: logs,
      action: yandex.logging.group.ensure,
      input:
        {
          name: shop,
          description: The shop,
          retention_period_hours: 24,
          data_stream: /ru-central1/b1gexamplefolder0001/db/logs,
        },
    }
  - { step: audit, action: yandex.logging.group.ensure, input: { name: audit, retention_period_hours: 168 } }
  - {
      step: small,
      action: yandex.ydb.database.ensure,
      input:
        { name: carts, description: The carts, storage_size_gib: 10, throttling_rcu: 0, deletion_protection: true },
    }
  - {
      step: large,
      action: yandex.ydb.database.ensure,
      input: { name: orders, storage_size_gib: 100, throttling_rcu: 50 },
    }
  - {
      step: disk,
      action: yandex.compute.disk.ensure,
      input: { name: data, description: The data, size_gib: 10, blank: true },
    }
  - {
      step: nightly,
      action: yandex.compute.snapshot_schedule.ensure,
      input:
        {
          name: nightly,
          description: Each night,
          cron_expression: 0 2 ? * *,
          snapshot_count: 7,
          snapshot_description: Nightly,
          snapshot_labels: { sort: nightly },
          disks: [{ disk_dependency: disk }],
        },
    }
  - {
      step: weekly,
      action: yandex.compute.snapshot_schedule.ensure,
      input: { name: weekly, cron_expression: 0 2 ? * SUN, retention_period_hours: 720 },
    }
---
name: small kinds
edited:
  - {
      step: net,
      action: yandex.vpc.network.ensure,
      input: { name: main, description: The shop, labels: { team: web } },
    }
  - {
      step: sub,
      action: yandex.vpc.subnet.ensure,
      input:
        { name: apps, network_dependency: net, ipv4_cidr: 10.5.0.0/24, dhcp_options: { domain_name: shop.internal } },
    }
  - {
      step: builds,
      action: yandex.iam.federation.ensure,
      input:
        {
          name: builds,
          description: Our builds,
          issuer: "https://ci.acme.example",
          jwks_url: "https://ci.acme.example/keys",
          audiences: [shop, web],
          disabled: true,
        },
    }
  - { step: carts, action: yandex.ydb.database.ensure, input: { name: carts, provisioned_rcu: 50 } }
  - { step: box, action: yandex.lockbox.secret.ensure, input: { name: mail } }
  - step: entries
    action: yandex.lockbox.version.ensure
    input:
      {
        lockbox_dependency: box,
        entries: [{ key: password, generate: { length: 24 } }, { key: token, generate: { length: 40 } }],
      }
