import { valueAt } from '../../../../core/value-paths.ts';
import { listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import type { Asset } from '../../definition/audit-names.ts';
import type { Surroundings } from '../../definition/creator-marks.ts';
import { encodeName } from '../../tables/names.ts';

/** A sink makes a BigQuery table for each log, and unless the tables are partitioned, for each day. */
export async function isTableOfSink(table: Asset, around: Surroundings): Promise<boolean> {
  const isDaily = /_\d{8}$/.test(table.name);
  if (await isInDatasetOfSink(table, around)) return isDaily || (await hasLogEntries(table, around));
  // The sink may be one of another project, or of the organisation.
  return isDaily && (await hasLogEntries(table, around));
}

async function isInDatasetOfSink({ name, home }: Asset, around: Surroundings): Promise<boolean> {
  const path = `v2/${encodeName(home)}/sinks`;
  const { sinks } = await around.get({ service: 'logging.googleapis.com', method: 'GET', path });
  const destination = `bigquery.googleapis.com/${name.replace(/\/tables\/[^/]+$/, '')}`;
  return listOf(sinks).some((sink) => objectOf(sink)['destination'] === destination);
}

/** A list of tables has no schemas. */
async function hasLogEntries(table: Asset, around: Surroundings): Promise<boolean> {
  const fields = 'schema' in table.attributes ? table.attributes : await around.fieldsOf({ ...table, isRead: false });
  const columns = listOf(valueAt(fields, 'schema.fields')).map((column) => textAt(objectOf(column), 'name'));
  return !textAt(fields, 'type').endsWith('VIEW') && columns.includes('logName') && columns.includes('insertId');
}
