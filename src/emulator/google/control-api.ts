import { isList, isObject, ownEntry, stringAt } from '../json.ts';
import { type ArmedFault, arm } from './faults.ts';
import { type EmulatorSeed, type Fault, KNOBS, type RecordedRequest } from './options.ts';
import { type Answer, type HttpRequest, jsonAnswer, notFoundPage } from './wire/http.ts';
import { applySeed, resetToSeed } from './world/seed.ts';
import { isState } from './world/state-check.ts';
import { World } from './world/world.ts';

export const CONTROL_PREFIX = '/_emulator/';

interface ControlTargets {
  readonly world: World;
  readonly faults: ArmedFault[];
  readonly requests: RecordedRequest[];
  /** The state that a reset returns to. */
  readonly seed: EmulatorSeed;
}

/** Drives the emulator from another process. It needs no authentication, because the server listens on loopback only. */
export function control({ method, path, bodyText }: HttpRequest, targets: ControlTargets): Answer {
  const action = ACTIONS[`${method} ${path.slice(CONTROL_PREFIX.length)}`];
  if (action === undefined) return notFoundPage(path);
  try {
    const body: unknown = bodyText === undefined ? undefined : JSON.parse(bodyText);
    if (body !== undefined && !isObject(body) && !isList(body))
      throw new Error('the body must be a JSON object or list');
    return jsonAnswer(200, action(targets, body) ?? {}, true);
  } catch (error) {
    return jsonAnswer(400, { error: error instanceof Error ? error.message : String(error) }, true);
  }
}

const ACTIONS: Readonly<Record<string, (targets: ControlTargets, body: unknown) => unknown>> = {
  'GET requests': ({ requests }) => ({ requests }),
  'DELETE requests': ({ requests }) => {
    requests.length = 0;
  },
  'GET state': ({ world }) => world.state,
  'POST faults': ({ faults }, body) => {
    const sent: readonly unknown[] = isList(body) ? body : [body];
    if (!sent.every(isFault))
      throw new Error(`a fault is {method?, path?, nth?, times?, action: {kind: ${FAULT_KINDS.join(' | ')}, ...}}`);
    faults.push(...sent.map(arm));
    return { added: sent.length };
  },
  'DELETE faults': ({ faults }) => {
    faults.length = 0;
  },
  'POST reset': ({ world, seed, faults }) => {
    resetToSeed(world, seed);
    faults.length = 0;
  },
  'POST seed': ({ world }, body) => {
    if (!isObject(body)) throw new Error('a seed is an object');
    checkSeed(body);
    applySeed(world, body);
  },
  'POST purge': ({ world }, body) => {
    const resource = isObject(body) ? stringAt(body, 'resource') : undefined;
    if (resource === undefined || !world.purge(resource))
      throw new Error('only a deleted project or folder can be purged');
  },
  'POST knobs': ({ world }, body) => {
    if (!isObject(body)) throw new Error('knobs are an object');
    for (const [name, value] of Object.entries(body)) checkKnob(name, value);
    world.turnKnobs(body);
    return world.knobs;
  },
};

const FAULT_KINDS = [
  'respond',
  'reset',
  'resetAfter',
  'hang',
  'hangAfter',
  'truncate',
  'delay',
  'lroError',
  'lroErrorAfter',
];

function isFault(value: unknown): value is Fault {
  if (!isObject(value) || !isObject(value['action'])) return false;
  const { method = '' } = value;
  const { kind, status } = value['action'];
  if (kind === 'respond' && status === undefined) return false;
  if (kind === 'lroErrorAfter' && !isObject(value['action']['error'])) return false;
  return typeof method === 'string' && FAULT_KINDS.includes(String(kind));
}

/** Tries the seed on an empty world, so that a malformed one never reaches the state file. */
function checkSeed(seed: EmulatorSeed): void {
  const trial = new World({ knobs: {}, operationPolls: 0, forcedPageSize: undefined });
  applySeed(trial, seed);
  if (!isState(trial.state)) throw new Error('the seed has a missing field, or one of the wrong type');
}

const KNOB_TYPE_NAMES = { boolean: 'true or false', number: 'a number', texts: 'a list of strings' } as const;

function checkKnob(name: string, value: unknown): void {
  const type = ownEntry(KNOBS, name);
  if (type === undefined) throw new Error(`there is no knob "${name}"; knobs: ${Object.keys(KNOBS).join(', ')}`);
  const fits =
    type === 'texts' ? isList(value) && value.every((item) => typeof item === 'string') : typeof value === type;
  if (!fits) throw new Error(`the knob "${name}" must be ${KNOB_TYPE_NAMES[type]}`);
}
