import type { JsonObject } from '../../../../core/values/value.ts';
import { expiresByDefault } from '../../../kit/dangers.ts';
import { VARIES, ZERO } from '../../definition/field-facts.ts';
import { withFields } from '../../generic/model/common-rules.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('discoveryengine', {
  product: 'Discovery Engine',
  fields: {
    '**.defaultParsingConfig.digitalParsingConfig': { absent: ZERO },
    'solutionTypes observabilityConfig.observabilityEnabled': { created: VARIES },
    '**.demoteContentWatchedPastDays': { zeroIsDefault: true },
  },
});

const SOLUTIONS = {
  searchEngineConfig: 'SOLUTION_TYPE_SEARCH',
  chatEngineConfig: 'SOLUTION_TYPE_CHAT',
  mediaRecommendationEngineConfig: 'SOLUTION_TYPE_RECOMMENDATION',
};

function solutionOf(fields: JsonObject): JsonObject | false {
  const [, solutionType] = Object.entries(SOLUTIONS).find(([block]) => block in fields) ?? [];
  return solutionType !== undefined && { solutionType };
}

const engine = refine('discoveryengine.collections.engines', {
  loses: 'its sessions',
  dangers: { 'sessionConfig.sessionTtl.days': expiresByDefault(60) },
  requests: {
    additions: { solutionType: null },
    complete: { create: withFields(solutionOf) },
  },
  create: {
    refusal: (fields) =>
      fields['solutionType'] || solutionOf(fields)
        ? null
        : {
            detail: 'Google creates no engine without solutionType.',
            hint: 'Declare it, such as SOLUTION_TYPE_SEARCH.',
          },
  },
});

export const refinement = [
  engine,
  refine('discoveryengine.collections.dataStores', { deletion: { holdsData: true } }),
  refine('discoveryengine.dataStores', { deletion: { holdsData: true } }),
  refine('discoveryengine.collections.dataStores.conversations', { loses: 'its history' }),
  refine('discoveryengine.collections.dataStores.sessions', { loses: 'its history' }),
  refine('discoveryengine.collections.engines.conversations', { loses: 'its history' }),
  refine('discoveryengine.collections.engines.sessions', { loses: 'its history' }),
  refine('discoveryengine.dataStores.conversations', { loses: 'its history' }),
  refine('discoveryengine.dataStores.sessions', { loses: 'its history' }),
  refine('discoveryengine.identityMappingStores', { loses: 'its mappings' }),
];
