import { type ProviderFact, UNSCOPED } from '../../core/log/facts.ts';
import { foldFacts, type OwnershipModel } from '../../core/log/fold.ts';
import { refuseNewerRow } from '../rows/format.ts';
import {
  integerOf,
  isLosslessObject,
  type LosslessJson,
  type LosslessObject,
  parseLossless,
  sequenceOf,
  tryParse,
} from '../rows/lossless-json.ts';
import { acceptFact, type Entry, invalidField, OPTIONAL_FLAGS } from '../rows/parse-own-rows.ts';

/** The deepest level of an event that is searched for a fact. */
const MAX_DEPTH = 12;
const FACT_KEY = /^provider_?fact$/i;
const BARE_FACT_KEY = /^(?:urn|verb)$/i;
/** Other tools use `target` for other things, so only values of our form count. */
const TARGET = /^(?:cloud|emulator|https?:\/\/[^/?#\s]+)$/;
const FACT_AS_TEXT = /^\s*[[{].*"provider_fact"/s;
/** The only warning about a row that loses no fact. */
export const NO_STACK = `a fact has no stack, so it counts for ${UNSCOPED}`;
const SEVERAL_FACTS = 'the row lists several facts, and only the first is read. Export one event a line';
const INSIDE_TEXT = 'a provider_fact inside a string is ignored. Export that field as JSON';

/** Translates another tool's URN and `desired` to ours. `onDropped` gets each unknown field. */
export type ForeignMap = (fact: ProviderFact, onDropped: (key: string) => void) => ProviderFact;

/** Reads a row that another tool wrote. Throws an Error if the row is invalid. */
export function foreignEntry(row: LosslessJson, mapForeign: ForeignMap = (fact) => fact): Entry {
  if (!isLosslessObject(row)) throw new Error('it is not a JSON object');
  const { payload, target, recorded_at: time } = row;
  // A decoded event has `event_type`. A raw tier row has its event in `payload`.
  const isRaw = 'payload' in row && 'global_sequence' in row && 'transaction_id' in row && !('event_type' in row);
  if (isRaw && typeof payload !== 'string' && !isLosslessObject(payload))
    throw new Error('its payload is not a string');
  const { fact, warning } = factIn(row);
  const dropped: string[] = [];
  const ours = fact === null ? null : mapForeign(fact, (key) => dropped.push(key));
  return {
    sequence: sequenceOf(row),
    key: tierKey(row),
    target: typeof target === 'string' && TARGET.test(target) ? target : null,
    isSealed: false,
    recordedAt: typeof time === 'string' ? time : null,
    item: ours === null ? { kind: 'nothing' } : { kind: 'fact', fact: ours, ...(dropped.length > 0 && { dropped }) },
    warning,
  };
}

/** Distinguishes rows that share a sequence number. Null if an id is missing. */
export function tierKey(value: LosslessObject): string | null {
  const ids = [value['execution_id'], value['transaction_id']];
  return ids.includes(undefined) ? null : ids.map(String).join(':');
}

/** The fact of a row of ours that another tool has exported. Throws an Error where a repair would have to guess. */
export function exportedFact(row: LosslessObject): ProviderFact {
  const { fact, warning } = factIn(row);
  if (fact !== null && warning === undefined) return fact;
  throw new Error('its provider_fact lacks a field or has one of another type');
}

/** Collected during a search: values that only resemble a fact, and signs of facts that are not read. */
interface Leftovers {
  readonly candidates: LosslessJson[];
  hasSeveral?: boolean;
  hasText?: boolean;
}

/** The fact of a row, if any, and a warning about it. */
export interface FoundFact {
  readonly fact: ProviderFact | null;
  readonly warning?: string;
}

/**
 * The strict facts of tier rows, event bodies, wrapped or bare facts, as NoETL's function of this name finds them.
 * A payload that is a string keeps its 64-bit ids exact. Throws SyntaxError for a payload that is not JSON.
 */
export function extractFactsFromTierRecords(records: readonly unknown[]): readonly ProviderFact[] {
  return records.flatMap((record) => strictFactIn(record as LosslessJson, { candidates: [] }) ?? []);
}

/** The same for callers that hold decoded event bodies. */
export function extractFactsFromEventlog(bodies: readonly unknown[]): readonly ProviderFact[] {
  return extractFactsFromTierRecords(bodies);
}

/** Ownership from tier rows, under NoETL's name for this function. */
export function foldTierRecords(records: readonly unknown[]): OwnershipModel {
  return foldFacts(extractFactsFromTierRecords(records));
}

/** A strict fact wins. Without one, a fact that an export has normalised is repaired, or named in a warning. */
export function factIn(record: LosslessJson): FoundFact {
  const left: Leftovers = { candidates: [] };
  const fact = strictFactIn(record, left);
  if (fact !== null) return { fact: withLowerCaseKind(fact), ...(left.hasSeveral && { warning: SEVERAL_FACTS }) };
  const repaired = left.candidates.map(repairFact);
  const [first, ...more] = repaired.filter((found) => found.fact !== null);
  if (first === undefined) return repaired[0] ?? { fact: null, ...(left.hasText && { warning: INSIDE_TEXT }) };
  return more.some((other) => other.fact?.urn !== first.fact?.urn) ? { ...first, warning: SEVERAL_FACTS } : first;
}

function strictFactIn(record: LosslessJson, left: Leftovers): ProviderFact | null {
  if (!isLosslessObject(record)) return null;
  const payload = record['payload'] ?? record['Payload'] ?? record['PAYLOAD'];
  const body = typeof payload === 'string' ? parseLossless(payload) : record;
  const fact = acceptFact(body) ?? search(body, 0, left);
  if (fact === null && isLosslessObject(body) && Object.keys(body).filter((key) => BARE_FACT_KEY.test(key)).length > 1)
    left.candidates.push(body);
  return fact;
}

function search(value: LosslessJson | undefined, depth: number, left: Leftovers): ProviderFact | null {
  if (typeof value === 'string' && FACT_AS_TEXT.test(value)) left.hasText = true;
  if (depth > MAX_DEPTH || typeof value !== 'object' || value === null) return null;
  // Another tool's event may wrap a row of ours.
  refuseNewerRow(value);
  const members = value as LosslessObject;
  const here = acceptFact(members['provider_fact']);
  if (here !== null) return here;
  for (const key of Object.keys(members)) {
    const item = members[key];
    if (item && FACT_KEY.test(key)) left.candidates.push(item);
    const found = search(item, depth + 1, left);
    if (found === null) continue;
    const later: readonly LosslessJson[] = Array.isArray(value) ? value.slice(Number(key) + 1) : [];
    if (later.some((other) => search(other, depth + 1, left) !== null)) left.hasSeveral = true;
    return found;
  }
  return null;
}

/** Undoes what exports do to a fact: other letter case, numbers and nested JSON as text, empty fields left out. */
function repairFact(candidate: LosslessJson): FoundFact {
  const written = fromText(candidate);
  if (!isLosslessObject(written)) return { fact: null, warning: 'a provider_fact is ignored: it is not an object' };
  const fields = Object.fromEntries(Object.entries(written).map(([key, value]) => [snakeCase(key), value]));
  for (const key of ['verb', 'outcome', 'origin']) {
    const word = fields[key];
    if (typeof word === 'string') fields[key] = word.trim().toLowerCase();
  }
  for (const key of ['desired', ...OPTIONAL_FLAGS]) fields[key] = fromText(fields[key] ?? null);
  fields['execution_id'] = integerOf(fields['execution_id']);
  const hasStack = fields['stack'] != null;
  fields['stack'] ??= UNSCOPED;
  const fact = acceptFact(fields);
  if (fact === null) return { fact, warning: `a fact is ignored: its ${invalidField(fields)} is missing or invalid` };
  const found = { fact: withLowerCaseKind(fact) };
  return hasStack ? found : { ...found, warning: NO_STACK };
}

function lower(word: string): string {
  return (/^\s*[A-Z]/.test(word) ? word.toLowerCase() : word).trim();
}

function snakeCase(key: string): string {
  return key.replace(/([a-z])([A-Z])/g, '$1_$2').toLowerCase();
}

function fromText(value: LosslessJson): LosslessJson {
  const parsed = typeof value === 'string' ? tryParse(value) : undefined;
  return parsed === undefined ? value : parsed;
}

/** `Google` and `PROJECT` become lower case. A kind such as `serviceAccount` and the resource's own name keep theirs. */
function withLowerCaseKind(fact: ProviderFact): ProviderFact {
  const { urn, provider, service, resource_type } = fact;
  const isPlainUrn = !/^(?:[^:]*:){0,2}[A-Z]/.test(urn);
  if (isPlainUrn && [provider, service, resource_type].every((word) => lower(word) === word)) return fact;
  return {
    ...fact,
    urn: urn.replace(/^(?:[^:]*:){3}/, (kind) => kind.split(':').map(lower).join(':')),
    provider: lower(provider),
    service: lower(service),
    resource_type: lower(resource_type),
  };
}
