apiVersion: infra/v1
metadata:
  name: yandex-machine
  description: >-
    A machine in Yandex Cloud with its own network, security group and disk. By default it has no public address and no
    open port. Set `settings`, `identity` and `auth` in the `defaults` of the playbook that uses the module.
inputs:
  name: { type: string, description: The name of the machine and of its other resources. }
  zone: { type: string, default: ru-central1-a, description: The availability zone. }
  ssh_public_keys:
    type: array
    items: { type: string }
    description: The public SSH keys for the image's default user. They are used only when the machine is created.
  image_family:
    type: string
    default: ubuntu-2404-lts
    description: The public image family for the boot disk. It is used only when the disk is created.
  cores:
    type: integer
    minimum: 2
    default: 2
    description: The number of CPU cores. To change it, create the machine again with `--replace`.
  memory_gib:
    type: integer
    minimum: 2
    default: null
    description: >-
      The memory in GiB, a multiple of `cores`. The default is 1 GiB for each core. To change it, create the machine
      again with `--replace`.
  disk_gib:
    type: integer
    minimum: 5
    default: 20
    description: The size of the boot disk, in GiB. You can enlarge the disk later, but not shrink it.
  protect_disk:
    type: boolean
    default: true
    description: >-
      With `true`, infra refuses to delete the boot disk. To delete the disk, first apply `false` here together with
      `protect: false` on the step that has `use`.
  cidr: { type: string, default: 10.0.0.0/24, description: The subnet's IP range. }
  public:
    type: boolean
    default: false
    description: >-
      With `true`, the machine gets a reserved public address, without which it can't reach the internet. After a
      change to `false`, the apply releases that address.
  allow:
    type: array
    default: []
    description: The security group's rules for incoming traffic.
    items:
      type: object
      properties:
        from: { type: string, description: The IP range from which the rule allows traffic. }
        ports: { type: array, items: { type: integer, minimum: 1, maximum: 65535 }, description: The ports to open. }
        protocol: { type: string, enum: [tcp, udp], default: tcp, description: The ports' protocol. }
# An optional step loops once or never. With `when`, it would still declare its resource, and no prune would delete that.
workflow:
  - step: network
    action: yandex.vpc.network.ensure
    input: { name: "{{ workload.name }}" }
  - step: subnet
    action: yandex.vpc.subnet.ensure
    input:
      name: "{{ workload.name }}"
      zone_id: "{{ workload.zone }}"
      ipv4_cidr: "{{ workload.cidr }}"
      network_dependency: network
  - step: firewall
    action: yandex.vpc.security_group.ensure
    input:
      name: "{{ workload.name }}"
      network_dependency: network
      rules:
        - $loop:
            - { in: "{{ workload.allow }}", iterator: rule }
            - { in: "{{ iter.rule.ports }}", iterator: port }
          $value:
            direction: ingress
            protocol: "{{ iter.rule.protocol }}"
            cidr: "{{ iter.rule.from }}"
            port: "{{ iter.port }}"
        - { direction: egress, protocol: any, cidr: 0.0.0.0/0 }
  - step: address
    loop: { in: "{{ ['public'] if workload.public else [] }}", iterator: once }
    action: yandex.vpc.address.ensure
    input: { name: "{{ workload.name }}", zone_id: "{{ workload.zone }}" }
  - step: disk
    action: yandex.compute.disk.ensure
    protect: "{{ omit if infra.ephemeral and workload.protect_disk else workload.protect_disk }}"
    input:
      name: "{{ workload.name }}"
      zone_id: "{{ workload.zone }}"
      size_gib: "{{ workload.disk_gib }}"
      image_family: "{{ workload.image_family }}"
  - step: machine
    action: yandex.compute.instance.ensure
    input:
      name: "{{ workload.name }}"
      zone_id: "{{ workload.zone }}"
      cores: "{{ workload.cores }}"
      memory_gib: "{{ workload.cores if workload.memory_gib is none else workload.memory_gib }}"
      boot_disk_dependency: disk
      subnet_dependency: subnet
      security_group_dependency: firewall
      address_dependency: "{{ 'address[public]' if workload.public else omit }}"
      ssh_public_keys: "{{ workload.ssh_public_keys }}"
outputs:
  id: "{{ steps.machine.resource.id }}"
  address: "{{ steps.address.public.resource.public_addresses[0] if workload.public else none }}"
