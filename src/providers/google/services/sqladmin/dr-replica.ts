// A primary names its replica for disaster recovery (DR), and the replica names the primary. So the designation can be
// a step of its own, which runs after both.

import { type JsonObject, objectOf, textAt, type ValueObject } from '../../../../core/values/value.ts';
import { problem } from '../../../kit/inputs.ts';
import type { PartCall } from '../../generic/model/calls.ts';
import { type BackLink, refine } from '../../generic/model/kind-rules.ts';
import { projectOf } from '../../tables/names.ts';

const REPLICA = 'failoverDrReplicaName';
/** An instance has one designation, so the id is fixed. */
const ID = 'failover';
export const DR_PART = `drReplicas/${ID}`;
const CHANGE = ['cloudsql.instances.update'];

/** The name of the instance that `text` refers to, with or without its project before a colon. */
export function instanceNamed(text: string, from: string): string {
  const [, project = projectOf(from), id] = /^(?:(.+):)?(.*)$/.exec(text) ?? [];
  return `projects/${project}/instances/${id}`;
}

function replicaIn(cluster: ValueObject, from: string): string[] {
  const replica = textAt(cluster, REPLICA);
  return replica === '' ? [] : [instanceNamed(replica, from)];
}

export const NAMED_DR_REPLICA: BackLink = {
  field: 'replicationCluster',
  linksIn: ({ replicationCluster }, primary) =>
    replicaIn(objectOf(replicationCluster), primary).map((name) => ({ kind: 'sqladmin.instances', name })),
  hint: `Move ${REPLICA} to a google.sqladmin.instances.drReplicas.ensure step, which runs after both instances.`,
};

const patch = (replicationCluster: JsonObject | null): PartCall => ({
  method: 'PATCH',
  suffix: '',
  body: { replicationCluster },
});
const designate = (cluster: JsonObject) => patch({ [REPLICA]: cluster[REPLICA] ?? null });

export const drReplica = refine('sqladmin.instances.drReplicas', {
  noun: 'DR replica designation',
  naming: {
    templates: [`projects/{project}/instances/{instance}/${DR_PART}`],
    part: {
      of: 'sqladmin.instances',
      list: 'drReplicas',
      key: 'name',
      type: 'ReplicationCluster',
      single: {
        field: 'replicationCluster',
        partIn: (cluster) => (cluster[REPLICA] ? { name: ID, [REPLICA]: cluster[REPLICA] } : null),
      },
      calls: { create: designate, update: designate, delete: () => patch(null) },
    },
  },
  input: {
    check: (desired) => [
      ...(textAt(desired, 'name').endsWith(DR_PART) || typeof desired['name'] !== 'string'
        ? []
        : [problem(['name'], `The name must end in /${DR_PART}.`, 'INVALID_VALUE', 'give "project" and "instance"')]),
      ...(desired[REPLICA]
        ? []
        : [problem([], `The step needs "${REPLICA}".`, 'MISSING_KEY', 'write the replica\'s name in "input"')]),
    ],
  },
  changes: { changeable: [REPLICA] },
  // Google returns the replica as `project:instance`.
  compare: { same: { [REPLICA]: (declared, live) => String(live).endsWith(`:${declared}`) } },
  order: { uses: (desired) => replicaIn(desired, textAt(desired, 'name')) },
  lock: { per: 'instances', with: 'instances' },
  permissions: { create: CHANGE, update: CHANGE, delete: CHANGE, read: ['cloudsql.instances.get'] },
  // A primary that `destroy` keeps must not lose its disaster recovery.
  traits: { isElement: true, isUpkeep: true },
});
