import { type Json, type JsonObject, nonEmpty, objectAt, objectsAt, ownEntry, stringsAt } from '../../json.ts';
import { valueAt } from '../store/fields.ts';
import { kindOf, type StoreRequest, stored, withNumber } from '../store/request.ts';
import { ApiError, OperationFailure, precondition, preconditionFailure } from '../wire/errors.ts';
import { checkLocation } from './locations.ts';
import { PoliciesInForce } from './org-policies.ts';

/** A resource that is about to be saved, under the policies of its container. */
interface PendingSave {
  readonly resource: JsonObject;
  readonly request: StoreRequest;
  readonly policies: PoliciesInForce;
  /** `projects/NUMBER`, or a folder or an organisation. */
  readonly container: string;
}

/** Gives the refusal if the resource breaks the constraint. */
type Rule = (subject: PendingSave) => Error | false;

function violation(constraint: string, { container }: PendingSave, text: string): ApiError {
  return precondition([preconditionFailure(`constraints/${constraint}`, `orgpolicy:${container}`, text)], text);
}

function conditionNotMet(text: string): ApiError {
  return new ApiError('CONDITION_NOT_MET', text, [], 'conditionNotMet');
}

function computeText(constraint: string, { container }: PendingSave, advice: string): string {
  return `Constraint constraints/${constraint} violated for project ${container.split('/')[1]}. ${advice}`.trim();
}

/** A boolean constraint of Compute. */
const computeRule =
  (constraint: string, breaks: (resource: JsonObject) => boolean, advice = ''): Rule =>
  (subject) =>
    subject.policies.enforces(constraint) &&
    breaks(subject.resource) &&
    conditionNotMet(computeText(constraint, subject, advice));

/** A constraint that lists the machines which may use a feature. */
const machineRule =
  (constraint: string, uses: (machine: JsonObject) => boolean, feature: string): Rule =>
  (subject) => {
    const { name } = subject.request;
    const advice = `Add instance ${name} to the constraint to use ${feature} with it.`;
    return (
      uses(subject.resource) &&
      !subject.policies.allows(constraint, (listed) => listed === name) &&
      conditionNotMet(computeText(constraint, subject, advice))
    );
  };

const sqlRule =
  (constraint: string, breaks: (ipConfiguration: JsonObject) => boolean, part: string): Rule =>
  ({ resource, policies, container }) => {
    const text =
      `Invalid request: Organization Policy check failure: the ${part} of this instance violates the ` +
      `constraints/${constraint} enforced at the ${container.split('/')[1]} project.`;
    return (
      policies.enforces(constraint) &&
      breaks(objectAt(objectAt(resource, 'settings') ?? {}, 'ipConfiguration') ?? {}) &&
      new ApiError('INVALID_ARGUMENT', text, [], 'invalid')
    );
  };

const NO_SECURE_BOOT = "Secure Boot is not enabled in the 'shielded_instance_config' field.";

/** GKE takes the request. The operation fails when Compute refuses the nodes. */
function nodesRefused(subject: PendingSave, cluster: JsonObject, pool: JsonObject): Error | false {
  const failure = (constraint: string, advice: string) =>
    new OperationFailure({
      code: 9,
      message: `Not all instances running in IGM. Current errors: [CONDITION_NOT_MET]: Instance creation failed: ${computeText(constraint, subject, advice)}`,
    });
  const isPrivate =
    valueAt(pool, 'networkConfig.enablePrivateNodes') ??
    valueAt(cluster, 'networkConfig.defaultEnablePrivateNodes') ??
    valueAt(cluster, 'privateClusterConfig.enablePrivateNodes');
  if (isPrivate !== true && !subject.policies.allows('compute.vmExternalIpAccess', () => false))
    return failure('compute.vmExternalIpAccess', '');
  const hasSecureBoot =
    valueAt(cluster, 'autopilot.enabled') === true ||
    valueAt(pool, 'config.shieldedInstanceConfig.enableSecureBoot') === true;
  return (
    !hasSecureBoot &&
    subject.policies.enforces('compute.requireShieldedVm') &&
    failure('compute.requireShieldedVm', NO_SECURE_BOOT)
  );
}

const clusterNodes: Rule = (subject) => {
  const { resource: cluster, request } = subject;
  if (stored(request) !== undefined) return false;
  const pools = nonEmpty(objectsAt(cluster, 'nodePools')) ?? [{ config: cluster['nodeConfig'] }];
  return pools.map((pool) => nodesRefused(subject, cluster, pool)).find(Boolean) ?? false;
};

const poolNodes: Rule = (subject) =>
  nodesRefused(subject, stored(subject.request, subject.request.name.split('/nodePools/')[0]) ?? {}, subject.resource);

const INGRESS: Readonly<Record<string, string>> = {
  INGRESS_TRAFFIC_INTERNAL_ONLY: 'internal',
  INGRESS_TRAFFIC_INTERNAL_LOAD_BALANCER: 'internal-and-cloud-load-balancing',
};

const allowedIngress: Rule = (subject) => {
  const ingress = ownEntry(INGRESS, String(subject.resource['ingress'])) ?? 'all';
  const method = stored(subject.request) === undefined ? 'CreateService' : 'ReplaceService';
  const text =
    `Constraint constraints/run.allowedIngress violated for attempting ${method} with annotation ` +
    `"run.googleapis.com/ingress" set to ${ingress}.`;
  return (
    !subject.policies.allows('run.allowedIngress', (listed) => listed === ingress) &&
    violation('run.allowedIngress', subject, text)
  );
};

const vpcConnector: Rule = (subject) =>
  subject.policies.enforces('cloudfunctions.requireVPCConnector') &&
  !(valueAt(subject.resource, 'serviceConfig.vpcConnector') ?? subject.resource['vpcConnector']) &&
  violation('cloudfunctions.requireVPCConnector', subject, 'The request has violated one or more Org Policies.');

const uniformAccess: Rule = ({ resource, policies }) =>
  policies.enforces('storage.uniformBucketLevelAccess') &&
  valueAt(resource, 'iamConfiguration.uniformBucketLevelAccess.enabled') !== true &&
  conditionNotMet("Request violates constraint 'constraints/storage.uniformBucketLevelAccess'");

const keyCreation: Rule = (subject) =>
  subject.policies.enforces('iam.disableServiceAccountKeyCreation') &&
  violation('iam.disableServiceAccountKeyCreation', subject, 'Key creation is not allowed on this service account.');

const contactDomains: Rule = (subject) => {
  const constraint = 'essentialcontacts.allowedContactDomains';
  return (
    !subject.policies.allows(constraint, (domain) => String(subject.resource['email']).endsWith(domain)) &&
    violation(constraint, subject, 'Precondition check failed.')
  );
};

function hasMetadata(machine: JsonObject, name: string, spelling: RegExp): boolean {
  const items = objectsAt(objectAt(machine, 'metadata') ?? {}, 'items');
  return items.some(({ key, value }) => key === name && spelling.test(String(value)));
}

function hasExternalAddress(machine: JsonObject): boolean {
  return objectsAt(machine, 'networkInterfaces').some((nic) => objectsAt(nic, 'accessConfigs').length > 0);
}

/** By `service.collection`. */
const RULES: Readonly<Record<string, readonly Rule[]>> = {
  'compute.instances': [
    machineRule('compute.vmExternalIpAccess', hasExternalAddress, 'external IP'),
    machineRule('compute.vmCanIpForward', ({ canIpForward }) => canIpForward === true, 'IP forwarding'),
    computeRule(
      'compute.requireShieldedVm',
      (machine) => valueAt(machine, 'shieldedInstanceConfig.enableSecureBoot') !== true,
      NO_SECURE_BOOT,
    ),
    computeRule('compute.requireOsLogin', (machine) => hasMetadata(machine, 'enable-oslogin', /^false$/i)),
    computeRule(
      'compute.disableNestedVirtualization',
      (machine) => valueAt(machine, 'advancedMachineFeatures.enableNestedVirtualization') === true,
    ),
  ],
  'compute.subnetworks': [
    computeRule('compute.disableVpcExternalIpv6', ({ ipv6AccessType }) => ipv6AccessType === 'EXTERNAL'),
  ],
  'compute.networkEndpointGroups': [
    computeRule('compute.disableInternetNetworkEndpointGroup', ({ networkEndpointType }) =>
      String(networkEndpointType).startsWith('INTERNET_'),
    ),
  ],
  'container.clusters': [clusterNodes],
  'container.nodePools': [poolNodes],
  'sqladmin.instances': [
    sqlRule('sql.restrictPublicIp', ({ ipv4Enabled }) => ipv4Enabled !== false, 'external IP'),
    sqlRule('sql.restrictAuthorizedNetworks', (ip) => 'authorizedNetworks' in ip, 'authorized networks'),
  ],
  'run.services': [allowedIngress],
  'cloudfunctions.functions': [vpcConnector],
  'storage.b': [uniformAccess],
  'iam.keys': [keyCreation],
  'essentialcontacts.contacts': [contactDomains],
};

/** Knows conditions of the form `resource.a.b == literal`, and ignores other constraints. */
function breaksCustom(constraint: JsonObject, { resource, request }: PendingSave): boolean {
  const type = `${request.service}.googleapis.com/${request.collection.replace(/s$/, '')}`.toLowerCase();
  const applies =
    stringsAt(constraint, 'resourceTypes').some((listed) => listed.toLowerCase() === type) &&
    stringsAt(constraint, 'methodTypes').includes(stored(request) === undefined ? 'CREATE' : 'UPDATE');
  const [, path, operator, literal] =
    /^resource\.([\w.]+) ([=!]=) (true|false|\d+|'[^']*'|"[^"]*")$/.exec(String(constraint['condition'])) ?? [];
  if (!applies || path === undefined || literal === undefined) return false;
  const value: Json = valueAt(resource, path) ?? (/^(true|false)$/.test(literal) ? false : '');
  const holds = (String(value) === literal.replace(/^['"]|['"]$/g, '')) === (operator === '==');
  return holds === (constraint['actionType'] === 'DENY');
}

function containerOf(resource: JsonObject, { world, name, service }: StoreRequest): string {
  if (service === 'storage') return `projects/${resource['projectNumber']}`;
  return withNumber(world, name.split('/', 2).join('/'));
}

/** Throws if an organisation policy forbids the resource. */
export function checkConstraints(resource: JsonObject, request: StoreRequest): void {
  const container = containerOf(resource, request);
  const policies = new PoliciesInForce(request.world, container);
  const subject = { resource, request, policies, container };
  if (stored(request) === undefined) checkLocation(resource, request, policies, container);
  for (const rule of ownEntry(RULES, kindOf(request)) ?? []) {
    const refusal = rule(subject);
    if (refusal) throw refusal;
  }
  const [broken] = policies.custom().find(([, constraint]) => breaksCustom(constraint, subject)) ?? [];
  if (broken !== undefined)
    throw precondition([], `Operation denied by custom org policy: ["customConstraints/${broken}"]`);
}

/** Throws for a public member of a bucket under public access prevention. */
export function checkPublicAccess(bucket: JsonObject, policy: JsonObject, request: StoreRequest): void {
  const members = objectsAt(policy, 'bindings').flatMap((binding) => stringsAt(binding, 'members'));
  if (!members.includes('allUsers') && !members.includes('allAuthenticatedUsers')) return;
  const policies = new PoliciesInForce(request.world, containerOf(bucket, request));
  const isOwnSetting = valueAt(bucket, 'iamConfiguration.publicAccessPrevention') === 'enforced';
  if (isOwnSetting || policies.enforces('storage.publicAccessPrevention'))
    throw conditionNotMet(
      'The member bindings allUsers and allAuthenticatedUsers are not allowed since public access prevention is enforced.',
    );
}
