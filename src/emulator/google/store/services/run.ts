import { isDeepStrictEqual } from 'node:util';
import { type Json, type JsonObject, objectAt, objectsAt, stringAt } from '../../../json.ts';
import { leaveTraces, reserveAddresses } from '../../realistic/cloud-run-leftovers.ts';
import { ApiError } from '../../wire/errors.ts';
import { merge, refusal, valueAt } from '../fields.ts';
import { type Habits, type Host, idOf, isStrict, ownerNumber, type StoreRequest, stored } from '../request.ts';
import { update } from '../resources.ts';
import { deployJob, execute, keptExecutions } from './run-executions.ts';
import { deployService } from './run-revisions.ts';

function defaults(_: JsonObject, { world }: StoreRequest): JsonObject {
  return {
    uid: world.nextUuid(),
    createTime: world.now(),
    launchStage: 'GA',
    terminalCondition: { type: 'Ready', state: 'CONDITION_SUCCEEDED' },
  };
}

function nextGeneration(_: JsonObject, request: StoreRequest) {
  const generation = String(Number(stored(request)?.['generation'] ?? 0) + 1);
  return { generation, observedGeneration: generation };
}

/** The container that takes the requests gets a port, a probe, and the mount of a Cloud SQL volume. */
function asIngress(container: JsonObject, template: JsonObject): JsonObject {
  const port = { name: 'http1', containerPort: 8080, ...objectsAt(container, 'ports')[0] };
  const mounts = objectsAt(container, 'volumeMounts');
  const isSql = ({ name }: JsonObject) => name === 'cloudsql';
  const lacksMount = objectsAt(template, 'volumes').some(isSql) && !mounts.some(isSql);
  return {
    startupProbe: {
      timeoutSeconds: 240,
      periodSeconds: 240,
      failureThreshold: 1,
      tcpSocket: { port: port.containerPort },
    },
    ...container,
    ports: [port],
    volumeMounts: lacksMount ? [...mounts, { name: 'cloudsql', mountPath: '/cloudsql' }] : mounts,
  };
}

function filledTemplate(template: JsonObject, { world, name }: StoreRequest): JsonObject {
  const containers = objectsAt(template, 'containers').map((container, _, all) => {
    const billing = 'resources' in container ? {} : { cpuIdle: true };
    const limited = merge({ resources: { ...billing, limits: { cpu: '1000m', memory: '512Mi' } } }, container);
    return all.length === 1 || objectsAt(container, 'ports').length > 0 ? asIngress(limited, template) : limited;
  });
  const isFractional =
    containers.length === 1 &&
    containers.every((one) => /^(0?\.\d+|\d{1,3}m)$/.test(String(valueAt(one, 'resources.limits.cpu'))));
  return {
    ...template,
    containers,
    timeout: template['timeout'] ?? '300s',
    maxInstanceRequestConcurrency: template['maxInstanceRequestConcurrency'] ?? (isFractional ? 1 : 80),
    serviceAccount: template['serviceAccount'] ?? `${ownerNumber(world, name)}-compute@developer.gserviceaccount.com`,
  };
}

/** The least and the most memory in MiB, by the number of CPUs. */
const MEMORY: Readonly<Record<string, readonly [number, number]>> = {
  1: [128, 4096],
  2: [128, 8192],
  4: [2048, 16_384],
  6: [4096, 24_576],
  8: [4096, 32_768],
};

function checkMemory(container: JsonObject): void {
  const cpu = String(valueAt(container, 'resources.limits.cpu'));
  const [, amount, unit] = /^(\d+)([MG])i$/.exec(String(valueAt(container, 'resources.limits.memory'))) ?? [];
  const [least = 0, most = Infinity] = MEMORY[cpu] ?? [];
  const memory = Number(amount) * (unit === 'G' ? 1024 : 1);
  if (memory < least || memory > most)
    throw refusal(`For ${cpu}.0 CPU, memory must be between ${least}Mi and ${most}Mi inclusive.`);
}

function checkTemplate(template: JsonObject, live: JsonObject | undefined): void {
  const { revision } = template;
  if (revision && revision === valueAt(live, 'template.revision') && !isDeepStrictEqual(template, live?.['template']))
    throw new ApiError('ALREADY_EXISTS', `Revision named '${revision}' with different configuration already exists.`);
  if (objectsAt(template, 'containers').filter(({ ports }) => ports !== undefined).length !== 1)
    throw refusal('template.containers: exactly one container must have a port.');
  objectsAt(template, 'containers').forEach(checkMemory);
}

const SERVICES: Habits = {
  validId: /^[a-z]([-a-z0-9]{0,47}[a-z0-9])?$/,
  guard: 'etag',
  defaults: (service, request) => ({
    ...defaults(service, request),
    ingress: 'INGRESS_TRAFFIC_ALL',
    traffic: [{ type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_LATEST', percent: 100 }],
    uri: `https://${request.id}-${ownerNumber(request.world, request.name)}.${idOf(request, 'locations')}.run.app`,
  }),
  rewrites: (service, request) => ({
    ...nextGeneration(service, request),
    ...(isStrict(request) && { template: filledTemplate(objectAt(service, 'template') ?? {}, request) }),
  }),
  deploy: (service, before, request) => {
    if (before !== undefined) leaveTraces(before, request);
    reserveAddresses(service, request);
    return deployService(service, before, request);
  },
  beforeDelete: leaveTraces,
  check: (service, live, request) => {
    if (isStrict(request)) checkTemplate(objectAt(service, 'template') ?? {}, live);
  },
};

const DOMAIN_MAPPINGS: Habits = {
  operations: '',
  names: 'none',
  items: 'items',
  rewrites: (mapping, { world, name }) => ({
    metadata: { ...objectAt(mapping, 'metadata'), namespace: ownerNumber(world, name) },
    spec: { certificateMode: 'AUTOMATIC', ...objectAt(mapping, 'spec'), forceOverride: undefined },
  }),
};

/**
 * Without a mask, Google takes the request as the whole resource; a job's update never has one. A body without a
 * template is merged, so that a script can play an edit by hand.
 */
function updateWhole(request: StoreRequest): Json {
  const isWhole = (isStrict(request) || request.collection === 'jobs') && 'template' in request.body;
  return update(isWhole ? { ...request, method: 'PUT' } : request);
}

export const CLOUD_RUN: Host = {
  // The first version of the API has the resources of Kubernetes.
  id: (resource) => stringAt(objectAt(resource, 'metadata') ?? {}, 'name'),
  operations: 'cud',
  keepsZeros: ['useDefault', 'maxRetries', 'manualInstanceCount', 'gpuZonalRedundancyDisabled'],
  methods: { update: updateWhole },
  collections: {
    services: SERVICES,
    domainmappings: DOMAIN_MAPPINGS,
    jobs: {
      guard: 'etag',
      defaults: (job, request) => ({
        ...defaults(job, request),
        template: { taskCount: 1, template: { maxRetries: 3, timeout: '600s' } },
      }),
      rewrites: (job, request) => ({ ...nextGeneration(job, request), ...keptExecutions(job, request) }),
      deploy: deployJob,
      setters: {
        // A job that is run in another way forgets its token.
        run: (job, request) => ({
          ...execute(job, String(request.world.nextOperationNumber()), request),
          startExecutionToken: null,
          runExecutionToken: null,
        }),
      },
    },
  },
};
