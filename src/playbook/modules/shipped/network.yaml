apiVersion: infra/v1
metadata:
  name: network
  description: >-
    A VPC network with one subnet, and private access to services such as Cloud SQL. No port is open by default. The
    project needs the APIs compute and servicenetworking.
inputs:
  project: { type: string, default: "{{ infra.project | default(omit) }}", description: The project's id. }
  region: { type: string, default: "{{ infra.region | default(omit) }}", description: The region of the subnet. }
  name: { type: string, default: main, description: The name of the network and of its subnet. }
  cidr: { type: string, default: 10.0.0.0/20, description: The subnet's IP range. You can widen the range later. }
  private_services:
    type: boolean
    default: true
    description: >-
      With `true`, the module sets up private services access, which Cloud SQL and Redis need for private addresses.
  nat:
    type: boolean
    default: false
    description: >-
      With `true`, the module adds Cloud NAT, so that machines without a public address can reach the internet.
  allow:
    type: array
    default: []
    description: Firewall rules for incoming traffic.
    items:
      type: object
      properties:
        name: { type: string, description: The last part of the firewall rule's name. }
        from: { type: string, description: The IP range from which the rule allows traffic. }
        ports:
          type: array
          description: >-
            The ports to open, or ranges of ports such as `8000-8099`. With an empty list, the module makes no rule.
        protocol: { type: string, enum: [tcp, udp], default: tcp, description: The ports' protocol. }
        tags:
          type: array
          items: { type: string }
          default: []
          description: Limits the rule to machines with these network tags.
defaults: { project: "{{ workload.project }}", region: "{{ workload.region }}" }
workload:
  global: projects/{{ workload.project }}/global
  regional: projects/{{ workload.project }}/regions/{{ workload.region }}
  network: "{{ workload.global }}/networks/{{ workload.name }}"
  subnet: "{{ workload.regional }}/subnetworks/{{ workload.name }}"
# An optional step loops once or never. With `when`, it would still declare its resource, and no prune would delete that.
workflow:
  - step: network
    action: google.compute.networks.ensure
    input: { name: "{{ workload.network }}", autoCreateSubnetworks: false }
  - step: subnet
    action: google.compute.subnetworks.ensure
    input:
      name: "{{ workload.subnet }}"
      network: "{{ workload.network }}"
      ipCidrRange: "{{ workload.cidr }}"
      privateIpGoogleAccess: true
  - step: services_range
    loop: { in: "{{ [workload.name] if workload.private_services else [] }}", iterator: once }
    depends_on: [subnet] # Google chooses a range that no subnet has yet.
    action: google.compute.addresses.ensure
    input:
      name: "{{ workload.global }}/addresses/{{ workload.name }}-services"
      network: "{{ workload.network }}"
      addressType: INTERNAL
      purpose: VPC_PEERING
      prefixLength: 16
  - step: services_connection
    loop: { in: "{{ [workload.name] if workload.private_services else [] }}", iterator: once }
    action: google.servicenetworking.services.connections.ensure
    input: { network: "{{ workload.network }}", reservedPeeringRanges: ["{{ workload.name }}-services"] }
  - step: nat
    loop: { in: "{{ [workload.name] if workload.nat else [] }}", iterator: once }
    action: google.compute.routers.ensure
    input:
      name: "{{ workload.regional }}/routers/{{ workload.name }}"
      network: "{{ workload.network }}"
      nats:
        - name: "{{ workload.name }}"
          natIpAllocateOption: AUTO_ONLY
          sourceSubnetworkIpRangesToNat: ALL_SUBNETWORKS_ALL_IP_RANGES
  - step: allow
    # To Google, a rule without ports opens all of them.
    loop: { in: "{{ workload.allow | selectattr('ports') }}", iterator: rule }
    action: google.compute.firewalls.ensure
    input:
      name: "{{ workload.global }}/firewalls/{{ workload.name }}-{{ iter.rule.name }}"
      network: "{{ workload.network }}"
      direction: INGRESS
      sourceRanges: ["{{ iter.rule.from }}"]
      targetTags: "{{ iter.rule.tags }}"
      allowed: [{ IPProtocol: "{{ iter.rule.protocol }}", ports: "{{ iter.rule.ports | map('string') }}" }]
outputs:
  network: "{{ workload.network }}"
  subnet: "{{ workload.subnet }}"
