import { diagnostic } from '../../../../core/diagnostics.ts';
import type { ChangeContext, Observation } from '../../../../core/steps/resource.ts';
import { display, displayObject, jsonEquals, listAt, textAt, type ValueObject } from '../../../../core/values/value.ts';
import { changeOfFields } from '../../../kit/change.ts';
import { type FormatProblem, type LinkProblem, listField, problem, textField } from '../../../kit/inputs.ts';
import type { Target, WriteOperation, WriteResult } from '../../../lifecycle-provider.ts';
import { apiAction, linkName } from '../../definition/api-action.ts';
import { type ResourceDefinition, resultShape, type Writing } from '../../definition/define-resource.ts';
import { projectField, serviceNameFormat } from '../../definition/inputs.ts';
import { projectUrn, segment } from '../../names.ts';
import { ABSENT, afterFailedRead, found, isInsidePending, placeUnknown } from '../../reads/observing.ts';
import { type Reads, valueOr } from '../../reads/reads.ts';
import { encodeName, projectOf, relativeName } from '../../tables/names.ts';
import type { ApiRequest } from '../../transport/client.ts';

const TYPE = 'servicenetworking.services.connections';
const URN = 'google:servicenetworking:services.connections:';
const API = 'servicenetworking.googleapis.com';
const NETWORK = /^projects\/[a-z\d][\w.:-]*\/global\/networks\/[a-z][a-z\d-]*$/;
const RANGES = 'reservedPeeringRanges';

/** The services whose instances get their private address through the connection. */
const PRODUCERS = [
  'aiplatform',
  'alloydb',
  'apigee',
  'cloudbuild',
  'datamigration',
  'file',
  'ids',
  'looker',
  'lustre',
  'memcache',
  'netapp',
  'parallelstore',
  'redis',
  'sqladmin',
];

export const PRIVATE_ACCESS = { api: API, producers: PRODUCERS };

const FIELDS = { network: 'identity', service: 'identity', [RANGES]: 'mutable' } as const;

const PLACE_INPUT = [
  textField('network', { required: true, normalize: relativeName }),
  { ...projectField, required: false },
  textField('service', {
    aliases: ['parent'],
    isStatic: true,
    normalize: (name) => name.replace(/^services\//, ''),
    format: serviceNameFormat,
  }),
];
const RANGES_INPUT = listField(textField(RANGES), { aliases: ['reserved_peering_ranges'], min: 1, max: 5000 });

/** Private services access: the peering between a network and Google's own. The API has a list, but no get. */
export const kind: ResourceDefinition = {
  type: TYPE,
  service: 'servicenetworking',
  noun: 'private services connection',
  notes:
    '`reservedPeeringRanges` names global addresses with `purpose: VPC_PEERING`. Cloud SQL, Redis and the like on that network are created after the connection, and deleted before it.',
  words: { subject: 'of {network}' },
  example: { network: 'projects/acme-net/global/networks/shared', [RANGES]: ['google-services'] },
  fields: FIELDS,
  result: resultShape(['network', 'service', 'peering'], [RANGES]),
  actions: (['ensure', 'delete'] as const).map((verb) =>
    apiAction(FIELDS, {
      name: `${TYPE}.${verb}`,
      kind: verb,
      input: [...PLACE_INPUT, { ...RANGES_INPUT, required: verb === 'ensure' }],
      desired: desiredOf,
      check,
    }),
  ),
  lateFormats: { network: networkFormat },
  linkSteps: linkName('network', 'compute.networks'),
  order: {
    stage: 'resource',
    api: API,
    project: projectIn,
    parent: networkOf,
    references: (desired) => rangesOf(desired).map((name) => `projects/${projectIn(desired)}/global/addresses/${name}`),
    prepares: { name: networkOf, services: PRODUCERS },
  },
  permissions: {
    create: ['servicenetworking.services.addPeering'],
    update: ['servicenetworking.services.addPeering'],
    delete: ['servicenetworking.services.deleteConnection'],
    read: ['servicenetworking.services.get', 'resourcemanager.projects.get'],
  },
  urn: (desired) => (networkOf(desired) === '' ? null : URN + nameOf(desired)),
  places: (desired) => ({ network: networkOf(desired) }),
  fromForeign: (urn, desired) => (urn.startsWith(URN) && NETWORK.test(networkOf(desired)) ? { urn, desired } : null),
  containers: (_urn, desired) => [networkOf(desired), projectUrn(projectIn(desired))],
  observe,
  requests: (context) => [request(context, String(display(context.desired['network'] ?? null)))],
  // Google changes one peering of a network at a time.
  batchKey: () => 'compute:peerings',
  batchLimit: () => 1,
  write,
};

function networkOf(desired: ValueObject): string {
  return relativeName(textAt(desired, 'network'));
}

function projectIn(desired: ValueObject): string {
  return projectOf(networkOf(desired));
}

function nameOf(desired: ValueObject): string {
  return `${networkOf(desired)}/connections/${textAt(desired, 'service')}`;
}

/** Google takes short names only. A step may give an address's path or link. */
function rangesOf(values: ValueObject): string[] {
  return listAt(values, RANGES).map((range) => String(display(range)).replace(/^.*\/addresses\//, ''));
}

function desiredOf({ network = '', project, service = API, ...rest }: ValueObject): ValueObject {
  const isShort = typeof network === 'string' && !network.includes('/') && project !== undefined;
  return { network: isShort ? `projects/${project}/global/networks/${network}` : network, service, ...rest };
}

function networkFormat(name: string): FormatProblem | null {
  const hint = 'write network: projects/{project}/global/networks/{network}, or give project and the short name';
  return NETWORK.test(relativeName(name)) ? null : { detail: `"${name}" is not the name of a network.`, hint };
}

function check(values: ValueObject): LinkProblem[] {
  const { network } = desiredOf(values);
  const wrong = typeof network === 'string' ? networkFormat(network) : null;
  return wrong === null ? [] : [problem(['network'], wrong.detail, 'INVALID_VALUE', wrong.hint)];
}

function collectionOf(desired: ValueObject): string {
  return `v1/services/${segment(textAt(desired, 'service'))}/connections`;
}

function request({ change, desired, observation }: ChangeContext, network: string): ApiRequest {
  const body = { network, [RANGES]: rangesOf(desired) };
  if (change === 'create') return { service: API, method: 'POST', path: collectionOf(desired), body };
  const live = observation?.actual ?? {};
  const peering = textAt(live, 'peering') || textAt(desired, 'service').replaceAll('.', '-');
  const path = `${collectionOf(desired)}/${segment(peering)}`;
  if (change === 'delete') return { service: API, method: 'POST', path, body: { consumerNetwork: network } };
  const removesRange = rangesOf(live).some((range) => !body[RANGES].includes(range));
  const query = { updateMask: RANGES, ...(removesRange ? { force: 'true' } : {}) };
  return { service: API, method: 'PATCH', path, query, body };
}

/** The API wants the project's number. */
async function numberedNetwork(desired: ValueObject, reads: Reads): Promise<string> {
  const project = textAt(valueOr(await reads.project(projectIn(desired)), {}), 'name');
  return networkOf(desired).replace(/^projects\/[^/]+/, (byId) => project || byId);
}

async function observe(target: Target, reads: Reads): Promise<Observation> {
  const { desired } = target;
  if (networkOf(desired) === '') return target.pending.size > 0 ? ABSENT : placeUnknown(target, 'network');
  if (isInsidePending(target) || (await isStillConnecting(target, reads))) return ABSENT;
  const query = { network: await numberedNetwork(desired, reads) };
  const listed = await reads.list({ service: API, method: 'GET', path: collectionOf(desired), query }, 'connections');
  if (listed.kind === 'failed')
    return (await isNetworkGone(desired, reads)) ? ABSENT : afterFailedRead(listed, target, reads, projectIn(desired));
  const [live] = listed.value;
  if (live === undefined) return ABSENT;
  const isSameSet = jsonEquals(rangesOf(live).sort(), [...new Set(rangesOf(desired))].sort());
  const asDeclared = { ...displayObject(desired), peering: textAt(live, 'peering') };
  const actual = { ...asDeclared, [RANGES]: rangesOf(live) };
  const change = changeOfFields(target, actual, isSameSet ? asDeclared : actual);
  return found(live, { id: nameOf(desired), actual, change });
}

/** The list may show a connection whose create has not ended. */
async function isStillConnecting({ pendingCreate: path }: Target, reads: Reads): Promise<boolean> {
  if (!path?.startsWith('v1/operations/')) return false;
  const operation = await reads.get({ service: API, method: 'GET', path });
  return operation.kind === 'ok' && operation.value['done'] !== true;
}

async function isNetworkGone(desired: ValueObject, reads: Reads): Promise<boolean> {
  const path = `compute/v1/${encodeName(networkOf(desired))}`;
  const network = await reads.get({ service: 'compute.googleapis.com', method: 'GET', path });
  return network.kind === 'failed' && network.status === 404;
}

async function write(operation: WriteOperation, writing: Writing): Promise<WriteResult> {
  const { CheckedWrite } = await import('../../writes/checked-write.ts');
  const checked = new CheckedWrite(operation, writing);
  const network = await numberedNetwork(operation.desired, checked.reads());
  const sent = await checked.send(request(operation, network), { observe, operations: { prefix: 'v1/' } });
  const result = await checked.conclude(sent, observe);
  if (result.kind !== 'failed' || !/still using/i.test(result.why.detail)) return result;
  const hint =
    'Delete the instances that use the connection. Google may keep their addresses for some days after that.';
  const { address, urn, detail } = result.why;
  return { ...result, why: diagnostic('IN_USE', detail, { address, urn, hint }) };
}
