import { append } from '../../../core/graph.ts';
import type { Bearing } from '../../../core/steps/catalogue.ts';
import { display, isMap, referencesIn, textAt } from '../../../core/values/value.ts';
import type { Stage } from '../definition/define-resource.ts';
import { parentNameOf } from '../tables/names.ts';
import { awaitedGrants } from './awaited-grants.ts';
import { type Draft, declaredTree, type FolderResolver, isEnsure, isFolder } from './folder-references.ts';
import { InferredEdges } from './inferred-edges.ts';
import { alsoUsedBy, byName, parentOf, preparersOf, seenFrom, usedBy } from './name-index.ts';
import { describesFolder, overlapOf } from './read-overlap.ts';
import { withIds } from './step-urns.ts';

const PROJECT_STAGES: readonly Stage[] = ['creation', 'billing', 'apis', 'access'];

const isDelete = ({ spec }: Draft) => spec.kind === 'delete';
const isRead = ({ spec }: Draft) => spec.kind === 'read';
const isUsedWithContents = ({ resource }: Draft) => resource?.order.usedWithContents === true;
const stageOf = ({ resource }: Draft) => resource?.order.stage;

/** Infers the dependencies between steps from their kinds' `order` rules. `bearingOfDraft` must cover each rule. */
export class Order {
  readonly #places: FolderResolver;
  readonly #edges: InferredEdges;
  /** The step that ensures each project, by project id. */
  readonly #projects = new Map<string, Draft>();
  /** For each step, the one that ensures its project or else its folder. */
  readonly #containers = new Map<Draft, Draft>();
  /** For each step, the one that ensures the resource that it is part of. */
  readonly #parents = new Map<Draft, Draft>();
  /** For each step, one step of the previous stage in its project. */
  readonly #previous = new Map<Draft, Draft>();
  readonly #ancestors = new Map<Draft, readonly string[]>();
  readonly #soft = new Map<Draft, string[]>();
  #grants: ReadonlyMap<Draft, readonly Draft[]> = new Map();
  #folders: readonly string[] = [];

  constructor(drafts: readonly Draft[], places: FolderResolver) {
    this.#places = places;
    this.#edges = new InferredEdges(drafts);
    const written = drafts.toSorted((a, b) => a.step.index - b.step.index);
    const inProjects = written.filter((draft) => draft.project !== '' && !isRead(draft));
    this.#orderFolders(written);
    for (const members of Map.groupBy(inProjects, ({ project }) => project).values()) this.#orderProject(members);
    for (const draft of written.filter(isEnsure)) {
      const project = this.#projects.get(draft.resource?.order.afterProject?.(draft.desired) ?? '');
      if (project !== undefined) this.#edges.addUnlessCyclic(draft, project);
    }
    this.#orderEnsuresByName(written.filter(isEnsure));
    this.#orderDeletesByName(written.filter(isDelete));
    this.#orderSiblingDeletes(written.filter(isDelete));
    if (written.some(isGrantAboveProjects)) this.#orderGrants(written);
    if (!written.some(isRead)) return;
    this.#orderReads(written);
    this.#awaitWrites(written);
    this.#folders = written.filter((draft) => isEnsure(draft) && isFolder(draft)).map(({ address }) => address);
  }

  /** The addresses that a step needs, without those that it names itself. */
  inferredFor({ address, step }: Draft): readonly string[] {
    const needed = this.#edges.of(address);
    return step.dependsOn.length === 0 ? needed : needed.filter((other) => !step.dependsOn.includes(other));
  }

  /** Further addresses that a step needs. The planner leaves out those that would make a cycle. */
  softFor(draft: Draft): readonly string[] {
    return this.#soft.get(draft) ?? [];
  }

  /** The addresses of the grants that a step's resource needs. They select no step, so they need no bearing. */
  grantsFor(draft: Draft): readonly string[] | undefined {
    return this.#grants.get(draft)?.map(({ address }) => address);
  }

  /** See `Declaration.mayRead`. */
  possibleSources(draft: Draft): readonly string[] | undefined {
    return describesFolder(draft) ? this.#folders : undefined;
  }

  containersOf(draft: Draft): readonly string[] {
    return [this.#containers.get(draft)?.address, this.#parents.get(draft)?.address].filter((one) => one !== undefined);
  }

  /** A folder is created before its contents and deleted after them. */
  #orderFolders(drafts: readonly Draft[]): void {
    const innermost = new Set(drafts.filter((draft) => isDelete(draft) && isFolder(draft)));
    for (const draft of drafts) {
      const { folder, used = [] } = this.#places.resolve(draft);
      for (const one of used) this.#edges.add(draft, one);
      if (folder !== undefined && isEnsure(folder)) {
        this.#containers.set(draft, folder);
        this.#edges.add(draft, folder);
      } else if (folder !== undefined && isDelete(draft)) {
        this.#edges.add(folder, draft);
        if (isFolder(draft)) innermost.delete(folder);
      }
    }
    // A project's delete step names no parent, so all of them run before the innermost folders are deleted.
    const projects = drafts.filter((draft) => isDelete(draft) && stageOf(draft) === 'creation');
    for (const folder of innermost) for (const project of projects) this.#edges.addUnlessCyclic(folder, project);
  }

  #orderProject(members: readonly Draft[]): void {
    const ensures = Map.groupBy(members.filter(isEnsure), stageOf);
    const deletes = Map.groupBy(members.filter(isDelete), stageOf);
    this.#chain(ensures, PROJECT_STAGES);
    this.#chain(deletes, PROJECT_STAGES.toReversed());
    this.#chain(ensures, ['billing', 'resource']);
    for (const stage of ['apis', 'billing', 'creation'] as const) this.#chain(deletes, ['resource', stage]);
    const [creation] = ensures.get('creation') ?? [];
    if (creation === undefined) return;
    this.#projects.set(creation.project, creation);
    for (const draft of members.filter((member) => stageOf(member) !== 'creation')) {
      this.#containers.set(draft, creation);
      this.#edges.add(draft, creation);
    }
  }

  /** Each step needs all steps of the nearest earlier stage that has any. */
  #chain(byStage: ReadonlyMap<Stage | undefined, readonly Draft[]>, stages: readonly Stage[]): void {
    let earlier: readonly Draft[] = [];
    for (const stage of stages) {
      for (const draft of byStage.get(stage) ?? []) {
        for (const one of earlier) this.#edges.add(draft, one);
        if (earlier[0] !== undefined) this.#previous.set(draft, earlier[0]);
      }
      earlier = byStage.get(stage) ?? earlier;
    }
  }

  /** A resource comes after its parent, its API and everything that it refers to. */
  #orderEnsuresByName(ensures: readonly Draft[]): void {
    if (!ensures.some((draft) => stageOf(draft) === 'resource' || draft.resource?.order.api !== undefined)) return;
    const index = byName(ensures);
    for (const draft of ensures) {
      const parent = parentOf(draft, index);
      if (parent === undefined) continue;
      this.#edges.add(draft, parent);
      this.#parents.set(draft, parent);
    }
    for (const draft of ensures)
      for (const used of usedBy(draft, seenFrom(draft, index))) this.#edges.addUnlessCyclic(draft, used);
    if (ensures.some(({ resource }) => resource?.order.prepares !== undefined)) this.#orderPreparers(ensures, index);
    this.#orderUses(ensures, index);
    this.#orderPoolMembers(ensures);
    this.#awaitGrants(ensures, index);
  }

  /** A step may name a prepared resource through that resource's step, as in `steps.network.resource.selfLink`. */
  #orderPreparers(ensures: readonly Draft[], index: ReadonlyMap<string, readonly Draft[]>): void {
    const names = new Map(ensures.map(({ address, resource, desired }) => [address, resource?.order.name?.(desired)]));
    for (const draft of ensures) {
      const named = draft.step.dependsOn.flatMap((address) => names.get(address) ?? []);
      for (const preparer of preparersOf(draft, named, index)) this.#edges.addUnlessCyclic(draft, preparer);
    }
  }

  #orderUses(ensures: readonly Draft[], index: ReadonlyMap<string, readonly Draft[]>): void {
    const contents = Map.groupBy([...this.#parents.keys()], (draft) => this.#parents.get(draft));
    for (const draft of ensures) {
      const used = alsoUsedBy(draft, seenFrom(draft, index)).filter((other) => other !== this.#parents.get(draft));
      const inUsed = used.filter(isUsedWithContents).flatMap((holder) => contents.get(holder) ?? []);
      for (const { address } of [...used, ...inUsed]) append(this.#soft, draft, address);
    }
  }

  #awaitGrants(ensures: readonly Draft[], index: ReadonlyMap<string, readonly Draft[]>): void {
    const byAddress = new Map(ensures.map((draft) => [draft.address, draft]));
    const namedBy = (draft: Draft) => [
      ...referencesIn(draft.desired).flatMap(({ address }) => byAddress.get(address) ?? []),
      ...usedBy(draft, seenFrom(draft, index)),
      ...alsoUsedBy(draft, seenFrom(draft, index)),
    ];
    this.#grants = awaitedGrants(ensures, { parentOf: (draft) => this.#parents.get(draft), namedBy });
  }

  /** Google refuses a grant to a member of a pool that does not exist yet. */
  #orderPoolMembers(ensures: readonly Draft[]): void {
    for (const { address, resource, desired } of ensures) {
      const pool = resource?.order.bringsPool?.(desired) ?? '';
      if (pool === '') continue;
      const isInPool = (grant: Draft) =>
        String(display(grant.desired['member'] ?? ''))
          .split(/[:/[]/)
          .includes(pool);
      for (const grant of ensures.filter(isInPool)) append(this.#soft, grant, address);
    }
  }

  #orderSiblingDeletes(deletes: readonly Draft[]): void {
    const parentName = ({ desired }: Draft) => parentNameOf(textAt(desired, 'name'));
    const siblings = Map.groupBy(deletes, (draft) => `${draft.spec.resourceType} ${parentName(draft)}`);
    for (const draft of deletes.filter(({ resource }) => resource?.order.deletedAfter !== undefined)) {
      const earlier = siblings.get(`${draft.resource?.order.deletedAfter} ${parentName(draft)}`) ?? [];
      for (const { address } of earlier) append(this.#soft, draft, address);
    }
  }

  #orderDeletesByName(deletes: readonly Draft[]): void {
    const index = byName(deletes);
    for (const draft of deletes) {
      const parent = parentOf(draft, index);
      if (parent !== undefined) this.#edges.addUnlessCyclic(parent, draft);
      for (const used of usedBy(draft, seenFrom(draft, index))) this.#edges.addUnlessCyclic(used, draft);
      for (const used of alsoUsedBy(draft, seenFrom(draft, index))) append(this.#soft, used, draft.address);
      for (const name of draft.resource?.order.dependants?.(draft.desired) ?? [])
        for (const dependant of index.get(name) ?? []) this.#edges.addUnlessCyclic(draft, dependant);
    }
  }

  /**
   * The caller may need a grant on an organisation, folder or billing account to act below it. So the grant runs before
   * the later steps below that resource, and its removal runs after the earlier deletes there.
   */
  #orderGrants(drafts: readonly Draft[]): void {
    const grantsOn = new Map<string, Draft[]>();
    const deletesBelow = new Map<string, Draft[]>();
    for (const draft of drafts) {
      // Edits of a policy don't wait for its grants, so that they share one write.
      const edited = draft.resource?.policyEdit === undefined || isRead(draft) ? null : this.#scopeOf(draft);
      for (const ancestor of this.#ancestorsOf(draft).filter((name) => name !== edited)) {
        this.#waitForGrants(draft, grantsOn.get(ancestor) ?? []);
        if (isDelete(draft)) append(deletesBelow, ancestor, draft);
      }
      if (edited === null || !isGrantAboveProjects(draft)) continue;
      if (isEnsure(draft)) append(grantsOn, edited, draft);
      else for (const earlier of deletesBelow.get(edited) ?? []) this.#edges.addUnlessCyclic(draft, earlier);
    }
  }

  /** Skips the grants that the step's container or previous stage already waits for. */
  #waitForGrants(draft: Draft, all: readonly Draft[]): void {
    // A grant to a group waits for that group, so a group can't wait for such a grant.
    const grants = draft.resource?.traits?.groupAsMember ? all.filter((grant) => !this.#soft.has(grant)) : all;
    if (grants.length === 0) return;
    const indexOf = (before?: Draft) => (before && isEnsure(before) ? before.step.index : Number.NEGATIVE_INFINITY);
    const inherited = Math.max(indexOf(this.#containers.get(draft)), indexOf(this.#previous.get(draft)));
    const later = grants.slice(grants.findLastIndex(({ step }) => step.index < inherited) + 1);
    for (const grant of later.reverse()) this.#edges.addUnlessCyclic(draft, grant);
  }

  /** A step's folders, organisation and billing account, the nearest first. */
  #ancestorsOf(draft: Draft): readonly string[] {
    if (draft.resource === null) return [];
    const start = this.#projects.get(draft.project) ?? draft;
    let names = this.#ancestors.get(start);
    if (names === undefined) {
      const folders = this.#places.chainTo(start).map((at) => this.#places.keyOf(at));
      const tree = this.#places.treeOf(start) ?? declaredTree(draft);
      names = [...new Set([...folders.reverse(), tree])].filter((name) => name !== null);
      this.#ancestors.set(start, names);
    }
    const account = draft.resource.order.needsAccessTo?.(draft.desired) ?? '';
    return account === '' ? names : [...names, account];
  }

  /** A read waits for the earlier steps that change its project, or its own kind in the same scope. */
  #orderReads(drafts: readonly Draft[]): void {
    const changers = new Map<string, Draft[]>();
    for (const draft of drafts) {
      const { spec, options } = draft;
      const project = `projects/${draft.project}`;
      const topic = stageOf(draft) === 'creation' ? project : `${spec.resourceType}:${this.#scopeOf(draft)}`;
      if (!isRead(draft)) append(changers, topic, draft);
      else
        for (const changer of [project, topic].flatMap((key) => changers.get(key) ?? []))
          this.#edges.addUnlessCyclic(draft, changer);
      // A move also changes the list of the former parent.
      if (isMap(options['was'])) append(changers, `${spec.resourceType}:${textAt(options['was'], 'parent')}`, draft);
    }
  }

  /** A read also waits for its project, its API and the steps that ensure what it reads, wherever they are written. */
  #awaitWrites(drafts: readonly Draft[]): void {
    const linked = (draft: Draft) => ({ ...draft, desired: withIds(draft, this.#places).desired });
    const ensures = Map.groupBy(drafts.filter(isEnsure).map(linked), ({ spec }) => spec.service);
    const apis = byName(drafts.filter((draft) => isEnsure(draft) && stageOf(draft) === 'apis'));
    for (const read of drafts.filter(isRead)) {
      const subject = linked(read);
      const writes = (ensures.get(read.spec.service) ?? []).filter((write) => overlapOf(subject, write) !== 'none');
      for (const one of [this.#projects.get(read.project) ?? [], usedBy(read, apis), writes].flat())
        append(this.#soft, read, one.address);
    }
  }

  /** The step's folder, policy or project. */
  #scopeOf(draft: Draft): string {
    return this.#places.keyOf(draft) ?? draft.resource?.order.policy?.(draft.desired) ?? draft.project;
  }
}

/** The names by which `Order` finds the step, and those by which it finds the step's dependencies. */
export function bearingOfDraft(draft: Draft): Bearing {
  if (isRead(draft)) return { knownAs: [], looksFor: null };
  const isResource = stageOf(draft) === 'resource';
  const ofProject = (project: string) => `stages of ${project}`;
  const knownAs = [...byName([draft]).keys(), ...(isResource ? [] : [ofProject(draft.project)])];
  const looksFor = [draft.project, draft.resource?.order.afterProject?.(draft.desired) ?? ''].map(ofProject);
  const noting = { get: (name: string) => void looksFor.push(name) };
  for (const find of [parentOf, usedBy, alsoUsedBy]) find(draft, noting);
  const isFoundByName = (isResource || draft.project !== '') && draft.resource?.order.bringsPool === undefined;
  return { knownAs: isFoundByName ? knownAs : null, looksFor: isDelete(draft) ? null : looksFor };
}

function isGrantAboveProjects(draft: Draft): boolean {
  return draft.resource?.order.policy !== undefined && !isRead(draft) && draft.project === '';
}
