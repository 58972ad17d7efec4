import { valueAt } from '../../../../core/value-paths.ts';
import { type Json, type JsonObject, listOf } from '../../../../core/values/value.ts';
import {
  DEFAULT_ACCOUNT,
  type FieldTable,
  given,
  type Mover,
  PICKED,
  pinned,
  ZERO,
} from '../../definition/field-facts.ts';

const DEPLOYMENT: Mover = { by: 'each deployment', isRollout: true };
const LIMITS = { cpu: '1000m', memory: '512Mi' };

const containersOf = (service: JsonObject) => listOf(valueAt(service, 'template.containers'));
const hasOneCpu = (container: Json) => /^(1|1000m)$/.test(String(valueAt(container, 'resources.limits.cpu') ?? 1));

export const RUN_FIELDS: FieldTable = {
  launchStage: { absent: 'GA' },
  ingress: { absent: 'INGRESS_TRAFFIC_ALL' },
  'template.timeout': { absent: '300s' },
  '**.traffic': { absent: [{ type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_LATEST', percent: 100 }] },
  '**.serviceAccount': { absent: DEFAULT_ACCOUNT },
  '**.ports.name': { absent: 'http1' },
  '**.resources': { absent: { cpuIdle: true, limits: LIMITS } },
  '**.limits.cpu': { absent: LIMITS.cpu, needsHolder: true, alwaysWritten: true },
  '**.limits.memory': { absent: LIMITS.memory, needsHolder: true, alwaysWritten: true },
  '**.startupProbe **.livenessProbe **.readinessProbe': { isWhole: true },
  'template.maxInstanceRequestConcurrency **.containerConcurrency **.secret.defaultMode': { zeroIsDefault: true },
  status: { outputOnly: true },
  'client clientVersion template.revision': { created: PICKED, moved: DEPLOYMENT },
  'startExecutionToken runExecutionToken spec.template.metadata.name': { moved: DEPLOYMENT },
};

export const SERVICE_FIELDS: FieldTable = {
  '**.scaling **.minInstanceCount': { absent: ZERO },
  // The region's quota decides.
  '**.maxInstanceCount': { inherited: true },
  'scaling.scalingMode': { absent: 'AUTOMATIC' },
  // Among several containers, the one with a port gets the requests.
  '**.ports': {
    absent: given(({ resource }) =>
      containersOf(resource).length === 1 ? [{ name: 'http1', containerPort: 8080 }] : undefined,
    ),
  },
  '**.startupProbe': {
    absent: given(({ holder }) => {
      const port = valueAt(listOf(holder['ports'])[0], 'containerPort') ?? 8080;
      return { timeoutSeconds: 240, periodSeconds: 240, failureThreshold: 1, tcpSocket: { port } };
    }),
  },
  'template.maxInstanceRequestConcurrency': {
    absent: given(({ resource }) => (containersOf(resource).every(hasOneCpu) ? 80 : undefined)),
  },
};

export const JOB_FIELDS: FieldTable = {
  'template.parallelism': { absent: ZERO },
  'template.template.containers.resources': { absent: { limits: LIMITS } },
  'template.template.executionEnvironment': pinned('EXECUTION_ENVIRONMENT_GEN2'),
};
