import { type Block, itemsOf } from '../../definition/terraform-attributes.ts';
import { named, type TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  types: {
    spanner_database: named('spanner.instances.databases', 'projects/{project}/instances/{instance}/databases/{name}', {
      rename: { ddl: 'extraStatements' },
      reshape: { '': withOptionStatements },
    }),
    spanner_instance: { rename: { num_nodes: 'nodeCount' } },
  },
  sameAsNoValue: 'all',
  nouns: { 'spanner.instances': 'spanner instance' },
};

/** Only a statement sets these two options. The time zone goes first, because it needs a database without tables. */
function withOptionStatements(given: Block, { name, database_dialect: dialect }: Block): Block {
  const { default_time_zone: _zone, version_retention_period: period, ...database } = given;
  const setting = (option: string) => {
    const value = given[option] ?? null;
    if (typeof value !== 'string' || value === '') return itemsOf(value);
    return dialect === 'POSTGRESQL'
      ? [`ALTER DATABASE "${name}" SET spanner.${option} TO "${value}"`]
      : [`ALTER DATABASE \`${name}\` SET OPTIONS (${option}="${value}")`];
  };
  const retention = period === '1h' ? [] : setting('version_retention_period');
  return { ...database, ddl: [...setting('default_time_zone'), ...itemsOf(given['ddl']), ...retention] };
}
