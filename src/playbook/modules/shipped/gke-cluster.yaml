apiVersion: infra/v1
metadata:
  name: gke-cluster
  description: >-
    A GKE Standard cluster with private, shielded nodes, Workload Identity and a small pool `system`. Sign in with
    `gcloud container clusters get-credentials --dns-endpoint`. The project needs the APIs container and iam. To pull
    images from outside Google, the nodes also need `nat: true` in infra/network.
inputs:
  project: { type: string, default: "{{ infra.project | default(omit) }}", description: The project's id. }
  region:
    {
      type: string,
      default: "{{ infra.region | default(omit) }}",
      description: The region of the cluster and its subnet.,
    }
  zone:
    type: string
    default: null
    description: A zone of the region, for a cluster in that zone alone. Without it, the cluster is regional.
  name:
    type: string
    default: main
    description: The cluster's name, of up to 24 characters. Its nodes run as the service account `<name>-nodes`.
  network:
    type: string
    default: null
    description: The network's full name. By default the project's network `main`.
  subnet: { type: string, default: null, description: The subnet's full name. By default the region's subnet `main`. }
  release_channel:
    type: string
    enum: [RAPID, REGULAR, STABLE]
    default: REGULAR
    description: GKE's release channel, which decides how soon the cluster gets new versions.
  authorized_networks:
    type: array
    items: { type: string }
    default: []
    description: The IP ranges that may reach the control plane's IP address.
  pools:
    type: array
    default: [{ name: workers }]
    description: The cluster's node pools beside `system`. Each pool has autoscaling.
    items:
      type: object
      properties:
        name: { type: string, description: The pool's name. }
        machine_type:
          type: string
          default: e2-standard-2
          description: The machine type of the pool's nodes. If you change it, GKE replaces the nodes.
        disk_gb: { type: integer, minimum: 20, default: 50, description: "The size of each node's boot disk, in GB." }
        min_nodes: { type: integer, minimum: 0, default: 1, description: The least number of nodes in each zone. }
        max_nodes:
          type: integer
          minimum: 1
          default: 3
          description: The greatest number of nodes in each zone. It can't be below `min_nodes`.
        spot:
          type: boolean
          default: false
          description: >-
            With `true`, the pool uses Spot VMs, which are cheaper and which Google may stop. You can't change this for
            an existing pool.
defaults: { project: "{{ workload.project }}", region: "{{ workload.region }}" }
workload:
  parent: projects/{{ workload.project }}
  location: "{{ workload.zone or workload.region }}"
  cluster: "{{ workload.parent }}/locations/{{ workload.location }}/clusters/{{ workload.name }}"
  main_subnet: "{{ workload.parent }}/regions/{{ workload.region }}/subnetworks/main"
workflow:
  - step: account
    action: google.iam.serviceAccounts.ensure
    input: { project: "{{ workload.project }}", account_id: "{{ workload.name }}-nodes" }
  - step: roles
    action: google.cloudresourcemanager.projects.iam.ensure_binding
    input:
      project_id: "{{ workload.project }}"
      roles: [roles/container.defaultNodeServiceAccount, roles/artifactregistry.reader]
      member: serviceAccount:{{ steps.account.resource.email }}
  - step: cluster
    depends_on: [roles]
    action: google.container.clusters.ensure
    create_only: [nodePools]
    input:
      name: "{{ workload.cluster }}"
      network: "{{ workload.parent ~ '/global/networks/main' if workload.network is none else workload.network }}"
      subnetwork: "{{ workload.main_subnet if workload.subnet is none else workload.subnet }}"
      ipAllocationPolicy: { useIpAliases: true }
      releaseChannel: { channel: "{{ workload.release_channel }}" }
      privateClusterConfig: { enablePrivateNodes: true }
      shieldedNodes: { enabled: true }
      workloadIdentityConfig: { workloadPool: "{{ workload.project }}.svc.id.goog" }
      controlPlaneEndpointsConfig:
        dnsEndpointConfig: { allowExternalTraffic: true } # IAM protects this endpoint.
        ipEndpointsConfig:
          enabled: true
          authorizedNetworksConfig:
            enabled: true
            gcpPublicCidrsAccessEnabled: false
            cidrBlocks:
              - $loop: { in: "{{ workload.authorized_networks }}", iterator: range }
                $value: { cidrBlock: "{{ iter.range }}" }
      # GKE creates no cluster without a pool.
      nodePools:
        - name: system
          initialNodeCount: 1
          management: { autoRepair: true, autoUpgrade: true }
          config:
            serviceAccount: "{{ steps.account.resource.email }}"
            oauthScopes: [https://www.googleapis.com/auth/cloud-platform]
            shieldedInstanceConfig: { enableSecureBoot: true, enableIntegrityMonitoring: true }
            workloadMetadataConfig: { mode: GKE_METADATA }
            machineType: e2-medium
            diskSizeGb: 30
  - step: pools
    loop: { in: "{{ workload.pools }}", iterator: pool }
    action: google.container.clusters.nodePools.ensure
    create_only: [initialNodeCount]
    input:
      name: "{{ workload.cluster }}/nodePools/{{ iter.pool.name }}"
      initialNodeCount: "{{ iter.pool.min_nodes }}"
      autoscaling:
        { enabled: true, minNodeCount: "{{ iter.pool.min_nodes }}", maxNodeCount: "{{ iter.pool.max_nodes }}" }
      management: { autoRepair: true, autoUpgrade: true }
      config:
        serviceAccount: "{{ steps.account.resource.email }}"
        oauthScopes: [https://www.googleapis.com/auth/cloud-platform]
        shieldedInstanceConfig: { enableSecureBoot: true, enableIntegrityMonitoring: true }
        workloadMetadataConfig: { mode: GKE_METADATA }
        machineType: "{{ iter.pool.machine_type }}"
        diskSizeGb: "{{ iter.pool.disk_gb }}"
        spot: "{{ iter.pool.spot }}"
outputs:
  name: "{{ steps.cluster.resource.name }}"
  location: "{{ workload.location }}"
  account: "{{ steps.account.resource.email }}"
  workload_pool: "{{ workload.project }}.svc.id.goog"
