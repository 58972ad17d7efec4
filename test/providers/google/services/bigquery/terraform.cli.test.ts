import { expect, test } from 'vitest';
import { project, resource, state, translate } from '../../../../support/scenes/terraform.ts';

test('the CSV options that the provider sends only if they are true are not written as false', async () => {
  const csv_options = [{ quote: '"', allow_jagged_rows: false, allow_quoted_newlines: true }];
  const source = { source_format: 'CSV', source_uris: ['gs://acme-files/a.csv'], csv_options };
  const values = { project, dataset_id: 'sales', table_id: 'raw', external_data_configuration: [source] };
  const { inputs, held } = await translate(state(resource('bigquery_table.raw', values)));
  expect([Object(inputs['raw']?.['externalDataConfiguration']).csvOptions, held]).toEqual([
    { quote: '"', allowQuotedNewlines: true },
    [],
  ]);
});
