import { valueAt } from '../../../../core/value-paths.ts';
import { type Json, type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import { allowsEach, loosens, runsAs } from '../../../kit/access-widening.ts';
import { opensWith, protects, restricts, stopsAt } from '../../../kit/dangers.ts';
import { sameQuantity, within } from '../../generic/model/common-rules.ts';
import { inherit } from '../../generic/model/inherit.ts';
import { refine, type Same } from '../../generic/model/kind-rules.ts';
import { describeService, hostLabel, PAGE_SIZE } from '../../generic/model/service-rules.ts';
import { MEMORY, PROCESSORS } from '../../generic/model/value-forms.ts';
import { copiesObjects, copiesObjectsOnce } from '../storage/object-sources.ts';
import { DERIVED } from './derived-values.ts';
import { readExecution, refuseLongTokens } from './executions.ts';
import { JOB_FIELDS, RUN_FIELDS, SERVICE_FIELDS } from './fields.ts';
import { PINNABLE_REVISIONS, starvedRevision } from './revisions.ts';

export const service = describeService('run', {
  product: 'Cloud Run',
  locationsList: { service: 'run', path: 'v1/projects/*/locations', member: 'locations' },
  valueForms: { 'limits.cpu': PROCESSORS, 'limits.memory': MEMORY, sizeLimit: MEMORY },
  idForms: { services: { ...hostLabel(49), older: hostLabel(63).pattern }, jobs: hostLabel(63) },
  stableResults: { uri: ['defaultUriDisabled'], urls: ['defaultUriDisabled'] },
  wholeLists: { version: 'v2', page: PAGE_SIZE, kinds: ['jobs', 'services'] },
  agent: /serverless-robot/,
  referredTo: {
    byText: [
      // A method's URL, as a Scheduler job calls it.
      [/^(projects\/.+)(?::run|\/executions)$/, '$1'],
    ],
  },
  fields: RUN_FIELDS,
});

const STAGES: readonly Json[] = ['ALPHA', 'BETA', 'GA'];

/** Google returns the stage of the features in use, which may be more mature than the one that the step allows. */
const allowsStage: Same = (declared, live = 'GA') =>
  STAGES.includes(declared) && STAGES.indexOf(live) >= STAGES.indexOf(declared);

/** Google mounts a Cloud SQL volume even if no container asks for it. The mount has to go when its volume does. */
function isMountedByGoogle(mount: Json, declared: JsonObject): boolean {
  const declaredVolumes = valueAt(declared, 'template.volumes');
  const { name, mountPath } = objectOf(mount);
  const keepsVolume =
    declaredVolumes === undefined || listOf(declaredVolumes).some((volume) => objectOf(volume)['name'] === name);
  return mountPath === '/cloudsql' && keepsVolume;
}

/** An unchanged template makes no new revision by itself. */
const NEW_REVISION = { fields: ['template'], options: { forceNewRevision: true } };

const FORCED_REVISION = { forceNewRevision: 'which deploys a revision even if the template is the same' };

const SOURCE_CODE = 'containers.sourceCode.cloudStorageSource';

const CODE = within('template.containers', ['image', 'sourceCode']);

const CLOSED = ['INGRESS_TRAFFIC_NONE', 'INGRESS_TRAFFIC_INTERNAL_ONLY', 'INGRESS_TRAFFIC_INTERNAL_LOAD_BALANCER'];
const INGRESS = [restricts(...CLOSED), loosens('public-access', CLOSED)];

const runService = refine('run.services', {
  summary: '{template.containers.0.image:id}',
  traits: { isOpenedByGrant: true },
  changes: { knownInDepth: true },
  compare: {
    same: {
      launchStage: allowsStage,
      'template.containers.resources.limits.cpu': sameQuantity,
      'template.containers.resources.limits.memory': sameQuantity,
    },
  },
  lists: {
    sets: [
      'template.containers.env',
      'template.sandboxes.templates.env',
      'template.volumes.cloudSqlInstance.instances',
    ],
    shared: { 'template.containers.volumeMounts': isMountedByGoogle },
  },
  deploys: {
    code: [...CODE, 'buildConfig'],
    variables: ['template.containers.env'],
    routing: ['traffic'],
    beside: within('template.containers', ['name', 'baseImageUri']),
  },
  copies: copiesObjects(`template.${SOURCE_CODE}`),
  choices: {
    alternatives: [
      within('template.vpcAccess', ['connector', 'networkInterfaces']),
      // Version 1 of the API does not mark these fields as mutually exclusive.
      within('spec.template.spec.containers.env', ['value', 'valueFrom']),
    ],
    ruledOut: { 'traffic.revision': ({ type }) => type === 'TRAFFIC_TARGET_ALLOCATION_TYPE_LATEST' },
  },
  health: { repair: NEW_REVISION, waiting: starvedRevision },
  requests: { additions: FORCED_REVISION },
  effects: [{ sort: 'revision', fields: ['template'] }],
  update: {
    // Google checks each update's features against the stage in the request.
    sentAlong: ['launchStage'],
    derived: DERIVED,
    // Google refuses a changed template under the name of an existing revision.
    // It also refuses a pinned revision beside the type that means the latest one.
    notSentBack: ['template.revision', 'traffic.revision'],
  },
  dangers: {
    invokerIamDisabled: opensWith(true),
    ingress: INGRESS,
    'template.serviceAccount': runsAs,
    customAudiences: allowsEach(),
    'scaling.manualInstanceCount': stopsAt(0),
    iapEnabled: restricts(),
    'binaryAuthorization.useDefault': protects(),
    'template.encryptionKey': protects(),
  },
  order: { revisions: PINNABLE_REVISIONS },
  fields: SERVICE_FIELDS,
});

const hasRun = (job: JsonObject) => Number(job['executionCount'] ?? 0) > 0 || 'latestCreatedExecution' in job;

const job = refine('run.jobs', {
  summary: '{template.template.containers.0.image:id}',
  // Its name in the API's first version, which Scheduler's triggers call.
  addresses: (live) => textAt(live, 'name').replace(/^projects(\/[^/]+)\/locations\/[^/]+/, 'namespaces$1'),
  changes: { knownInDepth: true },
  deploys: { code: ['template.template.containers.image'], variables: ['template.template.containers.env'] },
  input: { check: refuseLongTokens },
  compare: {
    commands: {
      runExecutionToken: {
        mayHaveRun: hasRun,
        note: 'This value of runExecutionToken runs the job once. The apply waits until it has succeeded.',
      },
      startExecutionToken: {
        mayHaveRun: hasRun,
        note: 'This value of startExecutionToken runs the job once. The apply does not wait for it.',
      },
    },
  },
  health: { repair: { fields: ['template'] }, execution: readExecution },
  fields: JOB_FIELDS,
});

const workerPool = refine('run.workerPools', {
  deploys: { code: CODE, variables: ['template.containers.env'], routing: ['instanceSplits'] },
  copies: copiesObjects(`template.${SOURCE_CODE}`),
  health: { repair: NEW_REVISION, waiting: starvedRevision },
  requests: { additions: FORCED_REVISION },
  choices: { ruledOut: { 'instanceSplits.revision': ({ type }) => type === 'INSTANCE_SPLIT_ALLOCATION_TYPE_LATEST' } },
  order: { revisions: PINNABLE_REVISIONS },
});

const instance = refine('run.instances', { copies: copiesObjectsOnce(SOURCE_CODE) });

// The fields that only services have, those of kinds that take requests, and those of kinds with revisions.
const OF_SERVICES = ['spec', 'traffic', 'customAudiences'];
const OF_REQUESTS = ['ingress', 'invokerIamDisabled', 'iapEnabled'];
const OF_REVISIONS = ['scaling', 'template.revision'];

export const refinement = [
  runService,
  inherit(job, {
    from: runService,
    at: { template: 'template.template', '': '' },
    except: [...OF_SERVICES, ...OF_REQUESTS, ...OF_REVISIONS],
  }),
  inherit(workerPool, { from: runService, at: { '': '' }, except: [...OF_SERVICES, ...OF_REQUESTS] }),
  inherit(instance, { from: runService, at: { template: '', '': '' }, except: [...OF_SERVICES, ...OF_REVISIONS] }),
];
