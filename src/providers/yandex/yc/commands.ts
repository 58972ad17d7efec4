import { droppedKeys } from '../../../core/changes/diff.ts';
import { type Advice, advice, harmless, onRealCloud, quoteArgument } from '../../../core/command-hints.ts';
import type { Declaration, Interrupted } from '../../../core/steps/action-spec.ts';
import type { LabelOwnership } from '../../../core/steps/catalogue.ts';
import {
  displayObject,
  isJsonObject,
  type Json,
  type JsonObject,
  jsonEquals,
  objectOf,
  omit,
  type ValueObject,
} from '../../../core/values/value.ts';
import { PLACEHOLDERS } from '../../kit/placeholders.ts';
import { findKind, kindOf } from '../actions.ts';
import type { ChildKind } from '../children/child.ts';
import { isChild } from '../children/child.ts';
import { declaredParent, parseChildId } from '../children/identity.ts';
import { changesBy, fieldKey } from '../define-kind.ts';
import type { Update } from '../inputs/change-modes.ts';
import { isId } from '../inputs/formats.ts';
import { isReservedLabel } from '../inputs/labels.ts';
import type { CreateExtras, Field, KindDefinition, Words } from '../kind-types.ts';
import { type Labels, RESOURCE_LABEL } from '../live-resource.ts';
import { hasLabels, NONCE_LABEL, ownerOf, ownerOfUrn, ownershipLabels, STACK_LABELS } from '../ownership-labels.ts';
import { specLabel } from '../read/spec.ts';
import { listArgument, pairsArgument } from './flag-values.ts';
import { lateFlags } from './flags-with-unknowns.ts';
import { OPERATION_ID } from './response-schemas.ts';
import { listLimit, NO_FOLDER, type YandexSettings } from './settings.ts';

/** Every cloud command ends with these flags. */
export function suffix(profile: string, folderId: string): Words {
  const folder = folderId === NO_FOLDER ? [] : ['--folder-id', folderId];
  return ['--profile', profile, ...folder, '--format', 'json', '--no-browser', '--retry', '0'];
}

/** Stands for the id of the folder's cloud, which takes a read. */
export const CLOUD = PLACEHOLDERS.cloud;

function command(definition: KindDefinition, verb: string, ...rest: Words): Words {
  return [...definition.command, verb, ...rest];
}

/** A command about one resource. */
function commandOn(definition: KindDefinition, verb: string, id: string, ...rest: Words): Words {
  return command(definition, verb, definition.naming.asId === undefined ? '--id' : '--name', id, ...rest);
}

function scopeFlags({ scope }: KindDefinition): Words {
  return scope === 'cloud' ? ['--cloud-id', CLOUD] : [];
}

/** A write's arguments as they are sent. */
export function asSent({ requests }: KindDefinition, words: Words): Words {
  return requests.isSlow ? [...words, '--async'] : words;
}

export function limitFlags(settings: YandexSettings): Words {
  return ['--limit', String(listLimit(settings))];
}

export function listWords(definition: KindDefinition, settings: YandexSettings): Words {
  return command(definition, 'list', ...limitFlags(settings), ...scopeFlags(definition));
}

export function getWords(definition: KindDefinition, value: string, by: 'id' | 'name' = 'id'): Words {
  const { getFlags = [] } = definition.requests;
  if (by === 'id') return commandOn(definition, 'get', value, ...getFlags);
  return command(definition, 'get', '--name', value, ...getFlags, ...scopeFlags(definition));
}

export function operationsWords(kind: Pick<KindDefinition, 'command'>, id: string): Words {
  return [...kind.command, 'list-operations', id];
}

export function deleteWords(definition: KindDefinition, id: string): Words {
  return commandOn(definition, 'delete', id, ...(definition.deletion.flags ?? []));
}

function labelText(labels: JsonObject): string {
  const keys = Object.keys(labels).sort();
  return pairsArgument(keys.map((key) => [key, labels[key] ?? '']));
}

export function createWords(definition: KindDefinition, desired: JsonObject, extras: CreateExtras): Words {
  const { fields } = definition;
  const { subcommand, labelsFlag = '--labels' } = definition.requests;
  const given = Object.fromEntries(Object.entries(desired).filter(([, value]) => value !== ''));
  const own = fields.flatMap((field) => flagWords(field.flag, field, given));
  const labels = labelText({ ...ownLabels(desired), ...extras.labels });
  return command(
    definition,
    definition.create.verb?.(desired) ?? 'create',
    ...(subcommand ? [subcommand(desired)] : []),
    ...own,
    ...(definition.create.flags?.(desired, extras) ?? []),
    labelsFlag,
    labels,
    ...scopeFlags(definition),
  );
}

/** The desired keys that no flag of `create` sets. */
export function setAfterCreate({ fields }: KindDefinition, desired: ValueObject): readonly string[] {
  const later = fields.filter(
    ({ change, isSetAfterCreate }) =>
      change === 'deploy' || (typeof isSetAfterCreate === 'function' ? isSetAfterCreate(desired) : isSetAfterCreate),
  );
  return later.map(fieldKey).filter((key) => key in desired);
}

/** The commands that complete a new resource. A plan knows neither its live fields nor its rules. */
export function completionWords(
  declaration: Declaration,
  desired: JsonObject,
  id: string,
  live: JsonObject = {},
  rules: Update['rules'] = null,
): readonly Words[] {
  const later = setAfterCreate(kindOf(declaration.action.resourceType), desired);
  if (later.length === 0) return [];
  const actual = { ...desired, ...Object.fromEntries(later.map((key) => [key, live[key] ?? emptyLike(desired[key])])) };
  return changeWords(declaration, desired, { id, actual, labels: {}, rules, status: '', restarts: false });
}

function emptyLike(value: Json | undefined): Json {
  if (Array.isArray(value)) return [];
  return isJsonObject(value) ? {} : '';
}

/** The labels that the playbook declares. */
function ownLabels(desired: JsonObject): Labels {
  const own = Object.entries(objectOf(desired['labels'])).filter(([key]) => !isReservedLabel(key));
  return Object.fromEntries(own.map(([key, value]) => [key, String(value)]));
}

/** The live resource before an update. In `actual`, `labels` has only infra's and the step's. */
interface UpdateBase extends Omit<Update, 'desired' | 'changed' | 'changes' | 'update'> {
  /** All live labels, including those of other tools. */
  readonly labels: JsonObject;
}

/** Ownership labels come first, then the fields. `infra-spec` is last, so that it never claims an unfinished change. */
export function updateWords(declaration: Declaration, desired: ValueObject, base: UpdateBase): readonly Words[] {
  const definition = kindOf(declaration.action.resourceType);
  const { replacesLabels, labelsFlag = '--labels' } = definition.requests;
  const shown = displayObject(desired);
  const declared = { ...ownLabels(shown), ...ownershipLabels(ownerOf(declaration)) };
  const spec = specLabel(desired);
  const live = { ...base.labels, ...objectOf(base.actual['labels']) };
  const dropped = droppedKeys(declaration.fields, 'labels').filter((key) => key in live);
  const relabel = (added: Labels, removed: readonly string[]): readonly Words[] => {
    const isAdded = hasLabels(live, added);
    if (replacesLabels) {
      const whole = labelText({ ...omit(live, dropped), ...declared, ...added });
      return isAdded && removed.length === 0 ? [] : [commandOn(definition, 'update', base.id, labelsFlag, whole)];
    }
    return [
      ...(isAdded ? [] : [commandOn(definition, 'add-labels', base.id, labelsFlag, labelText(added))]),
      ...(removed.length === 0
        ? []
        : [commandOn(definition, 'remove-labels', base.id, labelsFlag, listArgument(removed))]),
    ];
  };
  const changes = changeWords(declaration, shown, base);
  const commands =
    changes.length === 0
      ? relabel({ ...declared, ...spec }, dropped)
      : [...relabel(declared, dropped), ...changes, ...relabel(spec, [])];
  return commands.map((words) => withResentFlags(definition, words, shown, base));
}

/** The form for a digest is made without `otherSettings`, and so gets none of these flags. */
function withResentFlags(definition: KindDefinition, words: Words, desired: JsonObject, base: UpdateBase): Words {
  const { fields, command: start } = definition;
  const { resentFlags } = definition.update;
  if (resentFlags === undefined || base.otherSettings === undefined || words[start.length] !== 'update') return words;
  // A live value that no step declares may be a secret, and must not become an argument.
  const live = omit(
    { ...base.otherSettings, ...base.actual },
    fields.filter((one) => one.mayHoldSecrets).map(fieldKey),
  );
  return [...words, ...resentFlags({ ...live, ...desired }, words)];
}

function changeWords(declaration: Declaration, desired: JsonObject, base: UpdateBase): readonly Words[] {
  const definition = kindOf(declaration.action.resourceType);
  const { fields } = definition;
  const { subcommand } = definition.requests;
  const canChange = (key: string) => ['mutable', 'growOnly'].includes(declaration.fields[key] ?? '');
  const changed = Object.fromEntries(
    Object.entries(desired).filter(([key, wanted]) => canChange(key) && !jsonEquals(wanted, base.actual[key])),
  );
  const step = { ...base, desired, folderId: ownerOf(declaration).folderId };
  const flags = fields.flatMap((field) => {
    const [flag, sent] = [field.updateFlag ?? field.flag, withLiveMembers(field, changed, base)];
    return flagWords(typeof flag === 'function' ? (value) => flag(value, sent, step) : flag, field, sent);
  });
  const words = commandOn(definition, 'update', base.id, ...flags);
  const typed = subcommand ? words.toSpliced(definition.command.length + 1, 0, subcommand(desired)) : words;
  const update = flags.length === 0 ? [] : [typed];
  const changes = (way: Field['change']) => changesBy(definition, way, Object.keys(changed));
  return definition.update.commands?.({ ...base, desired, changed, changes, update }) ?? update;
}

/** A flag may replace its whole map, so it also has the live members that the step does not declare. */
function withLiveMembers(field: Field, changed: JsonObject, { otherSettings }: UpdateBase): JsonObject {
  const key = fieldKey(field);
  const declared = changed[key];
  if (!field.comparesDeclaredKeys || !isJsonObject(declared)) return changed;
  return { ...changed, [key]: { ...objectOf(otherSettings?.[key]), ...declared } };
}

function flagWords(flag: Field['flag'], field: Field, values: JsonObject): Words {
  const value = values[fieldKey(field)] ?? null;
  if (flag === undefined || value === null) return [];
  // Only a plan has a string in place of a map: the placeholder of an unknown value.
  if (field.input.members !== undefined && typeof value === 'string' && value !== '')
    return [lateFlags([field.input.key])];
  return typeof flag === 'string' ? [flag, String(value)] : flag(String(value), values);
}

/** Commands that a person can run to see what became of an interrupted write. */
export function lookupCommands(declaration: Declaration, interrupted: Interrupted): Advice {
  const [definition, owner] = [kindOf(declaration.action.resourceType), ownerOf(declaration)];
  const { change, nonce, resourceId, operation } = interrupted;
  const place = `--folder-id ${owner.folderId} --format json`;
  const labels = `${RESOURCE_LABEL}: ${owner.logicalId}${change === 'create' ? `, ${NONCE_LABEL}: ${nonce}` : ''}`;
  // Both ids come from a log, so they are checked before they enter a command.
  const show = (read: Words) => harmless(`yc ${read.join(' ')} ${place}`);
  const look = isChild(definition)
    ? show(childListWords(definition, declaration, resourceId))
    : resourceId !== null && isId(resourceId)
      ? show(getWords(definition, resourceId))
      : advice`${show(command(definition, 'list'))} (by the labels ${labels})`;
  if (operation === null || !OPERATION_ID.test(operation)) return look;
  return advice`${look}; ${harmless(`yc operation get ${operation}`)}`;
}

/** The command that takes a stack's labels off its resource. Null for a kind without labels. */
export const unlabelCommand: LabelOwnership['unmarkingOf'] = ({ urn, resourceType, resourceId, lastDesired }) => {
  const [definition, owner] = [findKind(resourceType), ownerOfUrn(urn, {})];
  if (definition == null || isChild(definition) || owner === null || resourceId === null) return null;
  const { replacesLabels, labelsFlag = '--labels' } = definition.requests;
  const others = omit(objectOf(objectOf(lastDesired)['labels']), STACK_LABELS);
  const words = replacesLabels
    ? commandOn(definition, 'update', resourceId, labelsFlag, labelText(others))
    : commandOn(definition, 'remove-labels', resourceId, labelsFlag, listArgument(STACK_LABELS));
  // The id and the labels come from a log.
  return onRealCloud(['yc', ...words, '--folder-id', owner.folderId].map(quoteArgument).join(' '));
};

function childListWords(definition: ChildKind, { desired }: Declaration, resourceId: string | null): Words {
  const parent = parseChildId(definition, resourceId)?.parent ?? declaredParent(definition, desired);
  return parent === null ? [] : definition.child.list({ ...parent, id: isId(parent.id) ? parent.id : '<id>' });
}
