apiVersion: infra/v1
metadata:
  name: https-load-balancer
  description: >-
    A global load balancer for a Cloud Run service, with managed certificates, TLS 1.2 or later and a redirect from
    HTTP. Google issues a certificate once its domain points at the load balancer's address. The project needs the API
    compute, and the API dns if the module writes DNS records.
inputs:
  project: { type: string, default: "{{ infra.project | default(omit) }}", description: The project's id. }
  region:
    { type: string, default: "{{ infra.region | default(omit) }}", description: The region of the Cloud Run service. }
  service:
    type: string
    description: "The name of the Cloud Run service. In infra/run-service, set `access: load-balancer`, or visitors get a 403."
  name: { type: string, default: web, description: The name of the load balancer's resources. }
  domain:
    type: string
    description: The domain name under which the load balancer serves, such as `shop.acme.example`.
  aliases:
    type: array
    items: { type: string }
    default: []
    description: Up to 14 more domain names for the same service.
  create_dns_zone:
    type: boolean
    default: false
    description: >-
      With `true`, the module creates a Cloud DNS zone with records for `domain` and for the aliases below `domain`. At
      your registrar, delegate the domain to the servers in the output `name_servers`.
  dns_zone:
    type: string
    default: null
    description: >-
      The name of the Cloud DNS zone that gets the A records. With `create_dns_zone`, the default is the value of
      `name`.
  dns_project: { type: string, default: null, description: "The project of the DNS zone, if that is not `project`." }
defaults: { project: "{{ workload.project }}", region: "{{ workload.region }}" }
workload:
  global: projects/{{ workload.project }}/global
  endpoints: projects/{{ workload.project }}/regions/{{ workload.region }}/networkEndpointGroups/{{ workload.name }}-{{ workload.service }}
  domains: "{{ [workload.domain] | union(workload.aliases) }}"
  zone: "{{ workload.dns_zone or workload.name }}"
  zone_project: "{{ workload.dns_project or workload.project }}"
# An optional step loops once or never. With `when`, it would still declare its resource, and no prune would delete that.
workflow:
  - step: endpoints
    action: google.compute.networkEndpointGroups.ensure
    input:
      name: "{{ workload.endpoints }}"
      networkEndpointType: SERVERLESS
      cloudRun: { service: "{{ workload.service }}" }
  - step: backend
    action: google.compute.backendServices.ensure
    input:
      name: "{{ workload.global }}/backendServices/{{ workload.name }}"
      loadBalancingScheme: EXTERNAL_MANAGED
      backends: [{ group: "{{ workload.endpoints }}" }]
  - step: url_map
    action: google.compute.urlMaps.ensure
    input:
      name: "{{ workload.global }}/urlMaps/{{ workload.name }}"
      defaultService: "{{ workload.global }}/backendServices/{{ workload.name }}"
  # A certificate can't change. With one for each domain, a new domain does not interrupt the others.
  - step: certificates
    loop: { in: "{{ workload.domains }}", iterator: domain }
    action: google.compute.sslCertificates.ensure
    input:
      name: "{{ workload.global }}/sslCertificates/{{ workload.name }}-{{ iter.domain | hash(8) }}"
      type: MANAGED
      managed: { domains: ["{{ iter.domain }}"] }
  - step: tls_policy
    action: google.compute.sslPolicies.ensure
    input: { name: "{{ workload.global }}/sslPolicies/{{ workload.name }}", profile: MODERN, minTlsVersion: TLS_1_2 }
  - step: https_proxy
    action: google.compute.targetHttpsProxies.ensure
    input:
      name: "{{ workload.global }}/targetHttpsProxies/{{ workload.name }}"
      urlMap: "{{ workload.global }}/urlMaps/{{ workload.name }}"
      sslPolicy: "{{ workload.global }}/sslPolicies/{{ workload.name }}"
      sslCertificates:
        - $loop: { in: "{{ workload.domains }}", iterator: domain }
          $value: "{{ workload.global }}/sslCertificates/{{ workload.name }}-{{ iter.domain | hash(8) }}"
  - step: redirect
    action: google.compute.urlMaps.ensure
    input:
      name: "{{ workload.global }}/urlMaps/{{ workload.name }}-redirect"
      defaultUrlRedirect: { httpsRedirect: true, redirectResponseCode: MOVED_PERMANENTLY_DEFAULT }
  - step: http_proxy
    action: google.compute.targetHttpProxies.ensure
    input:
      name: "{{ workload.global }}/targetHttpProxies/{{ workload.name }}"
      urlMap: "{{ workload.global }}/urlMaps/{{ workload.name }}-redirect"
  - step: address
    action: google.compute.addresses.ensure
    input: { name: "{{ workload.global }}/addresses/{{ workload.name }}" }
  - step: listeners
    loop:
      in:
        - { name: https, port: "443", proxies: targetHttpsProxies }
        - { name: http, port: "80", proxies: targetHttpProxies }
      iterator: listener
    action: google.compute.forwardingRules.ensure
    input:
      name: "{{ workload.global }}/forwardingRules/{{ workload.name }}-{{ iter.listener.name }}"
      loadBalancingScheme: EXTERNAL_MANAGED
      IPAddress: "{{ workload.global }}/addresses/{{ workload.name }}"
      portRange: "{{ iter.listener.port }}"
      target: "{{ workload.global }}/{{ iter.listener.proxies }}/{{ workload.name }}"
  - step: zone
    loop: { in: "{{ [workload.name] if workload.create_dns_zone else [] }}", iterator: once }
    action: google.dns.managedZones.ensure
    input:
      project: "{{ workload.zone_project }}"
      name: "{{ workload.zone }}"
      dnsName: "{{ workload.domain }}."
      description: The public names of {{ workload.domain }}
  - step: records
    loop:
      in:
        - $loop:
            { in: "{{ workload.domains if workload.create_dns_zone or workload.dns_zone else [] }}", iterator: name }
          # A zone takes no name outside its own.
          $when: "{{ not workload.create_dns_zone or ('.' ~ workload.domain ~ ' ') in ('.' ~ iter.name ~ ' ') }}"
          $value: "{{ iter.name }}"
      iterator: domain
    action: google.dns.managedZones.rrsets.ensure
    input:
      project: "{{ workload.zone_project }}"
      zone: "{{ workload.zone }}"
      name: "{{ iter.domain }}."
      type: A
      ttl: 300
      rrdatas: ["{{ steps.address.resource.address }}"]
outputs:
  url: https://{{ workload.domain }}
  address: "{{ steps.address.resource.address }}"
  name_servers: "{{ steps.zone[workload.name].resource.nameServers if workload.create_dns_zone else [] }}"
