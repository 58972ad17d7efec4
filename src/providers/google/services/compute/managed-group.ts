import { valueAt } from '../../../../core/value-paths.ts';
import { type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import { stopsAt } from '../../../kit/dangers.ts';
import { type Around, given, pinned, ZERO } from '../../definition/field-facts.ts';
import type { CallsFor } from '../../generic/model/calls.ts';
import { inherit } from '../../generic/model/inherit.ts';
import { type Completion, refine } from '../../generic/model/kind-rules.ts';
import { ROLLED_OUT, ROLLING_UPDATE, unfinishedRollout } from './group-rollout.ts';
import { usersAmong } from './resource-users.ts';

/** The ports belong to the instance group that has the manager's name. */
const portCalls: CallsFor = (_, { pattern }) => [
  {
    method: { path: `${pattern.replace('instanceGroupManagers', 'instanceGroups')}/setNamedPorts`, operation: true },
    content: ({ namedPorts = [] }) => ({ body: { namedPorts } }),
  },
];

/** `versions` overrides `instanceTemplate`, so a step with both would ignore an edit of the latter. Only a canary needs it. */
function repeatsTemplate(group: JsonObject): boolean {
  const templates = listOf(group['versions']).map((version) => objectOf(version)['instanceTemplate']);
  const own = group['instanceTemplate'];
  return own !== undefined && templates.length <= 1 && templates.every((template) => template === own);
}

/** Google refuses a create without a size, also that of an autoscaled group. */
const withSize: Completion = (request) => ({ ...request, body: { targetSize: 0, ...objectOf(request.body) } });

/** How many machines an update touches at once, unless the limit is given in percent. */
function onePerZone({ holder, resource }: Around): number | null | undefined {
  if (holder['percent'] != null) return null;
  if (!textAt(resource, 'name').includes('/regions/')) return 1;
  return listOf(valueAt(resource, 'distributionPolicy.zones')).length || undefined;
}

/** Such a group can have no machine beyond its size. */
function keepsNames(group: JsonObject): boolean {
  return valueAt(group, 'updatePolicy.replacementMethod') === 'RECREATE' || group['statefulPolicy'] != null;
}

/** The group's fields name no disk, so each link is empty. */
function autoDeletedDisks(group: JsonObject): readonly string[] {
  const disks = Object.values(objectOf(valueAt(group, 'statefulPolicy.preservedState.disks')));
  return disks.filter((disk) => objectOf(disk)['autoDelete'] === 'ON_PERMANENT_INSTANCE_DELETION').map(() => '');
}

const manager = refine('compute.instanceGroupManagers', {
  summary: 'size {targetSize}',
  coversMethods: { resize: 'targetSize', setInstanceTemplate: 'instanceTemplate', setTargetPools: 'targetPools' },
  changes: {
    knownInDepth: true,
    changeable: ['instanceTemplate'],
    fixed: ['baseInstanceName', 'distributionPolicy.zones'],
  },
  compare: {
    // Clearing these would delete machines, or the disks that they keep.
    keptByPrune: { targetSize: true, instanceTemplate: true, versions: true, statefulPolicy: true },
  },
  lists: { lacksMembers: (group) => valueAt(group, 'status.stateful.hasStatefulConfig') !== true },
  choices: {
    alternatives: ['updatePolicy.maxSurge', 'updatePolicy.maxUnavailable', 'versions.targetSize'].map((amount) => [
      `${amount}.fixed`,
      `${amount}.percent`,
    ]),
  },
  requests: {
    complete: { create: withSize },
    additions: { targetSize: 'so the group has no machines unless an autoscaler adds them' },
  },
  update: { calls: { namedPorts: portCalls } },
  effects: [ROLLING_UPDATE],
  health: { waiting: unfinishedRollout },
  traits: { rolledOutFields: ROLLED_OUT },
  dangers: { targetSize: stopsAt(0) },
  deletion: {
    refused: { users: usersAmong(['autoscalers', 'backendServices']) },
    takesAlong: { words: 'the data on its stateful disks with autoDelete', linksIn: autoDeletedDisks },
  },
  replacement: { contents: [] },
  fields: {
    'instanceLifecyclePolicy instanceFlexibilityPolicy **.resourcePolicies standbyPolicy': { absent: ZERO },
    'statefulPolicy statefulPolicy.preservedState updatePolicy': { absent: ZERO },
    'updatePolicy.replacementMethod': { absent: 'SUBSTITUTE', omitsDefault: true },
    'updatePolicy.instanceRedistributionType': { absent: 'PROACTIVE', omitsDefault: true },
    'updatePolicy.maxUnavailable.fixed': pinned(given(onePerZone)),
    'updatePolicy.maxSurge.fixed': pinned(
      given((around) => (keepsNames(around.resource) ? undefined : onePerZone(around))),
    ),
    listManagedInstancesResults: { absent: 'PAGELESS' },
    versions: { notImported: repeatsTemplate },
    instanceTemplate: { notImported: (group) => !repeatsTemplate(group), movesWith: ['versions'] },
    'versions.targetSize': { absent: {} },
    targetSize: {
      moved: { by: 'autoscaler', explains: (_, __, group) => Boolean(valueAt(group, 'status.autoscaler')) },
    },
  },
});

const autoscaler = refine('compute.autoscalers', {
  health: { states: { PENDING: 'in_progress' } },
  changes: { knownInDepth: true },
  fields: {
    'autoscalingPolicy.mode': { absent: 'ON' },
    'autoscalingPolicy.cpuUtilization.predictiveMethod': { absent: 'NONE' },
  },
});

export const refinement = [
  manager,
  inherit(autoscaler, {
    from: manager,
    at: { 'updatePolicy.maxSurge': 'autoscalingPolicy.scaleInControl.maxScaledInReplicas' },
  }),
];
