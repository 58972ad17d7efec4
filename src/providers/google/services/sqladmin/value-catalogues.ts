import { objectsAt } from '../../../../core/value-paths.ts';
import { listOf, textAt } from '../../../../core/values/value.ts';
import { at, type ValueCatalogue } from '../../definition/value-catalogues.ts';

/** Each flag lists all minor versions and editions, and Google adds new ones to the instances first. */
const majorVersionOf = (version: unknown) => /^(MYSQL_\d+_\d+|[A-Z]+_\d+)/.exec(String(version))?.[0];

export const catalogue: ValueCatalogue = {
  fields: { 'sqladmin.instances': ['settings.databaseFlags.name'] },
  get: ({ resource }) => at('sqladmin', majorVersionOf(resource['databaseVersion']) ? 'v1/flags' : null),
  lacking: ({ resource }) => `such flag for ${resource['databaseVersion']}`,
  offered: (flags, { resource }) =>
    objectsAt(flags, 'items')
      .filter((flag) =>
        listOf(flag['appliesTo']).map(majorVersionOf).includes(majorVersionOf(resource['databaseVersion'])),
      )
      .map((flag) => textAt(flag, 'name')),
};
