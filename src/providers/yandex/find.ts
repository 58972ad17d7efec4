import { type Code, type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { Declaration } from '../../core/resource.ts';
import { isJsonObject, type Json, textAt, type ValueObject } from '../../core/value.ts';
import type { KindDefinition, Live } from './kind.ts';
import { kindOf } from './kinds.ts';
import { mayManage, type Owner, ownerOf, RESOURCE_LABEL, SPEC_LABEL, standingOf, urnOfLive } from './ownership.ts';
import { specOf } from './spec.ts';
import { listProblem, listWithName, type Reads } from './yc/client.ts';
import { failureDiagnostic } from './yc/errors.ts';

export interface Wanted {
  readonly definition: KindDefinition;
  readonly declaration: Declaration;
  readonly desired: ValueObject;
  /** The id in the log. */
  readonly recordedId: string | null;
  /** The log's last desired state. */
  readonly recorded?: Json | undefined;
}

export type Found =
  | { readonly kind: 'found'; readonly live: Live }
  | { readonly kind: 'absent' }
  /** `holder` is set where the only obstacle is another resource with the desired name. */
  | { readonly kind: 'unclear'; readonly why: Diagnostic; readonly holder?: Live };

type Problem = Extract<Found, { kind: 'unclear' }>;

function unclear(code: Code, detail: string, hint: string | null = null): Problem {
  return { kind: 'unclear', why: diagnostic(code, detail, { hint }) };
}

/** Finds a declaration's resource: by id, else by labels, else by name. Two candidates are a conflict. */
export async function find(wanted: Wanted, reads: Reads): Promise<Found> {
  const { definition, declaration, recordedId } = wanted;
  const given = textAt(declaration.options, 'resource_id') || null;
  if (given !== null && recordedId !== null && given !== recordedId)
    return unclear('CONFLICT', `resource_id is ${given}, but the log knows this resource as ${recordedId}.`);
  const id = given ?? recordedId;
  const known = id === null ? null : await findById(wanted, id, given !== null, reads);
  if (known !== null && known.kind !== 'absent') return known;
  const name = textAt(wanted.desired, 'name');
  const listed = await listWithName(reads, definition, name);
  if (listed.kind === 'failed') return { kind: 'unclear', why: listProblem(definition, listed) };
  const found = findByLabels(wanted, listed.value.found);
  if (found.kind !== 'absent' || listed.value.isComplete || name !== '' || id !== null) return found;
  // A delete step has no name to look up, and a list that is cut off proves no absence.
  return { kind: 'unclear', why: { ...listProblem(definition, listed), hint: 'Set resource_id beside input.' } };
}

/** The resource may be renamed or have lost its labels, but must not have another owner's. */
async function findById(wanted: Wanted, id: string, isGiven: boolean, reads: Reads): Promise<Found> {
  const { definition, declaration } = wanted;
  const listed = await reads.list(definition);
  if (listed.kind === 'failed') return { kind: 'unclear', why: listProblem(definition, listed) };
  const list = listed.value.found;
  let live = list.find((item) => item.id === id);
  if (live === undefined) {
    const answer = await reads.get(definition, id);
    if (answer.kind === 'ok') live = answer.value;
    else if (answer.failure.code !== 'NOT_FOUND')
      return { kind: 'unclear', why: failureDiagnostic(answer.failure, `The ${definition.kind} ${id}`) };
    else if (!isGiven) return { kind: 'absent' };
    else return unclear('NOT_FOUND', `resource_id names ${id}, but there is no such ${definition.kind}.`);
  }
  const owner = ownerOf(declaration);
  if (!mayManage(live, declaration)) return contradicted(live, owner);
  const twin = list.find((item) => item.id !== id && standingOf(item.labels, owner) === 'ours');
  if (twin !== undefined) return twins([live, twin], owner);
  if (!isGiven && hasShifted(live, wanted)) return shifted(live, wanted);
  return inZone(live, wanted);
}

function contradicted(live: Live, owner: Owner): Problem {
  const said = live.labels[RESOURCE_LABEL] ?? 'nothing';
  const detail = `The ${live.kind} ${live.id} has labels of another owner (infra-resource: ${said}), not those of ${owner.logicalId} in stack ${owner.stack}.`;
  return unclear('CONFLICT', detail, 'Check who manages it. infra leaves it alone.');
}

function twins(all: readonly Live[], owner: Owner): Problem {
  const ids = all.map(({ id }) => id).join(', ');
  const detail = `More than one resource could be ${owner.logicalId} of stack ${owner.stack}: ${ids}.`;
  return unclear('CONFLICT', detail, 'Keep one. Delete the others, or remove their infra labels.');
}

function findByLabels(wanted: Wanted, list: readonly Live[]): Found {
  const owner = ownerOf(wanted.declaration);
  const ours = list.filter((live) => standingOf(live.labels, owner) === 'ours');
  const [live] = ours;
  if (live === undefined) return findByName(wanted, list, owner);
  if (ours.length > 1) return twins(ours, owner);
  const name = textAt(wanted.desired, 'name');
  if (name !== '' && live.name !== name) {
    if (wanted.declaration.options['is_positional'] === true) return shifted(live, wanted);
    const detail = `The ${live.kind} ${live.id} has the labels of ${owner.logicalId}, but the name ${live.name}, and the log does not know it.`;
    return unclear('CONFLICT', detail, `To go on with it, set resource_id: ${live.id} beside input.`);
  }
  return inZone(live, wanted);
}

/** Names are unique in a folder, so a match is either our resource or blocks its creation. */
function findByName(wanted: Wanted, list: readonly Live[], owner: Owner): Found {
  const name = textAt(wanted.desired, 'name');
  const [live, other] = name === '' ? [] : list.filter((item) => item.name === name && !item.isBuiltIn);
  if (live === undefined) return { kind: 'absent' };
  if (other !== undefined) return twins([live, other], owner);
  if (mayManage(live, wanted.declaration)) return inZone(live, wanted);
  const isSibling = standingOf(live.labels, owner) === 'sibling';
  if (isSibling && wanted.declaration.options['is_positional'] !== true) return renamed(live, wanted);
  const { why } = nameTaken(live, owner);
  return { kind: 'unclear', why: isSibling ? { ...why, hint: keyHint(live) } : why, holder: live };
}

/** What keeps a live resource from getting its desired name. */
export async function renameBlockers(live: Live, wanted: Wanted, reads: Reads): Promise<readonly Diagnostic[]> {
  const { definition, declaration, desired } = wanted;
  const name = textAt(desired, 'name');
  if (name === '' || name === live.name) return [];
  const listed = await listWithName(reads, definition, name);
  if (listed.kind === 'failed') return [listProblem(definition, listed)];
  const holder = listed.value.found.find((item) => item.name === name && item.id !== live.id);
  return holder === undefined ? [] : [{ ...nameTaken(holder, ownerOf(declaration)).why, urn: urnOfLive(holder) }];
}

/** A position asks for another name than it did before. A rename by hand is only drift. */
function hasShifted(live: Live, { declaration, desired: { name }, recorded }: Wanted): boolean {
  if (declaration.options['is_positional'] !== true || name === undefined) return false;
  return name !== live.name && isJsonObject(recorded) && name !== recorded['name'];
}

function shifted(live: Live, { desired: { name } }: Wanted): Problem {
  const detail = `This loop element has no key, so its position identifies it. That position owns the ${kindOf(live.kind).noun} ${live.name} (${live.id}), not ${name}.`;
  return unclear('CONFLICT', detail, keyHint(live));
}

function keyHint({ name }: Live): string {
  return `Give every element a key, such as "key: ${name}", or loop over a map without "| items". infra finds the resources again by their names.`;
}

function renamed(live: Live, { desired }: Wanted): Problem {
  const former = live.labels[RESOURCE_LABEL] ?? '';
  const isSameSpec = specOf(desired) === live.labels[SPEC_LABEL];
  const guess = isSameSpec ? ' It is exactly what this step declares: was the step renamed?' : ' Was the step renamed?';
  const detail = `The name ${live.name} belongs to ${live.id}, which is ${former} of this stack.${guess}`;
  return { ...unclear('CONFLICT', detail, `If so, set logical_id: ${former} beside input.`), holder: live };
}

function nameTaken(live: Live, owner: Owner): Problem {
  const whose = {
    foreign: ', whose labels say that someone else manages it',
    sibling: `, which is ${live.labels[RESOURCE_LABEL] ?? ''} of this stack`,
    partly: '',
    unlabelled: '',
    ours: '',
  }[standingOf(live.labels, owner)];
  const detail = `The name ${live.name} belongs to ${live.id}${whose}.`;
  return unclear('CONFLICT', detail, 'Choose another name, or rename the other resource.');
}

function inZone(live: Live, { desired }: Wanted): Found {
  const zone = textAt(desired, 'zone_id');
  if (zone === '' || live.zoneId === null || live.zoneId === zone) return { kind: 'found', live };
  const detail = `The ${live.kind} ${live.id} is in ${live.zoneId}, not in ${zone}, and infra moves nothing between zones.`;
  return unclear('CONFLICT', detail, 'Keep its zone, or delete it explicitly and create it anew.');
}
