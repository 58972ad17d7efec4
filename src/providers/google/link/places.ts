import { display, isUnknown, textAt, type Unknown, unknownOf, type Value } from '../../../core/value.ts';
import { type LinkProblem, notStatic, problem } from '../../kit/inputs.ts';
import { displayPath } from '../hierarchy/folder-path.ts';
import type { Draft } from './drafts.ts';

/** A step's folder or organisation, as far as the playbook shows it. */
export interface Place {
  /** A reference to the folder's step, or the text as written. */
  readonly value: Value;
  /** The step that ensures the folder. */
  readonly container: Draft | null;
  /** The step that deletes the folder. */
  readonly leaving: Draft | null;
  readonly problem: LinkProblem | null;
}

const FOLDER_PATHS = new Set(['resource.name', 'resource_id']);

/** Resolves references to folders that the playbook declares. Other folders are looked up live, later. */
export class Places {
  private readonly byAddress: ReadonlyMap<string, Draft>;
  private readonly folders = new Map<string, Draft[]>();
  private readonly places = new Map<Draft, Place | null>();

  constructor(drafts: readonly Draft[]) {
    this.byAddress = new Map(drafts.map((draft) => [draft.address, draft]));
    for (const draft of drafts) {
      if (!isFolder(draft)) continue;
      const name = textAt(draft.desired, 'display_name');
      this.folders.set(name, [...(this.folders.get(name) ?? []), draft]);
    }
  }

  /** Null if the kind has no `placeKey`, or if folders contain each other. */
  of(draft: Draft): Place | null {
    const known = this.places.get(draft);
    if (known !== undefined) return known;
    this.places.set(draft, null);
    const key = placeKey(draft);
    const place = key === null ? null : this.resolve(draft, draft.desired[key] ?? null, key);
    this.places.set(draft, place);
    return place;
  }

  /** The steps of the enclosing folders, the nearest first. */
  around(draft: Draft): readonly Draft[] {
    const found: Draft[] = [];
    for (let at = this.within(draft); at !== null && at !== draft && !found.includes(at); at = this.within(at))
      found.push(at);
    return found;
  }

  /** A key for the step's place: the folder's step, or the text as written. */
  nameOf(draft: Draft): string | null {
    const step = this.within(draft);
    if (step !== null) return `step:${step.address}`;
    const value = this.of(draft)?.value;
    return typeof value === 'string' ? value : null;
  }

  private within(draft: Draft): Draft | null {
    const place = this.of(draft);
    return place?.container ?? place?.leaving ?? null;
  }

  /** The step's organisation, if the playbook or the guard names it. */
  treeOf(draft: Draft): string | null {
    const outermost = this.around(draft).at(-1) ?? draft;
    const above = this.of(outermost)?.value;
    return typeof above === 'string' && above.startsWith('organizations/') ? above : declaredTree(outermost);
  }

  private resolve(draft: Draft, value: Value, key: string): Place {
    const as = (found: Partial<Place>): Place => ({ value, container: null, leaving: null, problem: null, ...found });
    if (isUnknown(value)) return as(this.byReference(draft, value, key));
    const names = typeof value === 'string' ? displayPath(value) : null;
    if (names === null) return as({});
    const tree = declaredTree(draft);
    if (tree === null) return as({ problem: noTree(key, String(value)) });
    const matches = this.matching(draft, names, tree);
    const [match] = matches;
    if (match === undefined) return as({});
    if (matches.length > 1) return as({ problem: ambiguous(key, String(value), matches) });
    if (match.spec.kind === 'delete') return as({ leaving: match });
    return as({ value: unknownOf([{ address: match.address, path: 'resource.name' }]), container: match });
  }

  private byReference(draft: Draft, value: Unknown, key: string): Partial<Place> {
    if (String(display(value)).startsWith('//')) return {};
    const [only, ...more] = value.refs;
    const target = only === undefined ? undefined : this.byAddress.get(only.address);
    const isFolderName =
      value.parts?.length === 1 && more.length === 0 && only !== undefined && FOLDER_PATHS.has(only.path);
    if (target !== undefined && isFolder(target) && target.spec.kind === 'ensure' && isFolderName)
      return { container: target };
    // A place that is part of the URN has to be known before anything runs.
    return draft.resource?.urn(draft.desired) !== null || draft.spec.kind === 'read'
      ? {}
      : { problem: notStatic(key, [key]) };
  }

  /** The folder steps whose path ends in these names. A match from the top of the organisation wins. */
  private matching(draft: Draft, names: readonly string[], tree: string): readonly Draft[] {
    const last = names.at(-1) ?? '';
    const candidates = (this.folders.get(last) ?? []).filter(
      (folder) => folder !== draft && this.isWithin(folder, tree) && this.endsWith(folder, names),
    );
    const distinct = onePerFolder(candidates);
    const atTop = distinct.filter((folder) => this.depthOf(folder) === names.length);
    return atTop.length > 0 ? atTop : distinct;
  }

  private isWithin(folder: Draft, tree: string): boolean {
    const own = this.treeOf(folder);
    return own === null || own === tree;
  }

  private endsWith(folder: Draft, names: readonly string[]): boolean {
    const path = this.pathOf(folder);
    return (
      names.length <= path.length && names.every((name, index) => path[path.length - names.length + index] === name)
    );
  }

  private depthOf(folder: Draft): number | null {
    const around = this.around(folder);
    const above = this.of(around.at(-1) ?? folder)?.value;
    return typeof above === 'string' && above.startsWith('organizations/') ? around.length + 1 : null;
  }

  /** The folder's path of display names, starting at the highest ancestor that the playbook names. */
  private pathOf(folder: Draft): readonly string[] {
    const around = this.around(folder);
    const above = this.of(around.at(-1) ?? folder)?.value;
    const live = typeof above === 'string' ? displayPath(above) : null;
    return [...(live ?? []), ...[...around].reverse().map(displayName), displayName(folder)];
  }
}

function displayName(folder: Draft): string {
  return textAt(folder.desired, 'display_name');
}

export function isFolder(draft: Draft): boolean {
  return draft.resource?.nesting !== undefined && draft.spec.kind !== 'read';
}

export function placeKey(draft: Draft): string | null {
  const key = draft.resource?.placeKey;
  return key !== undefined && draft.desired[key] !== undefined ? key : null;
}

/** The organisation that the step itself or its guard names. */
export function declaredTree(draft: Draft): string | null {
  const own = textAt(draft.options, 'organization');
  const pinned = draft.step.guard?.requireOrg ?? null;
  return own !== '' ? own : pinned === null ? null : `organizations/${pinned}`;
}

/** A folder may have both an ensure and a delete step, one of them held. The ensure counts. */
function onePerFolder(candidates: readonly Draft[]): readonly Draft[] {
  const seen = new Map<string, Draft>();
  for (const folder of candidates) {
    const key = JSON.stringify(folder.desired['parent'] ?? null) + textAt(folder.desired, 'display_name');
    const other = seen.get(key);
    if (other === undefined || (other.spec.kind === 'delete' && folder.spec.kind === 'ensure')) seen.set(key, folder);
  }
  return [...seen.values()];
}

/** Counts as a format problem, so that a dry step of `exec` only warns. */
export function noTree(key: string, value: string): LinkProblem {
  const detail = `"${value}" is looked up below an organisation, and none is named.`;
  const hint = 'Add "organization: <number>" to the input, or pin one with guard.require_org.';
  return { ...problem([key], detail, 'MISSING_KEY', hint), isFormat: true };
}

function ambiguous(key: string, value: string, matches: readonly Draft[]): LinkProblem {
  const detail = `"${value}" fits several folders of this playbook: ${matches.map(({ address }) => address).join(', ')}.`;
  return problem([key], detail, 'AMBIGUOUS', 'Write the path from the organisation down, or refer to the step.');
}
