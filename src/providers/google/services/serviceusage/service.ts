import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import type { ChangeContext, Observation } from '../../../../core/steps/action-spec.ts';
import { type Assessment, NO_OBJECTION, type Write } from '../../../../core/steps/write-assessment.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import { isMap, type JsonObject, textAt, type Value, type ValueObject } from '../../../../core/values/value.ts';
import type { Target } from '../../../read-records.ts';
import {
  type Foreign,
  IN_PROJECT,
  type ListInputs,
  type ResourceDefinition,
  resultShape,
} from '../../definition/define-resource.ts';
import {
  badList,
  checkNames,
  elementKey,
  fullServiceName,
  identityField,
  projectIdField,
  projectIdIn,
  refuseWildcards,
  serviceNameFormat,
} from '../../definition/inputs.ts';
import { given, type Listed, mapSome, type Survey, UNDECLARABLE } from '../../definition/listing.ts';
import { segment } from '../../names.ts';
import { type Answer, mapAnswer, NOT_EMPTY, type Reads } from '../../read-kit/cached-reads.ts';
import { ABSENT, found, isInsidePending, unreadable } from '../../read-kit/observations.ts';
import type { ApiRequest } from '../../transport/client.ts';

const SERVICE = resultShape(['name', 'parent', 'state'], ['config']);
const URN = 'google:serviceusage:service:';
/** The most services that one request may enable. */
export const ENABLE_BATCH = 20;

const input = [projectIdField, identityField('service_name', { aliases: ['service'], format: serviceNameFormat })];
const fromInput = ({ project_id = '', service_name = '' }: ValueObject) => ({ project_id, service: service_name });

export const SERVICE_LISTS: ListInputs = {
  keys: ['services'],
  description:
    'To name several APIs, list them under `services` instead of `service_name`. `infra` makes one step for each API. In that list, `run` is short for `run.googleapis.com`.',
  split: ({ services, ...rest }) => {
    if (services === undefined) return null;
    const path = ['services'];
    const single = ['service_name', 'service'].find((key) => key in rest);
    if (single) return badList(path, `"services" can't be used together with "${single}".`, 'Keep one of them.');
    const names = isMap(services) && Object.keys(services).length === 0 ? [] : services;
    const hint = 'services: [dns.googleapis.com]';
    if (!Array.isArray(names))
      return badList(path, '"services" must be a list that is known before anything runs.', hint);
    const full = names.map((name: Value) => (typeof name === 'string' ? fullServiceName(name) : name));
    const distinct = new Map(full.map((name) => [elementKey(name), name]));
    const inputOf = (name: Value) => Object.assign({}, rest, { service_name: name });
    const parts = [...distinct].map(([key, name]) => ({ keys: [key], input: inputOf(name) }));
    return checkNames(names, path) ?? { parts, writtenAs: { service_name: 'services' } };
  },
};

const KIND = 'google.serviceusage.services';

export const kind: ResourceDefinition = {
  type: 'service',
  service: 'serviceusage',
  noun: 'service',
  example: { project_id: 'acme-logs', services: ['pubsub.googleapis.com', 'dns.googleapis.com'] },
  words: {
    title: 'API',
    subject: '{service} of project {project_id}',
    verbs: ['enable', 'disable'],
    columns: { what: '{service}', where: ['project {project_id}'] },
  },
  order: {
    stage: 'apis',
    shownBy: 'serviceusage.services',
    project: projectIdIn,
    name: (desired) => nameOf(desired, textAt(desired, 'service')),
    otherApis: (desired) =>
      Object.keys(NEEDED_BY).filter((api) => NEEDED_BY[api]?.includes(textAt(desired, 'service'))),
    dependants: (desired) => (NEEDED_BY[textAt(desired, 'service')] ?? []).map((other) => nameOf(desired, other)),
  },
  ...IN_PROJECT,
  traits: { isProjectWide: true, isUpkeep: true, staysEnabled: true },
  write: 'services',
  fields: { project_id: 'identity', service: 'identity' },
  result: SERVICE,
  actions: [
    {
      name: 'serviceusage.services.enable',
      kind: 'ensure',
      converge: 'ensure_service',
      input,
      expand: SERVICE_LISTS,
      desired: fromInput,
    },
    {
      name: 'serviceusage.services.disable',
      kind: 'delete',
      input,
      check: refuseWildcards(['project_id', 'service_name']),
      desired: fromInput,
    },
    {
      name: 'serviceusage.services.list_enabled',
      kind: 'read',
      result: { keys: { services: { items: SERVICE } } },
      input: [projectIdField],
      request: (desired) => enabledList(projectIdIn(desired)),
      read: async (desired, reads) =>
        mapAnswer(await enabledServices(projectIdIn(desired), reads), (byName) => ({ services: [...byName.values()] })),
    },
  ],
  urn: (desired) => `${URN}${projectIdIn(desired)}/${textAt(desired, 'service')}`,
  beforeProject: URN,
  batchLimit: (change) => (change === 'delete' ? 1 : ENABLE_BATCH),
  batchKey: (desired) => `services:projects/${projectIdIn(desired)}`,
  requests,
  fromForeign,
  removal: ({ project_id = null, service = null }) => ({ input: { project_id, service_name: service } }),
  coversMethods: { enable: KIND, batchEnable: KIND, disable: KIND },
  permissions: {
    create: ['serviceusage.services.enable'],
    update: ['serviceusage.services.enable'],
    delete: ['serviceusage.services.disable'],
    read: ['serviceusage.services.list'],
  },
  observe,
  assess,
  listing: { name: 'service', list },
};

function nameOf(desired: ValueObject, service: string): string {
  return `projects/${projectIdIn(desired)}/services/${service}`;
}

/** The writer batches the enables of a project. A disable never cascades. */
function requests({ change, desired, allowUsedServices }: ChangeContext): readonly ApiRequest[] {
  const [project, name] = [projectIdIn(desired), textAt(desired, 'service')];
  const verb = change === 'delete' ? 'disable' : 'enable';
  const path = `projects/${segment(project)}/services/${segment(name)}:${verb}`;
  const service = 'serviceusage';
  if (verb === 'enable') return [{ service, method: 'POST', path, body: {}, logical: { enable: name, project } }];
  const body = { disableDependentServices: false, checkIfServiceHasUsage: allowUsedServices ? 'SKIP' : 'CHECK' };
  const logical = { disable: name, project, ...(allowUsedServices && { allowUsedServices }) };
  return [{ service, method: 'POST', path, body, logical }];
}

function enabledList(project: string): ApiRequest {
  const query = { filter: 'state:ENABLED', pageSize: '200' };
  return { service: 'serviceusage', method: 'GET', path: `projects/${segment(project)}/services`, query };
}

/** A project's enabled services, keyed by service name. */
export function enabledServices(project: string, reads: Reads): Promise<Answer<ReadonlyMap<string, JsonObject>>> {
  return reads.cached(`services ${project}`, async () => {
    const listed = await reads.list(enabledList(project), 'services', { name: NOT_EMPTY, state: 'string' });
    return mapAnswer(listed, (services) => {
      const enabled = services.filter(({ state }) => !state || state === 'ENABLED');
      return new Map(enabled.map((service) => [lastId(textAt(service, 'name')), service]));
    });
  });
}

async function observe(target: Target, reads: Reads): Promise<Observation> {
  if (isInsidePending(target)) return ABSENT;
  const [project, name] = [projectIdIn(target.desired), textAt(target.desired, 'service')];
  const enabled = await enabledServices(project, reads);
  if (enabled.kind === 'failed') return unreadable(enabled, target);
  const resource = enabled.value.get(name);
  if (resource === undefined || (await reads.isBeingDeleted(project))) return ABSENT;
  return found(target, resource, { actual: { project_id: project, service: name }, state: 'ENABLED' });
}

async function assess(write: Write, target: Target, reads: Reads): Promise<Assessment> {
  if (write.kind !== 'delete') return NO_OBJECTION;
  const enabled = await enabledServices(projectIdIn(target.desired), reads);
  const isEnabled = (name: string) => enabled.kind === 'ok' && enabled.value.has(name);
  const dependants = (NEEDED_BY[textAt(target.desired, 'service')] ?? []).filter(isEnabled);
  return { obstacles: dependants.map((one) => neededBy(one, target)), warnings: disableWarnings(target) };
}

function disableWarnings({ desired: { project_id }, declaration: { address, urn } }: Target): Diagnostic[] {
  // Without the API's name, a report tells this once for all of them.
  const stops =
    `Disabling an API stops the services and machines in ${project_id} that use it. ` +
    'Google may refuse if the API was used in the last 30 days; --allow-used-services skips that check.';
  // Service Usage v1 names a service's dependants only when it refuses to disable it.
  const mayBeNeeded = 'Google refuses this if an enabled API depends on it; nothing is cascaded.';
  return [
    diagnostic('STOPS_WORKLOADS', stops, { address }),
    diagnostic('SERVICE_HAS_DEPENDENTS', mayBeNeeded, { address, urn, severity: 'note' }),
  ];
}

/** Only a warning: our table may be out of date, and Google decides. */
function neededBy(dependant: string, { desired: { service, project_id }, declaration }: Target): Diagnostic {
  const detail = `${dependant} needs ${service} and is enabled in ${project_id}; Google refuses to disable a dependency of an enabled API.`;
  const hint = `Disable ${dependant} as well, in this plan or before.`;
  const urn = `${URN}${project_id}/${dependant}`;
  return diagnostic('SERVICE_HAS_DEPENDENTS', detail, { address: declaration.address, urn, severity: 'warning', hint });
}

/** NoETL's adopt facts have only `{state}`, so the URN is read instead. */
function fromForeign(urn: string): Foreign {
  const [, project_id, service] = /^google:serviceusage:service:([^/]+)\/(.+)$/.exec(urn) ?? [];
  return project_id === undefined || service === undefined ? null : { urn, desired: { project_id, service } };
}

/**
 * The known dependants of each service, which have to be disabled first. Service Usage v1 has no such list, and this
 * one is incomplete.
 */
const NEEDED_BY: Readonly<Record<string, readonly string[]>> = {
  'compute.googleapis.com': [
    'container.googleapis.com',
    'dataproc.googleapis.com',
    'dataflow.googleapis.com',
    'composer.googleapis.com',
    'vpcaccess.googleapis.com',
  ],
  'bigquery.googleapis.com': ['bigquerystorage.googleapis.com', 'cloudapis.googleapis.com'],
  'oslogin.googleapis.com': ['compute.googleapis.com', 'container.googleapis.com'],
  'containerregistry.googleapis.com': ['container.googleapis.com'],
  'pubsub.googleapis.com': ['container.googleapis.com'],
  'iam.googleapis.com': ['container.googleapis.com'],
  'iamcredentials.googleapis.com': ['iam.googleapis.com', 'container.googleapis.com'],
};

async function list({ projectIds, reads }: Survey): Promise<Listed> {
  const projects = await mapSome(projectIds, async (id) => {
    const enabled = given(await enabledServices(id, reads), `The list of APIs of ${id}`);
    const names = [...enabled.keys()].sort();
    const services = names.filter((name) => serviceNameFormat(name) === null);
    const resources = names.map((name) => ({
      id: `${id}/${name}`,
      name,
      status: 'ENABLED',
      asset: { service: 'serviceusage', name: `projects/${id}/services/${name}` },
    }));
    const odd = resources.flatMap((one) => (services.includes(one.name) ? [] : { why: UNDECLARABLE, what: one.id }));
    const step = {
      key: `services:${id}`,
      names: [`services ${id}`],
      home: `projects/${id}`,
      action: 'google.serviceusage.services.enable',
      input: { project_id: id, services },
    };
    return { resources, steps: services.length === 0 ? odd : [step, ...odd] };
  });
  return { resources: projects.flatMap(({ resources }) => resources), steps: projects.flatMap(({ steps }) => steps) };
}
