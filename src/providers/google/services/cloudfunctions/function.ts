import { sameQuantity, within } from '../../generic/model/common-rules.ts';
import { refine } from '../../generic/model/refine.ts';

export const refinement = refine('cloudfunctions.functions', {
  knownInDepth: true,
  uncertain: ['environment', ...within('eventTrigger', ['eventType', 'triggerRegion'])],
  sets: ['eventTrigger.eventFilters'],
  keyed: { 'eventTrigger.eventFilters': 'attribute' },
  // Google copies the archive into a bucket of its own.
  serverRewritten: ['buildConfig.source.storageSource'],
  repair: { fields: ['buildConfig', 'serviceConfig'] },
  same: { 'serviceConfig.availableCpu': sameQuantity, 'serviceConfig.availableMemory': sameQuantity },
});
