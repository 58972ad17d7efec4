import { ClientFailure, denied, FakeFailure, invalid, LookupFailure, notFound } from '../cli/failures.ts';
import type { Flags } from '../cli/flags.ts';
import { isWellFormed } from '../world/ids.ts';
import { KINDS, nounOf, titleOf, wordOf } from '../world/kinds.ts';
import type { KindName, Of, Resource } from '../world/state.ts';
import { type Call, folderOf } from './command.ts';

/** Finds the first resource that matches. */
type Finder<K extends KindName> = (matches: (resource: Resource) => boolean) => Of<K> | undefined;

type Reference = { readonly id: string | undefined; readonly name: string | undefined };

function existing<K extends KindName>({ world }: Call, kind: K): Finder<K> {
  return (matches) => world.all(kind).find(matches);
}

/** The resource that a command names by `--id`, `--name` or its operand. */
export function targetOf<K extends KindName>(call: Call, kind: K, find = existing(call, kind)): Of<K> {
  const [operand, ...others] = call.operands;
  if (others.length > 0) throw new FakeFailure('several targets in one command are not emulated');
  const id = call.flags.text('id');
  const name = call.flags.text('name');
  if ([operand, id, name].filter((given) => given !== undefined).length > 1)
    throw new ClientFailure(`only one of ${nounOf(kind)} id and name can be specified`);
  const found =
    operand === undefined ? byIdOrName(call, kind, { id, name }, find) : byOperand(call, kind, operand, find);
  if (call.world.isForbidden(found.folderId)) throw denied();
  return found;
}

/** The resource that `<kind>-id` or `<kind>-name` names, among flags or properties. */
export function dependency<K extends KindName>(call: Call, kind: K, flags: Flags): Of<K> {
  const id = flags.text(`${wordOf(kind)}-id`);
  const name = flags.text(`${wordOf(kind)}-name`);
  return byIdOrName(call, kind, { id, name }, existing(call, kind));
}

function byIdOrName<K extends KindName>(call: Call, kind: K, { id, name }: Reference, find: Finder<K>): Of<K> {
  return id === undefined && name !== undefined ? byName(call, kind, name, find) : byId(call, kind, id, find);
}

function byOperand<K extends KindName>(call: Call, kind: K, operand: string, find: Finder<K>): Of<K> {
  if (isWellFormed(operand)) return byId(call, kind, operand, find);
  const by = call.world.knobs.dialect === '0.x' ? 'name' : 'id or name';
  return find((resource) => resource.id === operand) ?? byName(call, kind, operand, find, by);
}

/** Finds an id in any folder, as `yc` does. */
export function byId<K extends KindName>(call: Call, kind: K, id?: string, find = existing(call, kind)): Of<K> {
  if (id === undefined) throw new ClientFailure(`${nounOf(kind)} id or name must be specified`);
  if (!isWellFormed(id)) throw invalid(`invalid ${nounOf(kind)} id '${id}'`);
  const found = find((resource) => resource.id === id);
  if (found !== undefined) return found;
  throw notFound(`${titleOf(kind)} ${KINDS[kind].wrapsIds ? `${KINDS[kind].type}.Id(value=${id})` : id} not found`);
}

function byName<K extends KindName>(call: Call, kind: K, name: string, find: Finder<K>, by = 'name'): Of<K> {
  const folderId = folderOf(call);
  call.world.checkReadable(folderId);
  const found = find((resource) => resource.folderId === folderId && resource.name === name);
  if (found === undefined) throw new LookupFailure(`${nounOf(kind)} with ${by} "${name}" not found`);
  return found;
}
