import {
  type Authority,
  type FactOutcome,
  type FactVerb,
  IN_CLEAR,
  type Origin,
  type ProviderFact,
} from '../../core/log/facts.ts';
import { mayNameKey } from '../../core/log/former-encryption-keys.ts';
import type { StackRow } from '../../core/log/stack-rows.ts';
import { hideSecretArguments, placesInClear } from '../../core/secrets/logged-secrets.ts';
import { hideSecretPlaces } from '../../core/secrets/secret-keys.ts';
import { placeText } from '../../core/value-paths.ts';
import { holdsHidden } from '../../core/values/redaction-marks.ts';
import { isJsonObject, type Json, listOf, mapMembers, objectOf } from '../../core/values/value.ts';
import { type IntentBody, OPERATIONS, type RowItem, STATUSES } from '../event-log.ts';
import { needsEarlierEntry } from '../migrations/migrate.ts';
import { endsWithSeal, SEAL_BYTES } from './hash-chain.ts';
import type { Line } from './lines.ts';
import {
  integerOf,
  isLosslessObject,
  type LosslessJson,
  type LosslessObject,
  sequenceOf,
  toJson,
  withoutRowSecrets,
} from './lossless-json.ts';
import type { RowId } from './row-order.ts';

/** One row, as a fold takes it. */
export interface Entry extends RowId {
  /** Null: the row counts for every target. */
  readonly target: string | null;
  /** Whether it carries a seal, as rows of ours do. */
  readonly isSealed: boolean;
  /** The row's time as written (RFC 3339), or null. */
  readonly recordedAt: string | null;
  /** The version of infra that wrote the row. Other tools' rows have none. */
  readonly version?: string;
  readonly item: RowItem;
  /** Why the row's fact is ignored, or what was assumed about it. */
  readonly warning?: string | undefined;
}

const ROW_TEXTS = ['type', 'recorded_at', 'target', 'infra', 'prev', 'hash'] as const;
type OwnRow = LosslessObject & Readonly<Record<(typeof ROW_TEXTS)[number], string>>;

/** Restores the fact of a row that an export has normalised. */
type Repair = (row: LosslessObject) => ProviderFact;

export function isOwnRow(value: LosslessJson): value is OwnRow {
  return isLosslessObject(value) && ROW_TEXTS.every((key) => typeof value[key] === 'string');
}

/** Throws an Error if the row is invalid. */
export function ownEntry(row: OwnRow, repair: Repair): Entry {
  const { hash: key, target, recorded_at: recordedAt, infra: version } = row;
  return { sequence: sequenceOf(row), key, target, isSealed: true, recordedAt, version, item: itemOf(row, repair) };
}

function itemOf(row: OwnRow, repair: Repair): RowItem {
  const { type } = row;
  const fact = () => acceptFact(row['provider_fact']) ?? repair(row);
  const textOrNull = (key: string) => (row[key] == null ? null : requiredText(row, key));
  if (type === 'provider.fact') return { kind: 'fact', fact: fact() };
  if (type === 'provider.intent') {
    const operation = requiredWord(row, 'operation', OPERATIONS);
    const intent: IntentBody = {
      type,
      address: requiredText(row, 'address'),
      urn: requiredText(row, 'urn'),
      stack: requiredText(row, 'stack'),
      operation,
      operation_id: requiredText(row, 'operation_id'),
      digest: textOrNull('digest'),
      ...(row['restarts'] === true && { restarts: true }),
      ...(isListOfTexts(row['also_deletes']) && { also_deletes: row['also_deletes'] as string[] }),
      ...(isListOfTexts(row['repairs']) && { repairs: row['repairs'] as string[] }),
      provider_fact: fact(),
    };
    return { kind: 'intent', intent };
  }
  if (type === 'stack.outputs' || type === 'stack.needs') return { kind: 'stack', row: stackRow(type, row) };
  if (type === 'stack.leftovers') return { kind: 'stack', row: leftoversRow(row) };
  if (type !== 'provider.outcome') return { kind: 'nothing' };
  const status = requiredWord(row, 'status', STATUSES);
  const intent_sequence = integerOf(row['intent_sequence']);
  if (typeof intent_sequence !== 'number') throw new Error('its intent_sequence is not a number');
  const outcome = {
    type,
    intent_sequence,
    status,
    code: textOrNull('code'),
    operation_name: textOrNull('operation_name'),
  } as const;
  const answer = row['answer'];
  return { kind: 'outcome', outcome: typeof answer === 'string' ? { ...outcome, answer } : outcome };
}

function leftoversRow(row: LosslessObject): StackRow {
  const urns = toJson(row['urns'] ?? null);
  if (!Array.isArray(urns)) throw new Error('its urns are not a list');
  const [stack, playbook] = [requiredText(row, 'stack'), requiredText(row, 'playbook')];
  return { type: 'stack.leftovers', stack, playbook, urns: urns.map(String) };
}

function stackRow(type: 'stack.outputs' | 'stack.needs', row: LosslessObject): StackRow {
  const outputs = toJson(row['outputs'] ?? null);
  if (!isJsonObject(outputs)) throw new Error('its outputs are not a map');
  const texts = (list: Json) => listOf(list).map(String);
  const resources = mapMembers(objectOf(toJson(row['resources'] ?? null)), texts);
  const common = { stack: requiredText(row, 'stack'), outputs, resources };
  if (type === 'stack.needs') return { type, ...common, needed: requiredText(row, 'needed') };
  const digest = row['digest'] == null ? null : requiredText(row, 'digest');
  const secrets = texts(toJson(row['secrets'] ?? null));
  const parts = listOf(toJson(row['parts'] ?? null))
    .map(objectOf)
    .map((part) => ({ path: texts(part['path'] ?? null), resources: texts(part['resources'] ?? null) }));
  const from_reads = texts(toJson(row['from_reads'] ?? null));
  return {
    type,
    ...common,
    ...(parts.length > 0 && { parts }),
    ...(from_reads.length > 0 && { from_reads }),
    secrets,
    digest,
    ...(row['destroyed'] === true && { destroyed: true }),
  };
}

function requiredText(row: LosslessObject, key: string): string {
  const found = row[key];
  if (typeof found !== 'string') throw new Error(`its ${key} is not a string`);
  return found;
}

function requiredWord<Word extends string>(row: LosslessObject, key: string, words: readonly Word[]): Word {
  const found = requiredText(row, key) as Word;
  if (!words.includes(found)) throw new Error(`its ${key} ${found} is not known`);
  return found;
}

const FACT_TEXTS = ['urn', 'provider', 'service', 'resource_type', 'stack', 'verb', 'outcome'];
const OPTIONAL_TEXTS = [
  'resource_id',
  'step',
  'playbook',
  'playbook_stack',
  'digest',
  'credential',
  'offered_to',
  'renamed_to',
  'renamed_from',
  'creation_mark',
];
export const OPTIONAL_FLAGS = [
  'protect',
  'own_release',
  'default_protection',
  'forgotten',
  'shared',
  'ephemeral',
  'remade',
];
const VERBS = new Set<unknown>(['ensure', 'delete', 'adopt'] satisfies FactVerb[]);
const OUTCOMES = new Set<unknown>([
  'planned',
  'changed',
  'noop',
  'deleted',
  'absent',
  'adopted',
] satisfies FactOutcome[]);
const ORIGINS = new Set<unknown>(['created', 'adopted', 'found'] satisfies Origin[]);
const AUTHORITIES = new Set<unknown>(['roles', 'policy'] satisfies Authority[]);

/** The first required field of a fact that is missing or invalid; null if all are right. */
export function invalidField(fields: LosslessObject): string | null {
  const { verb, outcome, execution_id: id } = fields;
  for (const key of FACT_TEXTS) if (typeof fields[key] !== 'string') return key;
  if (!VERBS.has(verb)) return 'verb';
  if (!OUTCOMES.has(outcome)) return 'outcome';
  const isInt64 = typeof id === 'bigint' ? BigInt.asIntN(64, id) === id : Number.isSafeInteger(id);
  return isInt64 ? null : 'execution_id';
}

/** Null unless every required field has its exact type. Optional fields of a wrong type are left out. */
export function acceptFact(value: LosslessJson | undefined): ProviderFact | null {
  if (!isLosslessObject(value) || invalidField(value) !== null) return null;
  const { urn, provider, service, resource_type, verb, stack, outcome, execution_id: id, desired: raw = null } = value;
  // A stored row may have secrets in clear, whoever wrote it. A generic kind has public fields such as `secretKeyRef`.
  const isGoogle = provider === 'google';
  const isGeneric = isGoogle && String(resource_type).includes('.');
  const byKeys = isGeneric ? hideSecretPlaces(toJson(raw)) : toJson(withoutRowSecrets(raw));
  const desired = isGoogle ? byKeys : hideSecretArguments(byKeys);
  const execution_id = typeof id === 'bigint' ? String(id) : id;
  const fact = { urn, provider, service, resource_type, verb, stack, desired, execution_id, outcome };
  const fields: Record<string | symbol, unknown> = fact;
  const inClear = holdsHidden(desired) ? placesInClear(toJson(raw), desired) : [];
  if (inClear.length > 0) fields[IN_CLEAR] = inClear.map((keys) => placeText(desired, keys));
  const { guard } = value;
  for (const key of OPTIONAL_TEXTS) if (typeof value[key] === 'string') fields[key] = value[key];
  for (const key of OPTIONAL_FLAGS) if (typeof value[key] === 'boolean') fields[key] = value[key];
  if (ORIGINS.has(value['origin'])) fields['origin'] = value['origin'];
  if (AUTHORITIES.has(value['authoritative'])) fields['authoritative'] = value['authoritative'];
  if (isListOfTexts(value['depends_on'])) fields['depends_on'] = value['depends_on'];
  if (isListOfTexts(value['results_of'])) fields['results_of'] = value['results_of'];
  if (isLosslessObject(guard) && isListOfTexts(Object.values(guard))) fields['guard'] = toJson(guard);
  if (isFieldMemory(value['memory'])) fields['memory'] = toJson(value['memory']);
  return fact as ProviderFact;
}

function isListOfTexts(value: LosslessJson | undefined): boolean {
  return Array.isArray(value) && value.every((item) => typeof item === 'string');
}

function isKeyMemory(value: LosslessJson): boolean {
  if (!isLosslessObject(value) || !isListOfTexts(value['older'])) return false;
  const { before } = value;
  return before === undefined || (isLosslessObject(before) && isListOfTexts(before['names']));
}

function isUnsentEdit(value: LosslessJson): boolean {
  return (
    isLosslessObject(value) && typeof value['path'] === 'string' && isListOfTexts(value['keys']) && 'former' in value
  );
}

function isSpelling(value: LosslessJson): boolean {
  return isLosslessObject(value) && ['path', 'sent', 'answered'].every((key) => typeof value[key] === 'string');
}

function isFieldMemory(value: LosslessJson | undefined): value is LosslessObject {
  const hasPath = (entry: LosslessJson) => isLosslessObject(entry) && typeof entry['path'] === 'string';
  const isListOfFields = (list: LosslessJson = []) => Array.isArray(list) && list.every(hasPath);
  if (!isLosslessObject(value) || !isLosslessObject(value['baseline'] ?? {})) return false;
  if (!['version', 'used_versions'].every((key) => isLosslessObject(value[key] ?? {}))) return false;
  const copies = value['copies'] ?? [];
  if (!Array.isArray(copies) || !copies.every(isLosslessObject)) return false;
  if (value['keys'] !== undefined && !isKeyMemory(value['keys'])) return false;
  const { deployed } = value;
  if (deployed !== undefined && !(isLosslessObject(deployed) && isListOfTexts(deployed['marks']))) return false;
  if (
    ['revisions', 'chosen', 'hidden', 'left_elements'].some(
      (key) => value[key] !== undefined && !isListOfTexts(value[key]),
    )
  )
    return false;
  const { spellings = [] } = value;
  if (!Array.isArray(spellings) || !spellings.every(isSpelling)) return false;
  const unsent = value['unsent'] ?? [];
  if (!Array.isArray(unsent) || !unsent.every(isUnsentEdit)) return false;
  const { unconfirmed = [] } = value;
  if (!Array.isArray(unconfirmed) || !unconfirmed.every((one) => isLosslessObject(one) && isListOfTexts(one['keys'])))
    return false;
  return ['dropped', 'open_changes', 'empty_values', 'nulls', 'pending_results'].every((key) =>
    isListOfFields(value[key]),
  );
}

/** A plain ownership fact of ours, recognised without parsing: it has an origin, and no protection or rename. */
export interface ScannedFact extends RowId {
  readonly target: string;
  readonly recordedAt: string;
  readonly urn: string;
  readonly stack: string;
  readonly digest: string | undefined;
  readonly playbook: string | undefined;
  /** One bit for each inheritable field that it has: resource_id, credential. */
  readonly fields: number;
}

const CLOSING_BRACE = 0x7d;

// Only plain ASCII without escapes. Other rows go through the JSON parser.
const TEXT = '"[ !#-\\[\\]-~]*"';
const CAPTURED = '"([ !#-\\[\\]-~]*)"';
/** Our ids have 16 digits and are below 2^53. The digits are spelled out, because V8 is slow at `\d{15}`. */
const EXECUTION_ID = `(?:[1-8]${'\\d'.repeat(15)}|\\d{1,15})`;
const OWN_FACT = new RegExp(
  `^\\{"global_sequence":(\\d{1,15}),"type":"provider\\.fact","recorded_at":${CAPTURED},"execution_id":${EXECUTION_ID},` +
    `"actor":\\{"user":${TEXT},"host":${TEXT}\\},"infra":${TEXT},"target":${CAPTURED},(?:"infra_format":1,)?` +
    `"provider_fact":\\{"urn":${CAPTURED},"provider":${TEXT},"service":${TEXT},"resource_type":${TEXT},` +
    // An adoption keeps a part of the fact before it, so neither may be skipped.
    '"verb":"ensure","outcome":"(?:changed|noop)",' +
    `"stack":${CAPTURED},"execution_id":${EXECUTION_ID}(,"resource_id":${TEXT})?,"origin":"(?:created|adopted|found)"` +
    `(?:,"step":${TEXT})?(?:,"digest":${CAPTURED})?(,"credential":${TEXT})?(?:,"playbook":${CAPTURED})?,"desired":`,
);

/** Null: the line must be parsed. Copy a returned string before keeping it, because it pins the whole line. */
export function scanFact(line: Line): ScannedFact | null {
  const { buffer, start, end } = line;
  if (!endsWithSeal(line, end) || buffer[end - SEAL_BYTES - 1] !== CLOSING_BRACE) return null;
  const text = buffer.toString('latin1', start, end);
  const found = OWN_FACT.exec(text);
  if (found === null || mayNameKey(text)) return null;
  const { 1: sequence, 2: recordedAt = '', 3: target = '', 4: urn = '', 5: stack = '' } = found;
  const { 6: id, 7: digest, 8: credential, 9: playbook } = found;
  if (needsEarlierEntry(urn, text)) return null;
  const fields = (id === undefined ? 0 : 1) | (credential === undefined ? 0 : 2);
  // The row ends with its hash: <64 hex digits>"}
  const key = text.slice(-66, -2);
  return { sequence: Number(sequence), key, target, recordedAt, urn, stack, digest, playbook, fields };
}
