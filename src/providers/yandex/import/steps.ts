import type { DraftedScope, DraftLink, DraftRequest, LeftOut, StepDraft } from '../../../core/inventory.ts';
import { display, isMap, type JsonObject, listAt, omit, textAt } from '../../../core/value.ts';
import type { Dependency, KindDefinition, Live } from '../kind.ts';
import { kindOf, peerIds } from '../kinds.ts';
import { describeOwner, RESOURCE_LABEL, type Standing, standingOf } from '../ownership.ts';
import { addressIdOf } from '../session.ts';
import { asSpecified, type Declarable, inputOf } from './inputs.ts';
import { LogicalIds, ownerOfScope, type ScopeOwner } from './owner.ts';

export function draftFolder(found: readonly Live[], folderId: string, request: DraftRequest): DraftedScope {
  const lives = inPlaybookOrder(found);
  const owner = ownerOfScope(lives, folderId, request);
  const { steps, leftOut, unmarked } = new Drafting(lives, owner).draft();
  const { project, stack, owner: name, guessed } = owner;
  return {
    provider: 'yandex',
    scope: folderId,
    stack,
    defaults: { settings: { folder_id: folderId }, identity: { project, owner: name } },
    remarks: [...UNREAD, ...(guessed.length === 0 ? [] : ['', ...placeholders(guessed)])],
    unmarked,
    steps,
    leftOut,
  };
}

const UNREAD = [
  'Not imported, and left unchanged: route tables, DHCP options, DNS records, service accounts,',
  'metadata, images, snapshots and whatever else is in the folder.',
];

function placeholders(guessed: readonly string[]): readonly string[] {
  const words = guessed.length === 1 ? 'a placeholder' : 'placeholders';
  return [
    `No label names an owner: under defaults, ${guessed.join(', ')} had to be ${words}.`,
    'Correct that before you adopt: these values become labels and part of every URN.',
  ];
}

interface Candidate {
  readonly live: Live;
  readonly definition: KindDefinition;
  readonly standing: Standing;
  readonly found: Extract<Declarable, { kind: 'declarable' }>;
}

class Drafting {
  private readonly lives: readonly Live[];
  private readonly owner: ScopeOwner;
  private readonly byId: ReadonlyMap<string, Live>;
  private readonly addresses: readonly Live[];
  /** The logical ids of the drafted resources, by resource id. */
  private readonly drafted = new Map<string, string>();
  private readonly steps: StepDraft[] = [];
  private readonly leftOut = new Map<string, string[]>();
  private unmarked = 0;

  constructor(lives: readonly Live[], owner: ScopeOwner) {
    this.lives = lives;
    this.owner = owner;
    this.byId = new Map(lives.map((live) => [live.id, live]));
    this.addresses = lives.filter(({ kind, isBuiltIn }) => kindOf(kind).isUsedByIp && !isBuiltIn);
  }

  draft(): Pick<DraftedScope, 'steps' | 'leftOut' | 'unmarked'> {
    const candidates = this.lives.flatMap((live) => this.candidate(live));
    const ids = new LogicalIds(candidates.map(({ live }) => live));
    for (const candidate of candidates) {
      const id = ids.of(candidate.live);
      if (id.kind === 'ok') this.add(candidate, id.id);
      else this.leave(id.why, shown(candidate.live));
    }
    const leftOut: readonly LeftOut[] = [...this.leftOut].map(([why, what]) => ({ why, what }));
    return { steps: this.steps, leftOut, unmarked: this.unmarked };
  }

  private candidate(live: Live): readonly Candidate[] {
    const definition = kindOf(live.kind);
    const standing = standingOf(live.labels, { ...this.owner, logicalId: live.labels[RESOURCE_LABEL] ?? '' });
    if (live.isBuiltIn)
      this.leave('resources that the cloud creates and deletes together with a network or a machine', shown(live));
    else if (live.status === 'DELETING') this.leave('what is being deleted', shown(live));
    else if (standing === 'foreign')
      this.leave('resources whose labels name another owner', `${shown(live)} (${describeOwner(live.labels)})`);
    else {
      const found = inputOf(definition, live);
      if (found.kind === 'declarable') return [{ live, definition, standing, found }];
      this.leave('resources that a playbook cannot declare', `${shown(live)}: ${found.why}`);
    }
    return [];
  }

  private add({ live, definition, standing, found }: Candidate, logicalId: string): void {
    const links = this.linksOf(live, definition);
    if (typeof links === 'string') {
      this.leave('resources with a dependency that is not imported', `${shown(live)}: ${links}`);
      return;
    }
    const isOurs = standing === 'ours';
    const logicalIds = Object.fromEntries(links.map(({ item, id }) => [item.field, this.drafted.get(id) ?? '']));
    const specified = isOurs ? asSpecified(definition, live, found.input, logicalIds) : null;
    const own = specified ?? found.input;
    const { input, within } = this.linkPeers(definition, definition.forImport?.(own, Object.keys(logicalIds)) ?? own);
    for (const { item, id } of links) within[item.input] = linkTo(item.kind, id);
    const lacksInputs = definition.neededToCreate !== undefined || (definition.hidden.length > 0 && specified === null);
    const byResourceId = !isOurs || lacksInputs;
    if (!isOurs) this.unmarked += 1;
    this.drafted.set(live.id, logicalId);
    this.steps.push({
      key: keyOf(live),
      names: [logicalId, `${live.kind} ${logicalId}`],
      section: definition.plural.replace(/^./, (first) => first.toUpperCase()),
      action: `yandex.${definition.service}.${live.kind}.ensure`,
      tool: { logical_id: logicalId, ...(byResourceId ? { resource_id: live.id } : {}) },
      input,
      within,
      notes: [...found.notes, ...live.importNotes],
    });
  }

  /** Names peers by their steps. A peer without an earlier step, as in a circle, keeps its id. */
  private linkPeers(definition: KindDefinition, input: JsonObject) {
    const { peers } = definition;
    const within: Record<string, DraftLink> = {};
    if (peers === undefined) return { input, within };
    const items = listAt(input, peers.list)
      .filter(isMap)
      .map((item, index) => {
        const id = textAt(item, peers.field);
        if (!this.drafted.has(id)) return item;
        within[`${peers.list}.${index}.${peers.input}`] = linkTo(definition, id);
        return omit(item, [peers.field]);
      });
    return { input: { ...input, [peers.list]: display(items) }, within };
  }

  /** The ids of the resource's dependencies, or the reason why one of them has no step. */
  private linksOf(live: Live, { dependencies }: KindDefinition): readonly { item: Dependency; id: string }[] | string {
    const links: { item: Dependency; id: string }[] = [];
    for (const item of dependencies) {
      const what = item.kind.noun;
      const id = item.kind.isUsedByIp ? addressIdOf(live, this.addresses) : String(live.fields[item.field] ?? '');
      if (id === '' && !item.required) continue;
      if (id === '') return `it has no ${what}.`;
      if (id.includes(',')) return `it has more than one ${what} (${id.replaceAll(',', ', ')}).`;
      if (!this.byId.has(id)) return `its ${what} ${id} is not in this folder.`;
      if (!this.drafted.has(id)) return `its ${what} ${id} is left out.`;
      links.push({ item, id });
    }
    return links;
  }

  private leave(why: string, what: string): void {
    const known = this.leftOut.get(why);
    if (known === undefined) this.leftOut.set(why, [what]);
    else known.push(what);
  }
}

function keyOf({ kind, id }: Pick<Live, 'kind' | 'id'>): string {
  return `${kind}/${id}`;
}

function shown({ kind, id, name }: Live): string {
  return `${kind.replaceAll('_', ' ')} ${id}${name === '' ? '' : ` ${name}`}`;
}

function linkTo({ kind }: KindDefinition, id: string): DraftLink {
  return { key: keyOf({ kind, id }), by: 'step' };
}

/** Kind after kind, and each resource after its peers. */
function inPlaybookOrder(lives: readonly Live[]): readonly Live[] {
  const waiting = new Map(lives.map((live) => [keyOf(live), live]));
  const place = (key: string): readonly Live[] => {
    const live = waiting.get(key);
    if (live === undefined) return [];
    waiting.delete(key);
    return [...peerIds(kindOf(live.kind), live.fields).flatMap((id) => place(keyOf({ kind: live.kind, id }))), live];
  };
  return lives
    .flatMap((live) => place(keyOf(live)))
    .sort((a, b) => kindOf(a.kind).importOrder - kindOf(b.kind).importOrder);
}
