import { textAt, type ValueObject } from '../../../../core/values/value.ts';
import { loosens, runsAs } from '../../../kit/access-widening.ts';
import { protects, restricts } from '../../../kit/dangers.ts';
import { DEFAULT_ACCOUNT, PICKED, pinned, ZERO } from '../../definition/field-facts.ts';
import { amountOf, sameQuantity, within } from '../../generic/model/common-rules.ts';
import { type Derivation, refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';
import { MEMORY, PROCESSORS } from '../../generic/model/value-forms.ts';
import { REVISIONS } from '../run/revisions.ts';
import { copiesObjects } from '../storage/object-sources.ts';

export const service = describeService('cloudfunctions', {
  product: 'Cloud Run',
  valueForms: { availableCpu: PROCESSORS, availableMemory: MEMORY },
  stableResults: { url: [], 'serviceConfig.uri': [], 'serviceConfig.service': [] },
  agent: /gcf-admin-robot/,
  fields: {
    'buildConfig.serviceAccount buildServiceAccount': pinned(DEFAULT_ACCOUNT),
    'serviceConfig.minInstanceCount **.automaticUpdatePolicy': { absent: ZERO },
    '**.serviceAccountEmail': { absent: DEFAULT_ACCOUNT },
    'eventTrigger.triggerRegion **.sourceUploadUrl **.storageSource.generation': { created: PICKED },
    '**.ingressSettings': { absent: 'ALLOW_ALL', alwaysWritten: true },
    availableMemoryMb: pinned(256),
    'serviceConfig.availableMemory': pinned('256M'),
    'serviceConfig.allTrafficOnLatestRevision': pinned(true),
    timeout: { alwaysWritten: true },
    dockerRegistry: pinned('ARTIFACT_REGISTRY'),
  },
});

const CLOSED = ['ALLOW_INTERNAL_ONLY', 'ALLOW_INTERNAL_AND_GCLB'];

/** For each size of memory in MiB, the processors that Google gives it. */
const PROCESSORS_BY_MEMORY = {
  128: '0.0833',
  256: '0.1666',
  512: '0.3333',
  1024: '0.5833',
  2048: '1',
  4096: '2',
  8192: '2',
  16384: '4',
  32768: '8',
};

/** `256M` counts as `256Mi`, and `0.167` as `0.1666`. */
const isAbout = (amount: number, other: number, share: number) => Math.abs(amount / other - 1) < share;

const CPU: Derivation = {
  from: 'serviceConfig.availableMemory',
  value: (memory = '256M', { maxInstanceRequestConcurrency: requests = 1 }) => {
    const isSize = ([mib]: readonly string[]) => isAbout(amountOf(memory), Number(mib) * 2 ** 20, 0.1);
    // Several requests at once need a whole processor, so whoever asked for them has chosen the processors too.
    return Number(requests) > 1 ? undefined : Object.entries(PROCESSORS_BY_MEMORY).find(isSize)?.[1];
  },
  same: (derived, live) => isAbout(amountOf(live), amountOf(derived), 0.03),
};

export const refinement = refine('cloudfunctions.functions', {
  summary: '{buildConfig.runtime}',
  traits: { isOpenedByGrant: true },
  changes: {
    knownInDepth: true,
    uncertain: within('eventTrigger', ['eventType', 'triggerRegion']),
  },
  compare: {
    // Google copies the archive into a bucket of its own.
    serverRewritten: ['buildConfig.source.storageSource'],
    same: { 'serviceConfig.availableCpu': sameQuantity, 'serviceConfig.availableMemory': sameQuantity },
  },
  update: { derived: { 'serviceConfig.availableCpu': CPU } },
  copies: copiesObjects('buildConfig.source.storageSource', 'sourceArchiveUrl'),
  deploys: {
    code: ['buildConfig.source', 'sourceArchiveUrl', 'sourceRepository', 'sourceUploadUrl'],
    variables: ['serviceConfig.environmentVariables', 'environmentVariables'],
    beside: [
      'sourceToken',
      'buildConfig.sourceToken',
      'buildConfig.dockerRepository',
      'serviceConfig.allTrafficOnLatestRevision',
      'serviceConfig.environmentVariables.LOG_EXECUTION_ID',
    ],
  },
  lists: { sets: ['eventTrigger.eventFilters'], keyed: { 'eventTrigger.eventFilters': 'attribute' } },
  health: {
    // Google's name for a failed deployment, after which the function may or may not serve.
    failure: ({ state }) => (state === 'UNKNOWN' ? 'state is UNKNOWN' : null),
    repair: { fields: ['buildConfig', 'serviceConfig'] },
  },
  effects: [{ sort: 'revision', fields: ['buildConfig', 'serviceConfig'] }],
  dangers: {
    'serviceConfig.ingressSettings': [restricts(...CLOSED), loosens('public-access', CLOSED)],
    'serviceConfig.serviceAccountEmail': runsAs,
    'buildConfig.serviceAccount': runsAs,
    kmsKeyName: protects(),
  },
  order: { revisions: REVISIONS, aliases: (desired) => [runServiceOf(desired)] },
});

/** Google creates this Cloud Run service with the function, and the grants to call the function belong on it. */
export function runServiceOf(desired: ValueObject): string {
  const asService = (_: string, id: string) => `/services/${id.toLowerCase().replaceAll('_', '-')}`;
  return textAt(desired, 'name').replace(/\/functions\/([^/]+)$/, asService);
}
