import { sentence } from '../../../../core/command-hints.ts';
import type { ChangeContext, Observation } from '../../../../core/steps/action-spec.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import {
  display,
  displayObject,
  jsonEquals,
  listAt,
  listOf,
  objectOf,
  textAt,
  type ValueObject,
} from '../../../../core/values/value.ts';
import { withEvidence } from '../../../kit/amend-evidence.ts';
import { changeOfFields } from '../../../kit/build-change.ts';
import { type FormatProblem, type LinkProblem, listField, problem, textField } from '../../../kit/inputs.ts';
import { about } from '../../../kit/linking.ts';
import type { Target } from '../../../read-records.ts';
import type { WriteOperation, WriteResult } from '../../../write-records.ts';
import { apiAction, linkName } from '../../definition/api-action.ts';
import { type ResourceDefinition, resultShape, type Writing } from '../../definition/define-resource.ts';
import { projectField, serviceNameFormat } from '../../definition/inputs.ts';
import { type Finder, type Listed, mapSome, type Survey } from '../../definition/listing.ts';
import { numberedName } from '../../generic/read/project-number-lookups.ts';
import { projectUrn, segment } from '../../names.ts';
import type { ListAnswer, Reads } from '../../read-kit/cached-reads.ts';
import { ABSENT, afterFailedRead, found, isInsidePending, placeUnknown } from '../../read-kit/observations.ts';
import { encodeName, projectOf, relativeName } from '../../tables/names.ts';
import type { ApiRequest } from '../../transport/client.ts';
import { lockedNetworks } from '../compute/network-lock.ts';

export const TYPE = 'servicenetworking.services.connections';
export const URN = 'google:servicenetworking:services.connections:';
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
    '`reservedPeeringRanges` names global addresses with `purpose: VPC_PEERING`. An update removes each range that the step does not list, even one that is in use. Cloud SQL, Redis and the like on that network are created after the connection, and deleted before it.',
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
  linkSteps: linkName('network', 'compute.networks', 'resource.selfLink'),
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
  listing: { name: TYPE, list },
  observe,
  requests: (context) => [request(context, String(display(context.desired['network'] ?? null)))],
  additions: { force: 'which removes a range even if an instance has an address in it' },
  // Google changes one peering of a network at a time.
  batchKey: () => 'compute:peerings',
  lockedParts: (desired) => lockedNetworks(displayObject(desired)),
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

function peeringOf({ desired, observation }: ChangeContext): string {
  return textAt(observation?.actual ?? {}, 'peering') || textAt(desired, 'service').replaceAll('.', '-');
}

function request(context: ChangeContext, network: string): ApiRequest {
  const { change, desired, observation } = context;
  const body = { network, [RANGES]: rangesOf(desired) };
  if (change === 'create') return { service: API, method: 'POST', path: collectionOf(desired), body };
  const live = observation?.actual ?? {};
  const path = `${collectionOf(desired)}/${segment(peeringOf(context))}`;
  if (change === 'delete') return { service: API, method: 'POST', path, body: { consumerNetwork: network } };
  const removesRange = rangesOf(live).some((range) => !body[RANGES].includes(range));
  const query = { updateMask: RANGES, ...(removesRange ? { force: 'true' } : {}) };
  return { service: API, method: 'PATCH', path, query, body };
}

/** The connections of a network to a service, or to all services for `-`. None if the network is gone. */
export async function listConnections(network: string, service: string, reads: Reads): Promise<ListAnswer> {
  const numbered = await numberedName(network, reads);
  const request = { service: API, method: 'GET', path: collectionOf({ service }) } as const;
  const listed =
    numbered.kind === 'ok'
      ? await reads.list({ ...request, query: { network: numbered.value } }, 'connections')
      : numbered;
  return listed.kind === 'failed' && (await isNetworkGone(network, reads)) ? { kind: 'ok', value: [] } : listed;
}

/** A connection shows as a peering of its network, so no other network is asked. */
async function list({ reads }: Survey, finder: Finder): Promise<Listed> {
  const networks = (await finder.findFor(TYPE, 'compute.networks')).filter(({ body }) =>
    listOf(body['peerings']).some((peering) => objectOf(peering)['name'] === API.replaceAll('.', '-')),
  );
  const byNetwork = await mapSome(networks, async ({ name: network, home }) => {
    const listed = await listConnections(network, API, reads);
    // The peering proves that there is a connection, even if the API is off now.
    const live = finder.accept(listed.kind === 'ok' ? listed : { ...listed, status: null }, TYPE, network) ?? [];
    const title = lastId(network);
    return live.map((connection) => ({
      key: nameOf({ network, service: API }),
      names: [`connection ${title}`, `connection ${projectOf(network)} ${title}`],
      home,
      action: `google.${TYPE}.ensure`,
      input: { network, [RANGES]: rangesOf(connection) },
    }));
  });
  const steps = byNetwork.flat();
  return { steps, resources: steps.map(({ key }) => ({ id: key, name: API })) };
}

async function observe(target: Target, reads: Reads): Promise<Observation> {
  const { desired } = target;
  if (networkOf(desired) === '') return target.pending.size > 0 ? ABSENT : placeUnknown(target, 'network');
  if (isInsidePending(target) || (await isStillConnecting(target, reads))) return ABSENT;
  const listed = await listConnections(networkOf(desired), textAt(desired, 'service'), reads);
  if (listed.kind === 'failed') return afterFailedRead(listed, target, reads, projectIn(desired));
  const [live] = listed.value;
  if (live === undefined) return ABSENT;
  const isSameSet = jsonEquals(rangesOf(live).sort(), [...new Set(rangesOf(desired))].sort());
  const asDeclared = { ...displayObject(desired), peering: textAt(live, 'peering') };
  const actual = { ...asDeclared, [RANGES]: rangesOf(live) };
  const change = changeOfFields(target, actual, isSameSet ? asDeclared : actual);
  const seen = found(target, live, { id: nameOf(desired), actual, change });
  return withEvidence(seen, { showsEffect: ({ field }) => field === RANGES && isSameSet });
}

/** The list may show a connection whose create has not ended. */
async function isStillConnecting({ interrupted }: Target, reads: Reads): Promise<boolean> {
  const path = interrupted?.pendingCreate;
  if (!path?.startsWith('v1/operations/')) return false;
  const operation = await reads.get({ service: API, method: 'GET', path });
  return operation.kind === 'ok' && operation.value['done'] !== true;
}

async function isNetworkGone(name: string, reads: Reads): Promise<boolean> {
  const path = `compute/v1/${encodeName(name)}`;
  const network = await reads.get({ service: 'compute.googleapis.com', method: 'GET', path });
  return network.kind === 'failed' && network.status === 404;
}

async function write(operation: WriteOperation, writing: Writing): Promise<WriteResult> {
  const { CheckedWrite } = await import('../../write-kit/checked-write.ts');
  const checked = new CheckedWrite(operation, writing);
  const network = networkOf(operation.desired);
  const numbered = await numberedName(network, checked.reads());
  if (numbered.kind === 'failed') return { kind: 'failed', why: about(operation.declaration, numbered.why) };
  const sent = await checked.send(request(operation, numbered.value), { observe, operations: { prefix: 'v1/' } });
  const result = await checked.conclude(sent, observe);
  if (result.kind !== 'failed' || !/still using/i.test(result.why.response?.quotation ?? '')) return result;
  const { whyStillUsed } = await import('./refused-write.ts');
  const why = await whyStillUsed(network, peeringOf(operation), writing);
  const quote = result.why.response?.quotation ?? '';
  return { ...result, why: about(operation.declaration, { ...why, detail: sentence`${why.detail} ${quote}` }) };
}
