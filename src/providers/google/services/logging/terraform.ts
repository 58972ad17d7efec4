import { importedByContainer, inEachContainer, named, type TerraformRules } from '../../definition/terraform-rules.ts';

const WRITER = { attribute: 'writer_identity', field: 'writerIdentity' };

const SINK = {
  keys: {
    unique_writer_identity: 'options.uniqueWriterIdentity',
    custom_writer_identity: 'options.customWriterIdentity',
  },
  notes: ['A sink has a writer of its own by default. As the member of a grant, that is resource.writerIdentity.'],
};

export const terraform: TerraformRules = {
  types: {
    logging_metric: named('logging.metrics', 'projects/{project}/metrics/{name}'),
    ...inEachContainer((word, parent) => ({
      [`logging_${word}_sink`]: named('logging.sinks', `${parent}/sinks/{name}`, { memberIn: WRITER, explained: SINK }),
      [`logging_${word}_exclusion`]: named('logging.exclusions', `${parent}/exclusions/{name}`),
      [`logging_${word}_bucket_config`]: named(
        'logging.buckets',
        `${parent}/locations/{location}/buckets/{bucket_id}`,
        { rename: { enable_analytics: 'analyticsEnabled' } },
      ),
    })),
  },
  namedWithHost: ['destination'],
  imports: {
    'logging.sinks': importedByContainer((word) => `logging_${word}_sink`),
    'logging.exclusions': importedByContainer((word) => `logging_${word}_exclusion`),
    'logging.buckets': importedByContainer((word) => `logging_${word}_bucket_config`),
    'logging.metrics': ({ name, project }) => {
      const metric = name.split('/').slice(3).join('/');
      return /[ %]/.test(metric) ? null : { type: 'logging_metric', id: `${project} ${metric}` };
    },
  },
};
