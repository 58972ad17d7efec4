import { lastId } from '../../../../core/text/last-part.ts';
import { textAt } from '../../../../core/values/value.ts';
import { at, type ValueCatalogue } from '../../definition/value-catalogues.ts';
import { isPredefinedRole, predefinedRoles } from '../../iam/roles.ts';

export const catalogue: ValueCatalogue = {
  fields: { binding: ['role'], 'bigquery.datasets': ['access.role'] },
  get: ({ value }) => at('iam', /^roles\/[\w.]+$/.test(value) && !isPredefinedRole(value) ? `v1/${value}` : null),
  lacking: () => 'such predefined role',
  notFound: /The role named \S+ was not found/,
  known: ({ value, declared }) => {
    const custom = declared('iam.roles').map((role) => textAt(role, 'name'));
    const namesakes = custom.filter((name) => lastId(name) === lastId(value));
    return namesakes.length > 0 ? namesakes : predefinedRoles();
  },
};
