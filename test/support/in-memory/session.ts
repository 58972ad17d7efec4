import { type Diagnostic, diagnostic } from '../../../src/core/diagnostics.ts';
import type { Declaration, Observation } from '../../../src/core/steps/action-spec.ts';
import type { GuardSpec } from '../../../src/core/steps/step.ts';
import { type Assessment, NO_OBJECTION, obstructed, type Write } from '../../../src/core/steps/write-assessment.ts';
import { displayObject, type JsonObject, type ValueObject } from '../../../src/core/values/value.ts';
import { changeOfFields, withDangers } from '../../../src/providers/kit/build-change.ts';
import type { ReadSession } from '../../../src/providers/lifecycle-provider.ts';
import type { ReadResult, Resolution, Target } from '../../../src/providers/read-records.ts';
import { memoryCatalogue } from './catalogue.ts';
import type { Box, MemoryCloud, Shelf } from './cloud.ts';

const BY_NAME = 'by-name/';

/** One phase of reading, with cached results. */
export class MemorySession implements ReadSession {
  readonly #cloud: MemoryCloud;
  readonly #seen = new Map<string, Observation>();

  constructor(cloud: MemoryCloud) {
    this.#cloud = cloud;
  }

  readonly insteadOfReplacement: ReadSession['insteadOfReplacement'] = async () => undefined;
  readonly surveyPolicy: ReadSession['surveyPolicy'] = async () => ({ kind: 'absent', grantsCreator: false });
  readonly reviewAccess: ReadSession['reviewAccess'] = async () => [];
  readonly ancestryOf: ReadSession['ancestryOf'] = async () => [];

  async resolve({ desired }: Target): Promise<Resolution> {
    const parent = desired['parent'];
    if (typeof parent !== 'string' || !parent.startsWith(BY_NAME)) return { kind: 'resolved', desired };
    this.#cloud.calls.push({ kind: 'resolve', what: [parent] });
    const box = this.#cloud.boxes.get(parent.slice(BY_NAME.length));
    if (box === undefined) return { kind: 'failed', why: diagnostic('NOT_FOUND', `there is no box ${parent}.`) };
    return { kind: 'resolved', desired: { ...desired, parent: box.id } };
  }

  async observe(target: Target): Promise<Observation> {
    const { declaration, desired } = target;
    if (declaration.needs.some((address) => target.pending.has(address)) && declaration.action.resourceType !== 'box')
      return { kind: 'absent' };
    const key = memoryCatalogue.urnOf(declaration, desired) ?? JSON.stringify(displayObject(desired));
    const asked = `${target.purpose === 'delete'} ${key}`;
    const seen = this.#seen.get(asked) ?? this.#look(target, key);
    this.#seen.set(asked, seen);
    // Steps that share a resource share its read, and each has its own change.
    const own = seen.kind === 'present' ? { ...seen, change: changeOfFields(target, seen.actual) } : seen;
    return withDangers(own, target, memoryCatalogue);
  }

  async assess({ kind }: Write, { declaration, desired }: Target): Promise<Assessment> {
    const obstacles = kind === 'delete' ? this.#cloud.blockers : this.#cloud.uncreatable;
    const obstacle = kind === 'update' ? undefined : obstacles.get(nameOf(declaration, desired));
    return obstacle === undefined ? NO_OBJECTION : obstructed(obstacle);
  }

  #look(target: Target, key: string): Observation {
    this.#cloud.calls.push({ kind: 'observe', what: [key] });
    this.#cloud.onObserve(key);
    const name = nameOf(target.declaration, target.desired);
    const problem = this.#cloud.unreadable.get(name);
    if (problem !== undefined) return { kind: 'unreadable', why: problem };
    if (this.#cloud.hidden.has(name))
      return { kind: 'not_visible', why: diagnostic('NOT_VISIBLE', `${name} does not exist, or may not be seen.`) };
    const seen = observe(this.#cloud, target);
    return seen.kind === 'present' && this.#cloud.madeByOthers.has(name) ? { ...seen, isOfOperation: false } : seen;
  }

  async read(_declaration: Declaration, desired: ValueObject): Promise<ReadResult> {
    const name = String(desired['name']);
    this.#cloud.calls.push({ kind: 'read', what: [name] });
    const problem = this.#cloud.unreadable.get(name);
    if (problem !== undefined) return { kind: 'failed', why: problem };
    const box = this.#cloud.boxes.get(name);
    if (box === undefined) return { kind: 'failed', why: diagnostic('NOT_FOUND', `there is no box ${name}.`) };
    return { kind: 'done', resource: boxResource(box) };
  }

  async checkGuard(guard: GuardSpec, parents: readonly string[]): Promise<readonly Diagnostic[]> {
    this.#cloud.calls.push({ kind: 'guard', what: parents });
    const organization = `organizations/${guard.requireOrg}`;
    const name = this.#cloud.organizations.get(organization);
    if (guard.requireOrgDisplayName !== null && name !== guard.requireOrgDisplayName)
      return [diagnostic('GUARD', `${organization} is named ${String(name)}.`)];
    return parents
      .filter((parent) => rootOf(this.#cloud, parent) !== organization)
      .map((parent) => diagnostic('GUARD', `${parent} does not lie under ${organization}.`));
  }
}

function nameOf(declaration: Declaration, desired: ValueObject): string {
  if (declaration.action.resourceType === 'grant') return `grants:${String(desired['box'])}`;
  return String(desired['name'] ?? desired['title']);
}

function rootOf(cloud: MemoryCloud, place: string): string {
  const box = cloud.boxById(place);
  return box === null ? place : rootOf(cloud, box.parent);
}

/** The current state of a resource, without counting as a read. */
export function observe(cloud: MemoryCloud, target: Target): Observation {
  const { declaration, desired, resourceId } = target;
  switch (declaration.action.resourceType) {
    case 'box': {
      const box = cloud.boxes.get(String(desired['name']));
      if (box === undefined) return { kind: 'absent' };
      return present(target, box.id, boxActual(box), box.etag, box.state, boxResource(box));
    }
    case 'shelf': {
      const shelf = shelfOf(cloud, desired, resourceId);
      if (shelf === null) return { kind: 'absent' };
      return present(target, shelf.id, shelfActual(shelf), shelf.etag, 'ACTIVE', shelfResource(shelf));
    }
    default: {
      const urn = memoryCatalogue.urnOf(declaration, desired) ?? '';
      if (!cloud.grants.has(urn)) return { kind: 'absent' };
      return present(target, null, displayObject(desired), null, 'bound', displayObject(desired));
    }
  }
}

function present(
  target: Target,
  id: string | null,
  actual: JsonObject,
  etag: number | null,
  state: string,
  resource: JsonObject,
): Observation {
  return {
    kind: 'present',
    id,
    actual,
    etag: etag === null ? null : String(etag),
    state,
    softDeleted: state === 'DELETE_REQUESTED' ? { purgeTime: '2026-02-01T00:00:00Z' } : undefined,
    resource,
    warnings: [],
    change: changeOfFields(target, actual),
  };
}

export function shelfOf(cloud: MemoryCloud, desired: ValueObject, resourceId: string | null): Shelf | null {
  const named = [...cloud.shelves.values()].find(
    (shelf) => shelf.parent === desired['parent'] && shelf.title === desired['title'],
  );
  return named ?? (resourceId === null ? null : (cloud.shelves.get(resourceId) ?? null));
}

function boxActual({ name, parent, title, labels, color, secret }: Box): JsonObject {
  return { name, parent, title, labels, color, secret };
}

export function boxResource(box: Box): JsonObject {
  return {
    id: box.id,
    name: box.id,
    boxName: box.name,
    parent: box.parent,
    title: box.title,
    labels: box.labels,
    etag: String(box.etag),
  };
}

function shelfActual({ parent, title, note }: Shelf): JsonObject {
  return { parent, title, note };
}

export function shelfResource(shelf: Shelf): JsonObject {
  return { id: shelf.id, name: shelf.id, parent: shelf.parent, title: shelf.title, note: shelf.note };
}
