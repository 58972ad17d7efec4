// A workload names its network or subnet, but not the resources that carry its traffic.

import { textsIn } from '../../../../core/value-paths.ts';
import { type JsonObject, listAt, objectOf, textAt } from '../../../../core/values/value.ts';
import { containsPorts } from '../../../kit/access-narrowing.ts';
import { projectOf, relativeName } from '../../tables/names.ts';
import { PRIVATE_ACCESS } from '../servicenetworking/private-connection.ts';
import { isOpen, letsNothingIn, portsIn } from './traffic-rules.ts';

/**
 * The kinds that run inside the network. A managed database is behind a peering, where the network's rules don't apply.
 */
const WORKLOADS =
  /^(compute\.instance(s|Templates)$|(composer|container|dataproc|notebooks|run|vpcaccess|workstations)\.)/;
const TRAFFIC_KINDS: readonly string[] = ['compute.firewalls', 'compute.routers', 'compute.routes'];
export const DNS_POLICIES: readonly string[] = ['dns.policies', 'dns.responsePolicies'];
const NETWORK = /^(?:projects\/([^/]+)\/)?global\/networks\/([a-z][a-z\d-]*)$/;

/** A resource as its fact has it. */
export interface Recorded {
  readonly type: string;
  readonly project: string;
  readonly desired: JsonObject;
}

/** The full names of the networks that a resource links to. A link without a project means its own. */
export function networksNamedBy({ project, desired }: Recorded): readonly string[] {
  return textsIn(desired).flatMap((text) => {
    const [, owner = project, name] = NETWORK.exec(relativeName(text)) ?? [];
    return name === undefined ? [] : [`projects/${owner}/global/networks/${name}`];
  });
}

/** The networks that a resource stands for: a network itself, or that of a subnet. */
export function networksBehind(used: Recorded): readonly string[] {
  return used.type === 'compute.networks' || used.type === 'compute.subnetworks' ? networksNamedBy(used) : [];
}

/** The networks whose traffic a firewall rule, a router, a route or a DNS policy handles. */
export function networksServedBy(networking: Recorded): readonly string[] {
  if (DNS_POLICIES.includes(networking.type)) return networksNamedBy(networking);
  if (!TRAFFIC_KINDS.includes(networking.type)) return [];
  return networksNamedBy({ ...networking, desired: { network: textAt(networking.desired, 'network') } });
}

/** Whether such a resource can be on the way to a network: a firewall rule, route or router, a NAT, or Shared VPC. */
export function mayServeNetwork({ type }: Recorded): boolean {
  return [...TRAFFIC_KINDS, ...DNS_POLICIES, 'sharedVpc'].some((kind) => type.startsWith(kind));
}

/** Whether a firewall rule, a router or a route of the workload's network applies to it. */
export function appliesTo(networking: Recorded, workload: Recorded): boolean {
  if (!WORKLOADS.test(workload.type) || onlyAdmitsOthers(networking.desired)) return false;
  const targets = ['targetTags', 'targetServiceAccounts', 'tags'].flatMap((field) => listAt(networking.desired, field));
  return targets.length === 0 || textsIn(workload.desired).some((text) => targets.includes(text));
}

/**
 * A rule that only admits other clients is not needed by the workload: without it the workload still runs, and is no
 * more exposed.
 */
function onlyAdmitsOthers(rule: JsonObject): boolean {
  return rule['direction'] !== 'EGRESS' && listAt(rule, 'allowed').length > 0;
}

/** The APIs by which a resource of this service is on a network. */
export function networkApisOf(service: string): readonly string[] {
  return ['compute.googleapis.com', ...(PRIVATE_ACCESS.producers.includes(service) ? [PRIVATE_ACCESS.api] : [])];
}

/** The names of the Shared VPC roles by which a project uses another one's network. */
export function sharedVpcRoles(network: string, project: string): readonly string[] {
  const host = projectOf(network);
  return host === project ? [] : [`projects/${host}/xpnHost`, `projects/${host}/xpnHost/${project}`];
}

/** Whether the resource is a firewall rule, of a network or of a policy, that allows incoming traffic. */
export function allowsIngress(type: string, rule: JsonObject): boolean {
  if (type === 'compute.firewalls') return onlyAdmitsOthers(rule);
  return /firewallPolicies\.rules$/i.test(type) && rule['direction'] !== 'EGRESS' && rule['action'] === 'allow';
}

/** SSH and remote desktop. */
const LOGIN_PORTS = portsIn({ allowed: [{ IPProtocol: 'tcp', ports: ['22', '3389'] }] });
const MACHINE_SELECTORS = ['targetTags', 'targetServiceAccounts', 'sourceTags', 'sourceServiceAccounts'];

/** Whether the rule allows nothing but logins, or allows logins from everywhere. */
function isLoginRule(rule: JsonObject): boolean {
  const ports = portsIn(rule);
  if (containsPorts(LOGIN_PORTS, ports)) return true;
  return isOpen(rule) && LOGIN_PORTS.some((login) => containsPorts(ports, [login]));
}

/** Whether the rule lets an application's traffic in, to or from the template's tags or account. */
export function servesMachinesOf(template: Recorded, { type, desired: rule }: Recorded): boolean {
  if (template.type !== 'compute.instanceTemplates' || type !== 'compute.firewalls') return false;
  if (letsNothingIn(rule) || isLoginRule(rule)) return false;
  const { tags, serviceAccounts } = objectOf(template.desired['properties']);
  const marks = [...textsIn(tags), ...textsIn(serviceAccounts)];
  return MACHINE_SELECTORS.flatMap((list) => textsIn(rule[list])).some((selector) => marks.includes(selector));
}
