import { inEachContainer, named, type TerraformRules } from '../../terraform/type-rule.ts';

const WRITER = { attribute: 'writer_identity', field: 'writerIdentity' };

export const terraform: TerraformRules = {
  types: {
    logging_metric: named('logging.metrics', 'projects/{project}/metrics/{name}'),
    ...inEachContainer((word, parent) => ({
      [`logging_${word}_sink`]: named('logging.sinks', `${parent}/sinks/{name}`, { memberIn: WRITER }),
      [`logging_${word}_exclusion`]: named('logging.exclusions', `${parent}/exclusions/{name}`),
      [`logging_${word}_bucket_config`]: named(
        'logging.buckets',
        `${parent}/locations/{location}/buckets/{bucket_id}`,
        { rename: { enable_analytics: 'analyticsEnabled' } },
      ),
    })),
  },
  namedWithHost: ['destination'],
};
