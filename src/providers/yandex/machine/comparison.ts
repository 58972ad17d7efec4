// Where a machine's comparison and baseline differ from the usual ones.

import type { Setting, UndeclaredFields } from '../../../core/changes/baseline.ts';
import { USED_AT_CREATION } from '../../../core/changes/edits-since-apply.ts';
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { type JsonObject, jsonEquals, omit, type ValueObject } from '../../../core/values/value.ts';
import { KEEP_OR_REPLACE, type PlannedUpdate } from '../inputs/change-modes.ts';
import { declaredItems, liveOptions, METADATA_ITEMS, USUAL_METADATA_OPTIONS } from '../inputs/machine-settings.ts';
import type { CompareHooks } from '../kind-types.ts';
import { type Live, RESOURCE_LABEL } from '../live-resource.ts';
import { COMPOSE_OFFSETS, VARIABLES } from './file-variables.ts';
import { CHANGE_KEY, LOGIN_INPUTS, losesKey, NEEDS_NEW_DISK, REVOKE_KEY } from './logins.ts';
import { isSentItem, withKeyRing } from './metadata.ts';
import { ADDRESS_FIELDS } from './public-address.ts';

export const MACHINE_HOOKS: CompareHooks = {
  compare: ({ nat }, desired, applied, hidden) => ({
    observed: { unsentFields: unsentFields(desired, applied), successorNeeds: NEEDS_NEW_DISK },
    // A step declares `nat` or `address_id`, but its commands, dangers, uses and price depend on both.
    impliedFields: nat === undefined ? {} : { nat: true, ...(nat.address && { address_id: nat.address.id }) },
    displaced: ADDRESS_FIELDS.filter(
      (key) => !(key in desired) && (key === 'nat' ? 'address_id' in desired : !desired['nat']),
    ),
    losesKey: ({ keys: [key = ''], before }) => losesKey({ [key]: before }, desired),
    formerSpecs: (spec, ids) => formerAddressInputs(nat, ids).map((one) => ({ ...omit(spec, ADDRESS_FIELDS), ...one })),
    // The log also knows an address that the machine no longer has.
    trustsLog: ADDRESS_FIELDS.some((field) => applied[field] !== desired[field]),
    awaitsReplacement: (detail) => awaitsReplacement(detail, desired, applied, hidden),
  }),
  baseline: (live, desired, usual) => {
    // A declared address implies `nat`, so its loss is reported once, as a change of `address_id`.
    const implied = desired['address_id'] && 'nat' in live.fields ? { nat: true } : {};
    const fields = { ...omit(live.fields, Object.keys(METADATA_ITEMS)), ...implied };
    const metadata = Object.fromEntries(declaredItems(desired).map((item) => [item, true]));
    const found = withKeyRing(usual({ ...live, fields }, { ...desired, metadata }));
    return {
      ...found,
      sourceOf: (setting) => sourceOf(setting, desired, found),
      ...(live.isMetadataPresumed && { presumed: ['metadata'] }),
    };
  },
};

const STAYS_RESERVED = {
  reason: 'nat: true accepts any public address, so the machine keeps its reserved one.',
  remedy: 'For a dynamic one, first apply nat: false.',
};

/**
 * A file's version stands for its variables, and either input of the address takes the place of the other.
 * `awaitsReplacement` has the remedy for a removed key.
 */
function unsentFields(desired: ValueObject, applied: JsonObject) {
  const logins = losesKey(applied, desired) ? LOGIN_INPUTS : [];
  const kept = logins.map((key) => [key, { ...USED_AT_CREATION, remedy: 'The old key still works.' }] as const);
  const address_id = desired['nat'] === true && !('address_id' in desired) ? STAYS_RESERVED : null;
  return { [VARIABLES]: null, [COMPOSE_OFFSETS]: null, nat: null, address_id, ...Object.fromEntries(kept) };
}

/** An edit of the address changes which inputs the step has, so the live fields don't give the former ones. */
function formerAddressInputs(nat: Live['nat'], ids: ValueObject): readonly ValueObject[] {
  const logicalIds = [nat?.address?.labels[RESOURCE_LABEL], ids['address_id']].filter((id) => id !== undefined);
  const reserved = logicalIds.flatMap((address_id) => [{ address_id }, { address_id, nat: true }]);
  return [{ nat: false }, { nat: true }, ...reserved];
}

function awaitsReplacement(detail: string, desired: ValueObject, applied: JsonObject, hidden: readonly string[]) {
  if (losesKey(applied, desired)) return diagnostic('ACTION_NEEDED', detail, { hint: REVOKE_KEY });
  // The user data may have lost a key.
  if (hidden.some((key) => !jsonEquals(applied[key], desired[key])))
    return diagnostic('ACTION_NEEDED', `${detail} ${REVOKE_KEY}`, KEEP_OR_REPLACE);
  // An apply has recorded the edit, which may have removed a key.
  const forUserData = desired['user_data_sha256'] != null && { replacement: { lead: 'For new user data alone,' } };
  return diagnostic('ACTION_NEEDED', detail, { hint: CHANGE_KEY, ...forUserData });
}

function sourceOf(setting: Setting, desired: JsonObject, usual: UndeclaredFields) {
  const [key, ...inner] = setting.keys;
  if (key === 'metadata') return isSentItem(setting, desired) ? 'create' : 'person';
  if (key !== 'metadata_options') return usual.sourceOf?.(setting) ?? null;
  return liveOptions(USUAL_METADATA_OPTIONS)[inner.join()] === setting.value ? 'create' : null;
}

export function restartWarning({ live, desired, restarts, stopsFor }: PlannedUpdate): readonly Diagnostic[] {
  const staying = live.publicAddresses.filter((ip) => desired['nat'] !== false || ip !== live.nat?.ip);
  const loss = staying.length > 0 && !('address_id' in desired) ? ' It gets another public address.' : '';
  const detail = `The update stops the machine and starts it again.${loss}`;
  return restarts ? [diagnostic('RESTARTS', detail, { inReport: { edits: stopsFor } })] : [];
}
