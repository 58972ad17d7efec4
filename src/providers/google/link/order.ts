import { append } from '../../../core/graph.ts';
import { isMap, textAt } from '../../../core/value.ts';
import type { Stage } from '../define-resource.ts';
import type { Draft } from './drafts.ts';
import { Edges } from './edges.ts';
import { orderGrants } from './grant-order.ts';
import { orderByNames } from './name-order.ts';
import { isFolder, type Places } from './places.ts';

export interface Order {
  /** The addresses that a step needs, each once. */
  dependsOn(address: string): readonly string[];
  /** The dependencies that ensure its containers. */
  needs(address: string): readonly string[];
}

const PROJECT_STAGES: readonly Stage[] = ['creation', 'billing', 'apis', 'access'];

export function orderOf(drafts: readonly Draft[], places: Places): Order {
  const written = [...drafts].sort((a, b) => a.step.index - b.step.index);
  const edges = new Edges(drafts);
  const containers = new Map<Draft, Draft>();
  orderFolders(written, places, edges, containers);
  const inProjects = orderProjects(written, edges, containers);
  const parents = orderByNames(written, edges);
  orderGrants(written, {
    places,
    edges,
    projectOf: (draft) => inProjects.projects.get(projectOf(draft)) ?? null,
    neededAnyway: (draft) => [containers.get(draft), inProjects.before.get(draft)].filter((one) => one !== undefined),
  });
  orderReads(written, places, edges);
  const makers = new Map([...containers].map(([draft, container]) => [draft.address, container.address]));
  return {
    dependsOn: (address) => edges.of(address),
    needs: (address) => [makers.get(address), parents.get(address)].filter((maker) => maker !== undefined),
  };
}

/** A folder is created before its contents and deleted after them. */
function orderFolders(drafts: readonly Draft[], places: Places, edges: Edges, containers: Map<Draft, Draft>): void {
  const outer = new Set<Draft>();
  for (const draft of drafts) {
    const place = places.of(draft);
    if (place === null) continue;
    if (place.container !== null) {
      containers.set(draft, place.container);
      edges.need(draft, place.container);
    }
    if (place.leaving === null || draft.spec.kind !== 'delete') continue;
    edges.need(place.leaving, draft);
    if (isFolder(draft)) outer.add(place.leaving);
  }
  // A project's delete step names no parent, so all of them run before the innermost folders are deleted.
  const deletes = drafts.filter((draft) => draft.spec.kind === 'delete');
  const projects = deletes.filter((draft) => stageOf(draft) === 'creation');
  for (const folder of deletes) {
    if (!isFolder(folder) || outer.has(folder)) continue;
    for (const project of projects) edges.needUnlessContrary(folder, project);
  }
}

interface InProjects {
  /** The steps that make projects, by project id. */
  readonly projects: ReadonlyMap<string, Draft>;
  /** For each step, one step of the previous stage in its project. */
  readonly before: ReadonlyMap<Draft, Draft>;
}

function orderProjects(drafts: readonly Draft[], edges: Edges, containers: Map<Draft, Draft>): InProjects {
  const projects = new Map<string, Draft>();
  const before = new Map<Draft, Draft>();
  const groups = new Map<string, Draft[]>();
  for (const draft of drafts)
    if (draft.spec.kind !== 'read' && projectOf(draft) !== '') append(groups, projectOf(draft), draft);
  for (const [projectId, members] of groups) {
    const ensures = members.filter((draft) => draft.spec.kind === 'ensure');
    const deletes = members.filter((draft) => draft.spec.kind === 'delete');
    chain(ensures, PROJECT_STAGES, edges, before);
    chain(deletes, PROJECT_STAGES.toReversed(), edges, before);
    chain(ensures, ['billing', 'resource'], edges, before);
    if (deletes.some((draft) => stageOf(draft) === 'resource'))
      for (const stage of ['apis', 'billing', 'creation'] as const) chain(deletes, ['resource', stage], edges, before);
    const project = ensures.find((draft) => stageOf(draft) === 'creation');
    if (project === undefined) continue;
    projects.set(projectId, project);
    for (const draft of members) {
      if (stageOf(draft) === 'creation') continue;
      containers.set(draft, project);
      edges.need(draft, project);
    }
  }
  return { projects, before };
}

/** Each step needs all steps of the nearest earlier stage that has any. */
function chain(members: readonly Draft[], stages: readonly Stage[], edges: Edges, before: Map<Draft, Draft>): void {
  let earlier: readonly Draft[] = [];
  for (const stage of stages) {
    const level = members.filter((draft) => stageOf(draft) === stage);
    if (level.length === 0) continue;
    const [first] = earlier;
    for (const draft of level) {
      for (const one of earlier) edges.need(draft, one);
      if (first !== undefined) before.set(draft, first);
    }
    earlier = level;
  }
}

/** A read waits for the earlier steps that change its result. */
function orderReads(drafts: readonly Draft[], places: Places, edges: Edges): void {
  if (!drafts.some((draft) => draft.spec.kind === 'read')) return;
  const changers = new Map<string, Draft[]>();
  for (const draft of drafts) {
    if (draft.spec.kind !== 'read')
      for (const topic of [topicOf(draft, places), ...formerTopic(draft)]) append(changers, topic, draft);
    else
      for (const topic of [`projects/${projectOf(draft)}`, topicOf(draft, places)])
        for (const changer of changers.get(topic) ?? []) edges.needUnlessContrary(draft, changer);
  }
}

/** A read sees the changes to its own kind in the same policy, project or folder. */
function topicOf(draft: Draft, places: Places): string {
  if (stageOf(draft) === 'creation') return `projects/${projectOf(draft)}`;
  const scope = places.nameOf(draft) ?? draft.resource?.order.policy?.(draft.desired) ?? projectOf(draft);
  return `${draft.spec.resourceType}:${scope}`;
}

/** A move also changes the list of the former parent. */
function formerTopic({ options: { was }, spec }: Draft): readonly string[] {
  return isMap(was) ? [`${spec.resourceType}:${textAt(was, 'parent')}`] : [];
}

function stageOf({ resource }: Draft): Stage | undefined {
  return resource?.order.stage;
}

function projectOf({ resource, desired }: Draft): string {
  return resource?.order.project?.(desired) ?? '';
}
