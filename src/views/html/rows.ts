// Every entry of a view as a row of the page, with the links between rows.

import type { HierarchyNode } from '../../core/documents/hierarchy.ts';
import { append } from '../../core/graph.ts';
import { type Member, membersOf, type Tone, toneOf } from '../graph/drawing.ts';
import { type DangerHeading, type DangerLine, headingOf } from '../model/danger-kinds.ts';
import type { Entry, Section, StepEntry, View } from '../model/view.ts';

export interface Row {
  /** Of its element. */
  readonly id: string;
  readonly entry: Entry | StepEntry;
  readonly section: Section;
  readonly tone: Tone;
  /** Null if it is about no resource, or a later row is about the same one. */
  readonly member: Member | null;
  readonly dangers: readonly DangerHeading[];
  readonly path: readonly HierarchyNode[];
  /** Nothing is the matter with it, so it is hidden until a search or a filter asks for it. */
  readonly isQuiet: boolean;
  /** A finding of `drift` shows its values and its author without a click. */
  readonly startsOpen: boolean;
}

const QUIET_RULES = ['none', 'noop', 'read', 'skipped', 'in_sync'];

function isQuiet({ rule, diagnostics }: Entry, { layout, title }: Section): boolean {
  // An apply lists a step that it did not start as skipped too.
  const isListedAsUndone = layout === 'outcomes' && title !== 'Unchanged';
  const isRemarkable = diagnostics.some(({ code, severity }) => severity !== 'note' || code === 'FIELD_MOVED');
  return (
    layout !== 'history' && layout !== 'checks' && QUIET_RULES.includes(rule) && !isListedAsUndone && !isRemarkable
  );
}

function isFindingOfDrift({ author, orphan, status, details }: Entry): boolean {
  return (
    author !== undefined &&
    orphan === undefined &&
    details.length > 0 &&
    (status === 'deviates' || status === 'changes')
  );
}

export class Rows {
  readonly all: readonly Row[];
  readonly members: readonly Member[];
  readonly #byKey = new Map<string, Row>();
  readonly #byName = new Map<string, Row>();
  readonly #dependants = new Map<string, Row[]>();

  constructor(view: View) {
    this.members = membersOf(view);
    const members = new Map(this.members.map((member) => [member.entry, member]));
    const dangers = Map.groupBy(view.dangers, ({ name }) => name);
    this.all = view.sections.flatMap((section, at) =>
      section.entries.map((entry, index) => {
        const member = members.get(entry) ?? null;
        const ownDangers = entry.orphan ? dangers.get(entry.name) : [];
        return {
          id: `row-${at}-${index}`,
          entry,
          section,
          tone: toneOf(entry, section),
          member,
          dangers: member?.dangers ?? ownDangers?.map(headingOf) ?? [],
          path: member?.resource.path ?? [],
          isQuiet: isQuiet(entry, section) && entry.status !== 'changes' && !member?.dangers.length,
          startsOpen: section.layout === 'checks' || isFindingOfDrift(entry),
        };
      }),
    );
    for (const row of this.all) {
      if (row.entry.orphan) this.#byName.set(row.entry.name, row);
      if (row.member === null) continue;
      const { key, needs, after } = row.member.resource;
      this.#byKey.set(key, row);
      this.#byName.set(row.entry.name, row);
      for (const other of [...needs, ...after]) append(this.#dependants, other, row);
    }
  }

  named({ name, resource }: Pick<DangerLine, 'name' | 'resource'>): Row | undefined {
    return resource === undefined ? this.#byName.get(name) : this.#byKey.get(resource);
  }

  of({ resource }: Member): Row | undefined {
    return this.#byKey.get(resource.key);
  }

  dependenciesOf({ resource }: Member): readonly Row[] {
    return [...resource.needs, ...resource.after].flatMap((key) => this.#byKey.get(key) ?? []);
  }

  dependantsOf({ resource }: Member): readonly Row[] {
    return this.#dependants.get(resource.key) ?? [];
  }
}
