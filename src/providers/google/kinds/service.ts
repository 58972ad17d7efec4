import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { ChangeContext, Observation } from '../../../core/resource.ts';
import { type JsonObject, textAt, type ValueObject } from '../../../core/value.ts';
import { textField } from '../../kit/inputs.ts';
import type { Target } from '../../lifecycle-provider.ts';
import {
  type ApiRequest,
  type Declared,
  type Foreign,
  listOf,
  type ResourceDefinition,
  resultShape,
  segment,
} from '../define-resource.ts';
import { inProject } from '../hierarchy/urns.ts';
import { present, projectIdField, refuseWildcards } from '../inputs.ts';
import { given, type Listed, mapSome, type Survey, UNDECLARABLE } from '../inventory/listing.ts';
import { SERVICE_LISTS } from '../list-inputs.ts';
import { ABSENT, found, isGoing, isInsidePending, unreadable } from '../observing.ts';
import { mapAnswer, type Reads } from '../reads.ts';
import { serviceNameFormat } from '../validation.ts';

const SERVICE = resultShape(['name', 'parent', 'state'], ['config']);
const URN = 'google:serviceusage:service:';
const PAGE_SIZE = '200';
/** Services that one request may enable. */
export const ENABLE_BATCH = 20;

const serviceField = textField('service_name', {
  aliases: ['service'],
  required: true,
  isStatic: true,
  format: serviceNameFormat,
});

const declare = ({ project_id, service_name }: ValueObject): Declared => ({
  desired: present({ project_id, service: service_name }),
  options: {},
});

export const kind: ResourceDefinition = {
  type: 'service',
  service: 'serviceusage',
  noun: 'service',
  example: { project_id: 'acme-logs', services: ['pubsub.googleapis.com', 'dns.googleapis.com'] },

  words: { subject: '{service} of project {project_id}', verbs: ['enable', 'disable'] },
  order: {
    stage: 'apis',
    project: (desired) => textAt(desired, 'project_id'),
    name: (desired) => nameOf(desired, textAt(desired, 'service')),
    dependants: (desired) => dependantsOf(textAt(desired, 'service')).map((other) => nameOf(desired, other)),
  },
  places: (desired) => ({ project_id: `projects/${textAt(desired, 'project_id')}` }),
  write: 'services',
  fields: { project_id: 'identity', service: 'identity' },
  actions: [
    {
      name: 'serviceusage.services.enable',
      kind: 'ensure',
      converge: 'ensure_service',
      result: SERVICE,
      input: [projectIdField, serviceField],
      expand: SERVICE_LISTS,
      declare,
    },
    {
      name: 'serviceusage.services.disable',
      kind: 'delete',
      converge: 'destroy',
      result: SERVICE,
      input: [projectIdField, serviceField],
      check: refuseWildcards(['project_id', 'service_name']),
      declare,
    },
    {
      name: 'serviceusage.services.list_enabled',
      kind: 'read',
      converge: 'single',
      result: listOf('services', SERVICE),
      input: [projectIdField],
      declare: ({ project_id }) => ({ desired: present({ project_id }), options: {} }),
      request: ({ project_id }) => ({
        service: 'serviceusage',
        method: 'GET',
        path: `projects/${segment(project_id)}/services`,
        query: { filter: 'state:ENABLED', pageSize: PAGE_SIZE },
      }),
      read: async (desired, reads) => mapAnswer('services', await reads.enabledServices(textAt(desired, 'project_id'))),
    },
  ],
  urn: (desired) => `${URN}${textAt(desired, 'project_id')}/${textAt(desired, 'service')}`,
  beforeProject: URN,
  batchLimit: (change) => (change === 'delete' ? 1 : ENABLE_BATCH),
  batchKey: (desired) => `services:projects/${textAt(desired, 'project_id')}`,
  requests,
  fromForeign,
  containers: inProject,
  removal: (desired) => ({
    action: 'google.serviceusage.services.disable',
    input: { project_id: desired['project_id'] ?? null, service_name: desired['service'] ?? null },
  }),
  permissions: {
    create: ['serviceusage.services.enable'],
    update: ['serviceusage.services.enable'],
    delete: ['serviceusage.services.disable'],
    read: ['serviceusage.services.list'],
  },
  observe,
  listing: { name: 'service', list },
};

function nameOf(desired: ValueObject, service: string): string {
  return `projects/${textAt(desired, 'project_id')}/services/${service}`;
}

/** The writer batches the enables of a project. A disable never cascades. */
function requests({ change, desired, allowUsedServices }: ChangeContext): readonly ApiRequest[] {
  const [projectId, name] = [textAt(desired, 'project_id'), textAt(desired, 'service')];
  const path = `projects/${segment(projectId)}/services/${segment(name)}`;
  if (change === 'delete') {
    const body = { disableDependentServices: false, checkIfServiceHasUsage: allowUsedServices ? 'SKIP' : 'CHECK' };
    return [
      {
        service: 'serviceusage',
        method: 'POST',
        path: `${path}:disable`,
        body,
        logical: { disable: name, project: projectId, ...(allowUsedServices ? { allowUsedServices } : {}) },
      },
    ];
  }
  return [
    {
      service: 'serviceusage',
      method: 'POST',
      path: `${path}:enable`,
      body: {},
      logical: { enable: name, project: projectId },
    },
  ];
}

async function observe(target: Target, reads: Reads): Promise<Observation> {
  if (isInsidePending(target)) return ABSENT;
  const [projectId, name] = [textAt(target.desired, 'project_id'), textAt(target.desired, 'service')];
  const enabled = await reads.enabledServices(projectId);
  if (enabled.kind === 'failed') return unreadable(enabled, target);
  const resource = enabled.value.get(name);
  return resource === undefined || (await isGoing(projectId, reads))
    ? ABSENT
    : found(resource, {
        actual: { project_id: projectId, service: name },
        state: 'ENABLED',
        warnings: target.forDelete ? [stopsWorkloads(target), dependantsUnknown(target)] : [],
        blockers: target.forDelete ? knownDependants(target, enabled.value) : [],
      });
}

function stopsWorkloads({ desired, declaration: { address } }: Target): Diagnostic {
  const detail =
    `Disabling ${textAt(desired, 'service')} stops the workloads in ${textAt(desired, 'project_id')} that use it. ` +
    'Google may refuse if the service was used in the last 30 days; --allow-used-services skips that check.';
  return diagnostic('STOPS_WORKLOADS', detail, { address });
}

/** Only warnings: our table may be out of date, and Google decides. */
function knownDependants(target: Target, enabled: ReadonlyMap<string, JsonObject>): readonly Diagnostic[] {
  const [projectId, name] = [textAt(target.desired, 'project_id'), textAt(target.desired, 'service')];
  return dependantsOf(name)
    .filter((dependant) => enabled.has(dependant))
    .map((dependant) =>
      diagnostic(
        'SERVICE_HAS_DEPENDENTS',
        `${dependant} needs ${name} and is enabled in ${projectId}; Google refuses to disable a dependency of an enabled service.`,
        {
          address: target.declaration.address,
          urn: `${URN}${projectId}/${dependant}`,
          severity: 'warning',
          hint: `Disable ${dependant} as well, in this plan or before.`,
        },
      ),
    );
}

/** Service Usage v1 names a service's dependants only when it refuses to disable it. */
function dependantsUnknown({ declaration: { address, urn } }: Target): Diagnostic {
  const detail = 'Google refuses this if an enabled service depends on it; nothing is cascaded.';
  return diagnostic('SERVICE_HAS_DEPENDENTS', detail, { address, urn, severity: 'note' });
}

/** NoETL's adopt facts have only `{state}`, so the URN is read instead. */
function fromForeign(urn: string, _desired: JsonObject): Foreign {
  const [, projectId, name] = /^google:serviceusage:service:([^/]+)\/(.+)$/.exec(urn) ?? [];
  return projectId === undefined || name === undefined
    ? null
    : { urn, desired: { project_id: projectId, service: name } };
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
  'iam.googleapis.com': ['iamcredentials.googleapis.com', 'container.googleapis.com'],
  'iamcredentials.googleapis.com': ['container.googleapis.com'],
};

function dependantsOf(service: string): readonly string[] {
  return NEEDED_BY[service] ?? [];
}

async function list({ projectIds, reads }: Survey): Promise<Listed> {
  const projects = await mapSome(projectIds, async (id) => {
    const enabled = given(await reads.enabledServices(id), `The list of services of ${id}`);
    return { id, names: [...enabled.keys()].sort() };
  });
  return {
    resources: projects.flatMap(({ id, names }) =>
      names.map((name) => ({ id: `${id}/${name}`, name, status: 'ENABLED' })),
    ),
    steps: projects.flatMap(({ id, names }) => {
      const services = names.filter((name) => serviceNameFormat(name) === null);
      const odd = names
        .filter((name) => !services.includes(name))
        .map((name) => ({ why: UNDECLARABLE, what: `${id}/${name}` }));
      const step = {
        key: `services:${id}`,
        names: [`services ${id}`],
        home: `projects/${id}`,
        action: 'google.serviceusage.services.enable',
        input: { project_id: id, services },
      };
      return services.length === 0 ? odd : [step, ...odd];
    }),
  };
}
