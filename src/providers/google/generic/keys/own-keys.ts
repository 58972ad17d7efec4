// Google names most keys itself, and a key has no label. So the log says which keys are a step's own.

import { advice, infra } from '../../../../core/command-hints.ts';
import { type Diagnostic, diagnostic, shortList } from '../../../../core/diagnostics.ts';
import type { KeyMemory } from '../../../../core/log/facts.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import { type Json, textAt } from '../../../../core/values/value.ts';
import type { Target } from '../../../read-records.ts';
import type { Live } from '../model/requests.ts';
import type { Resource } from '../model/resource.ts';
import { isSameKey, namesOf, unlikeNew } from './read.ts';

/** A key that Google created more than this long before or after the intent may be somebody else's. */
const CREATE_WINDOW_MS = 60_000;

/** The step's newest key, with the log's knowledge of it. */
export interface OwnKeys {
  /** Null if the step has no key. */
  readonly id: string | null;
  readonly memory?: KeyMemory | undefined;
  /** The step's values when it made the key, or was last applied. */
  readonly applied?: Json | undefined;
}

/** `alike` are the live keys that have the declared fields. */
export function ownKeys(resource: Resource, target: Target, alike: readonly Live[]): OwnKeys | Diagnostic {
  return ofUnansweredCreate(resource, target, alike) ?? inLog(target) ?? byFields(resource, target, alike);
}

/**
 * Finds the key of a create that got no response. The intent lists the keys that existed before; null if none has
 * appeared since.
 */
function ofUnansweredCreate(resource: Resource, { interrupted, urnsOf }: Target, alike: readonly Live[]) {
  const intended = interrupted?.fact;
  const memory = intended?.memory?.keys;
  if (intended === undefined || memory?.before === undefined) return null;
  const { names, at } = memory.before;
  const isOfOtherStep = (name: string) => urnsOf?.(name).some((urn) => urn !== intended.urn) === true;
  const appeared = alike
    .filter(({ name }) => !names.some((earlier) => isSameKey(earlier, name)) && !isOfOtherStep(name))
    .filter(({ body }) => unlikeNew(resource, body).length === 0);
  const [made] = appeared;
  if (made === undefined) return null;
  const createdAt = Date.parse(textAt(made.body, resource.rules.secrets.issued?.createdAt ?? ''));
  const isProven = appeared.length === 1 && Math.abs(createdAt - at) <= CREATE_WINDOW_MS;
  return isProven ? { id: made.name, memory, applied: intended.desired } : unproven(intended.urn, appeared);
}

function inLog({ resourceId, interrupted, history, recorded }: Target): OwnKeys | null {
  if (resourceId === null) return null;
  // The first record that the secret is stored is the intent of the write that deletes the older keys.
  const intended = interrupted?.fact?.memory?.keys;
  return { id: resourceId, memory: intended?.is_stored === true ? intended : history?.memory?.keys, applied: recorded };
}

/** Only a step that stores no secret, and has never made a key, takes a key that exists. */
function byFields(resource: Resource, target: Target, alike: readonly Live[]): OwnKeys | Diagnostic {
  const { declaration, interrupted, deletedId, urnsOf } = target;
  const makesOwn = declaration.storedBy !== undefined || interrupted?.fact?.memory?.keys !== undefined;
  if (makesOwn || deletedId !== undefined || resource.key.length === 0) return { id: null };
  const ownId = declaration.logicalId ?? lastId(declaration.urn ?? resource.urn ?? '');
  const free = alike.filter(({ name }) => (urnsOf?.(name) ?? []).every((urn) => lastId(urn) === ownId));
  return free.length > 1 ? ambiguous(resource, free) : { id: free[0]?.name ?? null };
}

function unproven(urn: string, keys: readonly Live[]): Diagnostic {
  const detail = `An earlier create got no response, and these keys are new since then: ${shortList(namesOf(keys))}. Nothing shows whether it made one of them.`;
  const hint = advice`Nobody has the secret of such a key. Look at ${shortList(namesOf(keys))}, and delete the key that nobody uses, if there is one. Then: ${infra('recover', '--abandon', urn)}`;
  return diagnostic('OUTCOME_UNKNOWN', detail, { hint });
}

function ambiguous({ key }: Resource, keys: readonly Live[]): Diagnostic {
  const detail = `${keys.length} keys have the declared ${key.join(', ')}: ${namesOf(keys).join(', ')}.`;
  return diagnostic('AMBIGUOUS', detail, {
    hint: 'Give the step the "name" of one of them, or add a step that stores a new key.',
  });
}
