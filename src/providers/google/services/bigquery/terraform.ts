import { type Attribute, type Block, isEmpty, parsed } from '../../definition/terraform-attributes.ts';
import { named, type TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  types: {
    bigquery_dataset: named('bigquery.datasets', 'projects/{project}/datasets/{dataset_id}', {
      // Terraform stores the entries that it last read, whoever made them.
      addedTo: { by: /bigquery_dataset/, paths: ['access'] },
    }),
    bigquery_table: {
      reshape: {
        '': (table) => ({ ...withColumns(table), clustering: asFields(table['clustering']) }),
        external_data_configuration: withColumns,
      },
    },
  },
  unasked: { bigquery: { defaults: { maxTimeTravelHours: '168' } } },
  sameAsNoValue: 'all',
  meantWhenZero: (path) => /(^|\.)useLegacySql$/.test(path),
};

function asFields(list: Attribute = null): Attribute {
  return isEmpty(list) ? null : { fields: list };
}

/** Terraform holds the columns as a JSON list in a string. */
function withColumns({ schema = null, ...table }: Block): Block {
  return { ...table, schema: asFields(typeof schema === 'string' ? (parsed(schema) ?? schema) : schema) };
}
