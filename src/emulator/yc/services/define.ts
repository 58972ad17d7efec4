import { isObject, type Json, type JsonObject, nonEmpty, objectAt, ownEntry } from '../../json.ts';
import {
  ClientFailure,
  denied,
  invalidField,
  LookupFailure,
  notFound,
  precondition,
  RpcFailure,
} from '../cli/failures.ts';
import type { FlagTypes } from '../cli/flags.ts';
import { message } from '../cli/output.ts';
import { type Call, type Command, folderOf, type Outcome, TARGET } from '../resources/command.ts';
import { newId } from '../world/ids.ts';
import { checkDescription, checkLabels } from '../world/kinds.ts';
import { checkUnused, storedOf } from '../world/services.ts';
import type { Row, Stored } from '../world/state.ts';
import type { World } from '../world/world.ts';
import { grantCommands } from './grants.ts';
import { answer, isBusy, operationsCommand, passTime } from './operations.ts';

const MAX_PAGE = 1000;

/** A flag of `create` and `update`, and the member of the resource that it sets. */
export interface Setting {
  readonly type: FlagTypes[string];
  /** Dotted. */
  readonly path: string;
  /** Left out: the flag's text, list or boolean. */
  readonly value?: (text: string, call: Call) => Json | undefined;
  readonly only?: 'create' | 'update';
}

export interface Service {
  /** The words before a verb. */
  readonly words: string;
  readonly noun: string;
  readonly idPrefix: string;
  readonly createVerb?: string;
  /** Its usual status, and those while an operation creates or updates it. */
  readonly statuses?: readonly [ready: string, creating?: string, updating?: string];
  readonly settings?: Readonly<Record<string, Setting>>;
  /** The members of a new resource that no flag sets, by dotted path. */
  readonly defaults?: JsonObject;
  readonly required?: readonly string[];
  /** In characters, if it is not 256. */
  readonly longestDescription?: number;
  readonly hasAddLabels?: true;
  readonly hasGrants?: true;
  readonly lacksOperations?: true;
  readonly allowsSameNames?: true;
  /** Its names are unique in a cloud, and not only in a folder. */
  readonly hasCloudWideNames?: true;
  /** Flags that most kinds have and this one lacks, by verb. */
  readonly lacks?: Readonly<Record<string, readonly string[]>>;
  /** Checks and completes a new resource. */
  readonly created?: (call: Call, stored: Stored) => void;
  /** Checks and completes a resource after the flags of a create or an update. */
  readonly afterSettings?: (call: Call, stored: Stored, before: Row) => void;
  /** Refuses a create or an update. `before` is empty for a create. */
  readonly check?: (row: Row, before: Row, call: Call) => void;
  /** The members of a response that follow from its parts. */
  readonly view?: (stored: Stored) => JsonObject;
  readonly beforeDelete?: (world: World, stored: Stored) => void;
}

export function serviceCommands(service: Service): readonly Command[] {
  const { words, createVerb = 'create', required = [], hasAddLabels, hasGrants } = service;
  const own = (verb: Setting['only']): FlagTypes =>
    Object.fromEntries(settingsOf(service, verb).map(([flag, { type }]) => [flag, type]));
  const common: FlagTypes = { description: 'string', labels: 'map' };
  const commands: Command[] = [
    { words: `${words} list`, flags: { limit: 'int' }, columns: ['id', 'name'], run: (call) => list(service, call) },
    { words: `${words} get`, flags: TARGET, run: (call) => get(service, call) },
    {
      words: `${words} ${createVerb}`,
      flags: { name: 'string', ...common, ...own('create'), async: 'bool' },
      required,
      isChange: true,
      run: (call) => answer(call, `${words} ${createVerb}`, () => create(service, call)),
    },
    edit(service, 'update', { 'new-name': 'string', ...common, ...own('update') }, (call, stored) =>
      set(service, call, stored, 'update'),
    ),
    edit(service, 'delete', {}, ({ world }, stored) => remove(service, world, stored)),
    ...(service.lacksOperations ? [] : [operationsCommand(words, (call) => targetIn(service, call).id)]),
    ...(hasAddLabels ? labelCommands(service) : []),
    ...(hasGrants ? grantCommands(words, (call) => targetIn(service, call).id) : []),
  ];
  return commands.map((command) => {
    const lacked = service.lacks?.[command.words.slice(words.length + 1)] ?? [];
    return {
      ...command,
      flags: Object.fromEntries(Object.entries(command.flags).filter(([flag]) => !lacked.includes(flag))),
    };
  });
}

/** A command that changes the resource that it names. It returns `apply`'s result, else with the resource. */
export function edit(
  service: Service,
  verb: string,
  flags: FlagTypes,
  apply: (call: Call, stored: Stored) => unknown,
): Command {
  const words = `${service.words} ${verb}`;
  const change = (call: Call) => {
    const stored = idle(call.world, targetIn(service, call));
    const own = apply(call, stored);
    return {
      stored,
      response: verb.endsWith('delete') ? undefined : isObject(own) ? own : viewOf(service, call.world, stored),
    };
  };
  return {
    words,
    flags: { ...TARGET, ...flags, async: 'bool' },
    isChange: true,
    run: (call) => answer(call, words, () => change(call)),
  };
}

/** The server takes one operation at a time for a resource and its parts. */
export function idle(world: World, stored: Stored): Stored {
  if (isBusy(world, stored)) throw precondition(`Conflicting operation "${stored.operation}" detected`);
  return stored;
}

function settingsOf({ settings = {} }: Service, verb: Setting['only']): readonly (readonly [string, Setting])[] {
  return Object.entries(settings).filter(([, { only = verb }]) => only === verb);
}

export function targetIn(service: Service, call: Call, flag = ''): Stored {
  const { world, flags, operands } = call;
  const id = flags.text(`${flag}id`);
  if (id !== undefined) return stored(service, world, id);
  const name = flags.text(`${flag}name`) ?? (flag === '' ? operands[0] : undefined);
  if (name === undefined) throw new ClientFailure(`${service.noun} id or name must be specified`);
  const found = inFolder(service, call).find((one) => one.row['name'] === name || one.id === name);
  if (found === undefined) throw new LookupFailure(`${service.noun} with name "${name}" not found`);
  return found;
}

/** Finds an id in any folder, as `yc` does. */
export function stored({ words, noun }: Service, world: World, id: string): Stored {
  const found = ownEntry(world.state.services[words] ?? {}, id);
  if (found !== undefined && !world.isForbidden(found.folderId)) return found;
  const { missing = 'named' } = world.knobs.services ?? {};
  if (found !== undefined || missing === 'denied') throw denied();
  throw notFound(missing === 'named' ? `${noun} ${id} not found` : 'The requested entity was not found');
}

function inFolder({ words }: Service, call: Call): readonly Stored[] {
  const folderId = folderOf(call);
  call.world.checkReadable(folderId);
  return storedOf(call.world.state, words).filter((one) => one.folderId === folderId);
}

function inScopeOfNames(service: Service, call: Call): readonly Stored[] {
  const { state } = call.world;
  const cloudOf = (folderId: string) => state.folders[folderId]?.cloudId;
  if (!service.hasCloudWideNames) return inFolder(service, call);
  return storedOf(state, service.words).filter(({ folderId }) => cloudOf(folderId) === cloudOf(folderOf(call)));
}

export function limited<T>({ flags }: Call, rows: readonly T[]): readonly T[] {
  const limit = flags.number('limit') || MAX_PAGE;
  if (limit > MAX_PAGE) throw invalidField('page_size', `Value must be less than or equal to ${MAX_PAGE}`);
  return rows.slice(0, limit);
}

/** The response of a command that lists a resource's parts. */
export function partList(
  call: Call,
  key: string,
  rows: readonly JsonObject[],
  usual: 'array' | 'object' = 'array',
): Outcome {
  const shown = limited(call, rows);
  const isArray = (call.world.knobs.services?.partLists ?? usual) === 'array';
  return {
    output: isArray ? shown : message({ [key]: shown, next_page_token: shown.length < rows.length ? 'more' : '' }),
  };
}

function list(service: Service, call: Call): Outcome {
  return { output: limited(call, inFolder(service, call)).map((one) => read(service, call.world, one)) };
}

function get(service: Service, call: Call): Outcome {
  return { output: read(service, call.world, targetIn(service, call)) };
}

function read(service: Service, world: World, one: Stored): JsonObject {
  const view = viewOf(service, world, one);
  passTime(world, one);
  if (one.creatingReads) one.creatingReads -= 1;
  return view;
}

function viewOf({ statuses, view }: Service, world: World, one: Stored): JsonObject {
  const [ready, creating = ready, updating = ready] = statuses ?? [];
  const isNew = /(create|request|restore)$/.test(world.state.operations[one.operation ?? '']?.description ?? '');
  const ofOperation = isBusy(world, one) ? (isNew ? creating : updating) : ready;
  const status = one.creatingReads ? creating : ofOperation;
  return message({ status, ...one.row, ...view?.(one), labels: nonEmpty(objectAt(one.row, 'labels') ?? {}) });
}

function create(service: Service, call: Call) {
  const { world, flags } = call;
  const folderId = world.writableFolder(folderOf(call)).id;
  const id = newId(service.idPrefix);
  const row = { id, folder_id: folderId, created_at: world.now(), name: flags.text('name') ?? '' };
  const made: Stored = { id, folderId, row, parts: {} };
  for (const [path, value] of Object.entries(service.defaults ?? {})) put(row, path.split('.'), value);
  set(service, call, made, 'create');
  service.created?.(call, made);
  world.state.services[service.words] = { ...world.state.services[service.words], [id]: made };
  return { stored: made, response: viewOf(service, world, made) };
}

function set(service: Service, call: Call, one: Stored, verb: 'create' | 'update'): void {
  const { id, row } = one;
  const { flags, world } = call;
  const before = verb === 'create' ? {} : { ...row };
  row['name'] = flags.text('new-name') ?? row['name'];
  row['description'] = flags.text('description') ?? row['description'];
  checkDescription(String(row['description'] ?? ''), service.longestDescription);
  const labels = flags.map('labels');
  if (labels !== undefined)
    relabel(row, { ...(world.knobs.services?.mergesLabels ? objectAt(row, 'labels') : {}), ...labels });
  if (
    !service.allowsSameNames &&
    inScopeOfNames(service, call).some((other) => other.id !== id && other.row['name'] === row['name'])
  )
    throw new RpcFailure('AlreadyExists', `${service.noun} with name ${row['name']} already exists`);
  applySettings(call, row, settingsOf(service, verb));
  service.afterSettings?.(call, one, before);
  service.check?.(row, before, call);
}

export function applySettings(call: Call, row: Row, settings: readonly (readonly [string, Setting])[]): void {
  const { flags, world } = call;
  for (const [flag, { type, path, value }] of settings.filter(([name]) => flags.has(name))) {
    if (flag === 'deletion-protection' && !flags.bool(flag) && world.knobs.services?.ignoresFalse) continue;
    const text = flags.text(flag) ?? '';
    put(row, path.split('.'), value === undefined ? plainValue(call, flag, type) : value(text, call));
  }
}

function plainValue({ flags }: Call, flag: string, type: Setting['type']): Json | undefined {
  const isParsed = type === 'bool' || type === 'list' || type === 'map' || type === 'stringToString';
  return isParsed ? flags[type](flag) : flags.text(flag);
}

function put(row: Row, [key = '', ...rest]: readonly string[], value: Json | undefined): void {
  if (rest.length === 0) row[key] = value;
  else {
    const before = row[key];
    const inner: Row = isObject(before) ? { ...before } : {};
    put(inner, rest, value);
    row[key] = message(inner);
  }
}

function relabel(row: Row, labels: JsonObject): void {
  checkLabels('disk', Object.fromEntries(Object.entries(labels).map(([key, value]) => [key, String(value)])));
  row['labels'] = labels;
}

function labelCommands(service: Service): readonly Command[] {
  return [
    edit(service, 'add-labels', { labels: 'map' }, ({ flags }, { row }) =>
      relabel(row, { ...objectAt(row, 'labels'), ...flags.map('labels') }),
    ),
    edit(service, 'remove-labels', { labels: 'list' }, ({ flags }, { row }) => {
      const kept = Object.entries(objectAt(row, 'labels') ?? {}).filter(([key]) => !flags.list('labels').includes(key));
      relabel(row, Object.fromEntries(kept));
    }),
  ];
}

export function remove(service: Service, world: World, one: Stored): void {
  const { state } = world;
  if (one.row['deletion_protection'] === true)
    throw precondition(`${service.noun} ${one.id} has deletion protection enabled`);
  checkUnused(state, one.id);
  service.beforeDelete?.(world, one);
  delete state.services[service.words]?.[one.id];
  delete state.grants[one.id];
}
