// A bucket's nested settings, with the names of the API. `create` has no flags for them.

import {
  canonicalJson,
  isJsonObject,
  type Json,
  type JsonObject,
  listOf,
  mapMembers,
  objectOf,
  type ValueObject,
} from '../../../core/values/value.ts';
import { type DangerRules, deletesData } from '../../kit/dangers.ts';
import {
  accepted,
  booleanField,
  choiceField,
  type InputField,
  type InputPath,
  listField,
  mapField,
  numberField,
  objectField,
  type Reading,
  rejected,
  textField,
} from '../../kit/inputs.ts';
import type { Field, Words } from '../kind-types.ts';
import { properties, propertyRule, repeated } from '../yc/flag-values.ts';
import { POLICY_DANGERS, rulesOfPolicy } from './bucket-policy.ts';
import { setField, sorted } from './fields.ts';
import { domainRule } from './formats.ts';
import { clearedTo, staysOpen } from './if-removed.ts';

const UPPER_CASE = { normalize: (text: string) => text.toUpperCase() };
const DAYS = { required: true, min: 1, max: 36_500 };
const BYTES = { min: 1, max: Number.MAX_SAFE_INTEGER };
const ENTRIES = { min: 1, max: 100 };

function corsRule(text: string): string | null {
  return /^\S{1,255}$/u.test(text)
    ? propertyRule(text)
    : 'A value of a CORS rule has 1 to 255 characters, and no blank.';
}

const CORS_RULE = objectField('cors', [
  textField('id', { rule: corsRule }),
  setField(choiceField('allowed_methods', ['GET', 'HEAD', 'POST', 'PUT', 'DELETE'], UPPER_CASE), {
    ...ENTRIES,
    required: true,
  }),
  setField(textField('allowed_origins', { rule: corsRule }), { ...ENTRIES, required: true }),
  setField(textField('allowed_headers', { rule: corsRule }), ENTRIES),
  setField(textField('expose_headers', { rule: corsRule }), ENTRIES),
  numberField('max_age_seconds', { min: 1, max: 2_147_483_647 }),
]);

function transitions(key: string, days: string): InputField {
  const storageClass = choiceField('storage_class', ['COLD', 'ICE'], { ...UPPER_CASE, required: true });
  return setField(objectField(key, [numberField(days, DAYS), storageClass]), { min: 1, max: 2 });
}

function exactlyOne(key: string, members: readonly InputField[]): InputField {
  const detail = `"${key}" takes exactly one of ${members.map((one) => `"${one.key}"`).join(', ')}.`;
  return objectField(key, members, (given, path) =>
    Object.values(given).filter((value) => value !== false).length === 1
      ? accepted(Object.fromEntries(Object.entries(given).filter(([, value]) => value !== false)))
      : rejected(path, detail),
  );
}

const CONDITIONS = [
  textField('prefix'),
  numberField('object_size_greater_than', BYTES),
  numberField('object_size_less_than', BYTES),
];

const ACTIONS = [
  exactlyOne('expiration', [
    numberField('days', { ...DAYS, required: false }),
    booleanField('expired_object_delete_marker'),
  ]),
  transitions('transitions', 'days'),
  objectField('noncurrent_expiration', [numberField('noncurrent_days', DAYS)]),
  transitions('noncurrent_transitions', 'noncurrent_days'),
  objectField('abort_incomplete_multipart_upload', [numberField('days_after_expiration', DAYS)]),
];

const LIFECYCLE_RULE = objectField(
  'lifecycle_rules',
  [
    // Required, because the cloud would generate an id that no step could be compared with.
    textField('id', { required: true }),
    booleanField('enabled'),
    exactlyOne('filter', [...CONDITIONS, objectField('and_operator', CONDITIONS)]),
    ...ACTIONS,
  ],
  (rule, path) =>
    ACTIONS.some(({ key }) => key in rule)
      ? accepted({ enabled: true, ...rule })
      : rejected(path, `A rule needs one of ${ACTIONS.map(({ key }) => `"${key}"`).join(', ')}.`, 'MISSING_KEY'),
);

const REDIRECT = objectField('redirect_all_requests', [
  textField('hostname', { required: true, rule: domainRule }),
  choiceField('protocol', ['PROTOCOL_HTTP', 'PROTOCOL_HTTPS']),
]);

function readWebsite(site: ValueObject, path: InputPath): Reading {
  const keys = Object.keys(site).sort().join();
  const isWhole = ['', 'index', 'error,index', 'redirect_all_requests'].includes(keys);
  return isWhole ? accepted(site) : rejected(path, 'A website has "index" and maybe "error", or only a redirect.');
}

function readPolicy(policy: ValueObject, path: InputPath): Reading {
  const detail = 'A policy needs "Statement". yc can\'t remove a policy: do that in the console.';
  return 'Statement' in policy ? accepted(policy) : rejected(path, detail, 'MISSING_KEY');
}

/** An empty list or map removes the setting. */
function setting(input: InputField, flagsOf: (value: Json) => Words): Field {
  const updateFlag = (_: string, changed: JsonObject) => {
    const value = changed[input.key] ?? {};
    return Object.keys(value).length === 0 ? [`--remove-${input.key.replaceAll('_', '-')}`] : flagsOf(value);
  };
  return {
    input,
    change: 'in place',
    isSetAfterCreate: true,
    updateFlag,
    ifRemoved: clearedTo(input.item === undefined ? {} : []),
  };
}

export const BUCKET_SETTINGS: readonly Field[] = [
  // The first rule that matches a request applies, so this is no set.
  setting(listField(CORS_RULE, { min: 0, max: 100 }), (rules) => repeated('--cors', listOf(rules), corsArgument)),
  setting(setField(LIFECYCLE_RULE, { min: 0, max: 100 }), (rules) => [
    '--lifecycle-rules',
    canonicalJson({ lifecycle_rules: rules }),
  ]),
  setting(objectField('website_settings', [textField('index'), textField('error'), REDIRECT], readWebsite), (site) => [
    '--website-settings',
    canonicalJson(site),
  ]),
  {
    ...setting(mapField('policy', readPolicy), (policy) => ['--policy', canonicalJson(policy)]),
    // `Statement: []` would deny all access.
    isAcceptedByRemoval: (live) => rulesOfPolicy(live).length === 0,
    ifRemoved: staysOpen('unsendable', {}),
  },
];

function corsArgument(rule: Json): string {
  const spelled = Object.entries(objectOf(rule)).map(([key, value]) => {
    const items = listOf(value).map((item) => (key === 'allowed_methods' ? `method-${item}`.toLowerCase() : item));
    return [key.replaceAll('_', '-'), Array.isArray(value) ? items : value];
  });
  return properties(Object.fromEntries(spelled));
}

export const SETTING_DANGERS: DangerRules = {
  lifecycle_rules: deletesData((rule) => {
    const { enabled, expiration, noncurrent_expiration: ofVersions, filter = {} } = objectOf(rule);
    const expiries = enabled === false ? [] : [{ expiration }, { noncurrent_expiration: ofVersions }];
    const deletes = (expiry: object) => /"(\w*days|date)"/.test(JSON.stringify(expiry));
    return expiries.filter(deletes).map((expiry) => objectOf({ ...expiry, filter }));
  }),
  'policy.Statement': POLICY_DANGERS,
};

/** The settings of a live bucket. Members that no input declares stay, so that they show as differences. */
export function liveSettings(row: Readonly<Record<string, unknown>>): JsonObject {
  const { cors, lifecycle_rules: rules, website_settings: site, policy } = objectOf(row);
  return {
    cors: listOf(cors).map((rule) => asDeclared(rule)),
    lifecycle_rules: sorted(listOf(rules).map((rule) => ({ enabled: false, ...objectOf(asDeclared(rule)) }))),
    website_settings: objectOf(asDeclared(site ?? {})),
    policy: objectOf(policy),
  };
}

/** `yc` prints these numbers as strings. */
const NUMBER_KEY = /days|_seconds$|_than$/;
const COLD = /^(STANDARD_IA|NEARLINE)$/;

/** Normalises live settings to the form of the inputs: without unset members, and with sorted lists. */
function asDeclared(value: Json, key = ''): Json {
  if (Array.isArray(value)) return sorted(value.map((item: Json) => asDeclared(item, key)));
  if (isJsonObject(value))
    return Object.fromEntries(Object.entries(mapMembers(value, asDeclared)).filter(([, member]) => isSet(member)));
  if (NUMBER_KEY.test(key)) return Number(value);
  if (key === 'storage_class') return String(value).replace(COLD, 'COLD');
  return key === 'allowed_methods' ? String(value).replace('METHOD_', '') : value;
}

function isSet(value: Json): boolean {
  return typeof value === 'object' ? Object.keys(value ?? {}).length > 0 : Boolean(value);
}
