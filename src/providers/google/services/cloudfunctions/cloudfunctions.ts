import { textAt, type ValueObject } from '../../../../core/values/value.ts';
import { protects, restricts } from '../../../kit/dangers.ts';
import { loosens, runsAs } from '../../../kit/widening.ts';
import { sameQuantity, within } from '../../generic/model/common-rules.ts';
import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';
import { MEMORY, PROCESSORS } from '../../generic/model/value-forms.ts';
import { REVISIONS } from '../run/revisions.ts';
import { copiesObjects } from '../storage/object-sources.ts';

export const service = describeService('cloudfunctions', {
  product: 'Cloud Run',
  valueForms: { availableCpu: PROCESSORS, availableMemory: MEMORY },
  stableResults: { url: [], 'serviceConfig.uri': [], 'serviceConfig.service': [] },
  agent: /gcf-admin-robot/,
  referredTo: { byField: [[/\.cloudFunction\.function$/, 'locations/{region}/functions']] },
});

const CLOSED = ['ALLOW_INTERNAL_ONLY', 'ALLOW_INTERNAL_AND_GCLB'];

export const refinement = refine('cloudfunctions.functions', {
  changes: {
    knownInDepth: true,
    uncertain: within('eventTrigger', ['eventType', 'triggerRegion']),
  },
  compare: {
    // Google copies the archive into a bucket of its own.
    serverRewritten: ['buildConfig.source.storageSource'],
    same: { 'serviceConfig.availableCpu': sameQuantity, 'serviceConfig.availableMemory': sameQuantity },
  },
  copies: copiesObjects('buildConfig.source.storageSource', 'sourceArchiveUrl'),
  deploys: { code: ['buildConfig.source', 'sourceArchiveUrl', 'sourceRepository', 'sourceUploadUrl'] },
  lists: { sets: ['eventTrigger.eventFilters'], keyed: { 'eventTrigger.eventFilters': 'attribute' } },
  health: {
    // Google's name for a failed deployment, after which the function may or may not serve.
    failure: ({ state }) => (state === 'UNKNOWN' ? 'state is UNKNOWN' : null),
    repair: { fields: ['buildConfig', 'serviceConfig'] },
  },
  effects: [{ sort: 'revision', fields: ['buildConfig', 'serviceConfig'] }],
  dangers: {
    'serviceConfig.ingressSettings': [restricts(...CLOSED), loosens('public-access', CLOSED)],
    'serviceConfig.serviceAccountEmail': runsAs({ hasDefault: true }),
    'buildConfig.serviceAccount': runsAs({ hasDefault: true }),
    kmsKeyName: protects(),
  },
  order: { revisions: REVISIONS, aliases: (desired) => [runServiceOf(desired)] },
});

/** Google creates this Cloud Run service with the function, and the grants to call the function belong on it. */
export function runServiceOf(desired: ValueObject): string {
  const asService = (_: string, id: string) => `/services/${id.toLowerCase().replaceAll('_', '-')}`;
  return textAt(desired, 'name').replace(/\/functions\/([^/]+)$/, asService);
}
