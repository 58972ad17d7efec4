import * as z from 'zod/mini';
import { listAt } from '../../../core/values/value.ts';
import { widening } from '../../kit/access-widening.ts';
import { textField } from '../../kit/inputs.ts';
import { defineChild } from '../children/child.ts';
import { isSameReference, reference } from '../define-kind.ts';
import { setField, sorted } from '../inputs/fields.ts';
import { matches, postgresNameRule } from '../inputs/formats.ts';
import { staysOpen } from '../inputs/if-removed.ts';
import { databaseNameRule, INITIAL } from '../inputs/postgresql.ts';
import type { ChildChange, ChildCommands } from '../kind-types.ts';
import { freeText, listOf } from '../yc/response-schemas.ts';
import { postgresqlCluster } from './postgresql-cluster.ts';

const COMMAND = ['managed-postgresql', 'database'];
const name = z.string();
const localeRule = matches(/^([a-zA-Z_]+\.UTF-8|C)$/, '%s is not a locale such as C or en_US.UTF-8.', /[\w.-]/);

export const postgresqlDatabase = defineChild(
  {
    kind: 'postgresql_database',
    service: 'postgresql',
    dangers: { owner: widening((_, [had], [has = had]) => (has === had ? [] : [`${has} becomes its owner`])) },
    noun: 'database',
    plural: 'databases',
    data: 'protected',
    roles: { read: 'managed-postgresql.viewer', prefixes: ['managed-postgresql', 'mdb'] },
    fields: [
      reference('cluster', postgresqlCluster, 'replace', { required: true }),
      { input: textField('name', { required: true, isStatic: true, rule: databaseNameRule }), change: 'replace' },
      { input: textField('owner', { required: true, rule: postgresNameRule }), change: 'in place' },
      {
        input: setField(textField('extensions', { rule: postgresNameRule }), { min: 0, max: 100 }),
        change: 'in place',
        ifRemoved: staysOpen('data', []),
      },
      { input: textField('lc_collate', { rule: localeRule }), change: 'replace' },
      { input: textField('lc_ctype', { rule: localeRule }), change: 'replace' },
      { input: textField('template_db', { rule: postgresNameRule }), change: 'replace' },
    ],
    results: { outputs: ['name'], repeatsName: true },
    links: {
      precedes: (self, other) =>
        listAt(other.values, 'permissions').includes(self.values['name'] ?? null) &&
        isSameReference(self, 'cluster_id', other, 'cluster_id'),
    },
    requests: { isSlow: true },
  },
  {
    parents: ['cluster_id'],
    list: ({ id: clusterId }) => [...COMMAND, 'list', '--cluster-id', clusterId],
    listKey: 'databases',
    row: z.object({
      name,
      owner: name,
      lc_collate: freeText,
      lc_ctype: freeText,
      template_db: freeText,
      extensions: listOf(z.object({ name })),
      deletion_protection: z.optional(z.boolean()),
    }),
    item: ({ deletion_protection: isProtected, ...found }) => ({
      key: found.name,
      isProtected,
      isBuiltIn: found.name === INITIAL,
      fields: { ...found, extensions: sorted(found.extensions.map((one) => one.name)) },
      outputs: { name: found.name },
    }),
    keyOf: (fields) => String(fields['name']),
    inheritsProtection: true,
    apiName: 'Database',
    isWrittenBy: (metadata, key) => metadata['database_name'] === key,
    inDeletedParent: 'warning',
    ownerKind: 'postgresql_user',
    listedIn: 'permissions',
    create: (change) => command('create', change),
    update: (change) => (Object.keys(change.changed).length === 0 ? [] : command('update', change)),
    remove: ({ parent, key }) => [[...COMMAND, 'delete', key, '--cluster-id', parent.id]],
  },
);

const FLAGS = {
  owner: '--owner',
  extensions: '--extensions',
  lc_collate: '--lc-collate',
  lc_ctype: '--lc-type',
  template_db: '--template-db',
};

function command(verb: string, { parent, desired, changed }: ChildChange): ChildCommands {
  const flags = Object.entries(FLAGS).flatMap(([key, flag]) => (key in changed ? [flag, String(changed[key])] : []));
  return [[...COMMAND, verb, String(desired['name']), '--cluster-id', parent.id, ...flags]];
}
