import * as z from 'zod/mini';
import type { JsonObject } from '../../../core/values/value.ts';
import { textField } from '../../kit/inputs.ts';
import { defineChild } from '../children/child.ts';
import { isSameReference, reference } from '../define-kind.ts';
import { subjectOf } from '../grants.ts';
import { idRule, matches } from '../inputs/formats.ts';
import type { LinkedStep, Parent, Words } from '../kind-types.ts';
import { dnsZone } from './dns-zone.ts';
import { kmsKey } from './kms-key.ts';
import { lockboxSecret } from './lockbox-secret.ts';
import { loggingGroup } from './logging-group.ts';
import { postgresqlCluster } from './postgresql-cluster.ts';
import { registry } from './registry.ts';
import { folder } from './resourcemanager-folder.ts';
import { serverlessApiGateway } from './serverless-api-gateway.ts';
import { serverlessContainer } from './serverless-container.ts';
import { serverlessFunction } from './serverless-function.ts';
import { serviceAccount } from './service-account.ts';
import { ydbDatabase } from './ydb-database.ts';

const roleRule = matches(
  /^[a-z][\w.-]{0,63}$/,
  '%s is not a role; expected one such as lockbox.payloadViewer.',
  /[\w.-]/,
);
const subjectRule = matches(
  /^(userAccount|serviceAccount|federatedUser|group|system):[\w:.-]{1,100}$/,
  '%s is not a subject; expected one such as userAccount:<id>, group:<id> or system:allUsers.',
  /[\w:.-]/,
);

/** A bucket has no commands for bindings. Its own step has `grants`. */
const TARGETS = [
  reference('folder', folder, 'replace'),
  reference('lockbox', lockboxSecret, 'replace'),
  reference('kms_key', kmsKey, 'replace'),
  reference('registry', registry, 'replace'),
  reference('container', serverlessContainer, 'replace'),
  reference('function', serverlessFunction, 'replace'),
  reference('dns_zone', dnsZone, 'replace'),
  reference('cluster', postgresqlCluster, 'replace'),
  reference('target_service_account', serviceAccount, 'replace'),
  reference('log_group', loggingGroup, 'replace'),
  reference('api_gateway', serverlessApiGateway, 'replace'),
  reference('ydb_database', ydbDatabase, 'replace'),
];
const PARENTS = [...TARGETS.flatMap(({ needs }) => needs?.field ?? []), 'cloud_id'];

const text = z.string().check(z.regex(/^\w[\w:.@-]{0,199}$/));

/** One role of one subject on one resource. Other people's grants are never touched. */
export const grant = defineChild(
  {
    kind: 'grant',
    service: 'iam',
    noun: 'grant',
    plural: 'grants',
    data: 'none',
    roles: { read: 'auditor', prefixes: ['iam'], write: () => 'admin' },
    subject: 'of {role}',
    isGrant: true,
    fields: [
      { input: textField('role', { required: true, rule: roleRule }), change: 'replace' },
      reference('service_account', serviceAccount, 'replace'),
      { input: textField('subject', { rule: subjectRule }), change: 'replace' },
      ...TARGETS,
      { input: textField('cloud_id', { rule: idRule }), change: 'replace' },
    ],
    input: { oneOf: [['service_account_id', 'subject'], PARENTS] },
    results: { outputs: ['role', 'subject'] },
    links: { precedes: enables },
    import: {
      input: ({ subject, ...rest }) =>
        String(subject).startsWith('serviceAccount:') ? rest : { ...rest, subject: subject ?? '' },
    },
  },
  {
    parents: PARENTS,
    cloudField: 'cloud_id',
    list: (parent) => [...parent.kind.command, 'list-access-bindings', '--id', parent.id],
    listKey: 'access_bindings',
    row: z.object({ role_id: text, subject: z.object({ id: text, type: text }) }),
    item: ({ role_id: role, subject: who }) => {
      const subject = `${who.type}:${who.id}`;
      const fields = { role, subject, service_account_id: who.type === 'serviceAccount' ? who.id : '' };
      return { key: `${role}/${subject}`, fields, outputs: { role, subject } };
    },
    keyOf: (fields) => `${fields['role']}/${subjectOf(fields)}`,
    isIdempotent: true,
    isRepeatable: true,
    // An operation does not say which grant it changed.
    isWrittenBy: (metadata) => /AccessBindings/.test(String(metadata['@type'])),
    create: ({ parent, desired }) => [binding('add-access-binding', parent, desired)],
    update: () => [],
    remove: ({ parent, actual }) => [binding('remove-access-binding', parent, actual)],
  },
);

function binding(verb: string, parent: Parent, fields: JsonObject): Words {
  return [
    ...parent.kind.command,
    verb,
    '--id',
    parent.id,
    '--role',
    String(fields['role']),
    '--subject',
    subjectOf(fields),
  ];
}

/** A machine, container, trigger or cluster needs the grants of its account before it starts, and until it is deleted. */
function enables(self: LinkedStep, other: LinkedStep): boolean {
  const accountsOf = ({ definition }: LinkedStep) =>
    definition.child === undefined ? definition.dependencies.filter(({ kind }) => kind.isAccount) : [];
  // A grant on such a resource can only follow it. It still precedes a trigger that invokes the resource.
  const isOnUser = TARGETS.some(({ input, needs }) => {
    const isTarget = input.key in self.values || (needs?.field ?? '') in self.values;
    return isTarget && needs?.kind.dependencies.some(({ kind }) => kind.isAccount);
  });
  const isOnInvoked = ['function_id', 'container_id'].some((field) => isSameReference(self, field, other, field));
  return (
    (!isOnUser || isOnInvoked) &&
    accountsOf(other).some(({ field }) => isSameReference(self, 'service_account_id', other, field))
  );
}
