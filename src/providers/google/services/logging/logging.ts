import { refine } from '../../generic/model/kind-rules.ts';
import { describeService, lettersAnd, PAGE_SIZE } from '../../generic/model/service-rules.ts';
import { metricAliases } from '../monitoring/queries.ts';

export const service = describeService('logging', {
  product: 'Cloud Logging',
  idForms: { buckets: lettersAnd('-_.', 100), sinks: lettersAnd('-_.', 100), exclusions: lettersAnd('-_.', 100) },
  wholeLists: { version: 'v2', page: PAGE_SIZE, kinds: ['exclusions', 'metrics', 'sinks'] },
});

export const refinement = [
  refine('logging.metrics', {
    loses: 'its time series',
    changes: {
      changeable: [
        ...['filter', 'description', 'disabled', 'bucketName', 'valueExtractor', 'labelExtractors', 'bucketOptions'],
        'metricDescriptor',
      ],
      fixed: ['metricDescriptor.metricKind', 'metricDescriptor.valueType'],
    },
    order: { aliases: metricAliases },
    fields: {
      'metricDescriptor.name metricDescriptor.type': { outputOnly: true },
      'metricDescriptor.description': { movesWith: ['description'] },
    },
  }),
  refine('logging.exclusions', { lock: { per: 'parent' } }),
  refine('logging.logScopes', { shortForm: { location: 'global' } }),
];
