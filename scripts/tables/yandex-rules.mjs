// Derives two tables from the .proto files of a checkout of https://github.com/yandex-cloud/cloudapi:
// the validation rules of the requests that infra sends, and the types of PostgreSQL's settings.
//   node scripts/tables/yandex-rules.mjs <checkout> <its commit>
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseProto } from './api-tables/proto-syntax.mjs';
import { commandLine, namesIn, refuse, refuseLossIn } from './inputs.mjs';

const USAGE = 'node scripts/tables/yandex-rules.mjs <checkout of cloudapi> <its commit>';
const RULES = new URL('../../test/providers/yandex/yc/support/rules.json', import.meta.url);
const SETTINGS = new URL('../../src/providers/yandex/inputs/postgresql-settings.json', import.meta.url);
const MAPPED = new URL('../../test/providers/yandex/yc/support/requests.ts', import.meta.url);

/** The table has the messages to which the tests map the kinds' inputs, and all that they contain. */
const REQUESTS = [...readFileSync(MAPPED, 'utf8').matchAll(/([\w/]+)\/\w+\.(\w+Request)\b/g)].map(
  ([, folder, message]) => `${folder.replaceAll('/', '.')}.${message}`,
);

/** The settings of the versions that a step may declare. */
const CONFIG = /^mdb\.postgresql\.v1\.config\.PostgresqlConfig(1[3-9]|[2-9]\d)$/;
const SETTING_TYPES = { Int64Value: 'integer', int64: 'integer', DoubleValue: 'number', BoolValue: 'boolean' };

const SUBJECTS = {
  value: 'value',
  length: 'length',
  'length of each element': 'length',
  'length of each map key': 'key_length',
  'length of each map value': 'length',
  'number of elements': 'size',
};
const RANGE_SENTENCE = new RegExp(
  `The (${Object.keys(SUBJECTS).join('|')}) must (?:be|satisfy:) ([\\w ,-]*\\d)\\.`,
  'g',
);
const RANGE_WORDS = [
  [/between (.+) and (.+)/, '$1-$2'],
  ['less than or equal to ', '<='],
  ['greater than or equal to ', '>='],
  ['greater than ', '>'],
  [/one of |exactly |equal to | /g, ''],
];

const [checkout, commit] = commandLine(USAGE, { least: 2 }).positionals;

const types = readTypes(join(checkout, 'yandex/cloud'));
const missing = REQUESTS.find((name) => !types.has(name));
if (missing !== undefined)
  refuse(`${checkout} has no message ${missing}. Name a complete checkout, or correct requests.ts.`);
const source = `https://github.com/yandex-cloud/cloudapi at ${commit}. Copyright (c) 2018 YANDEX LLC, MIT License.`;
const tables = [
  [RULES, 'fields', rulesOfRequests()],
  [SETTINGS, 'settings', settingsOfPostgresql()],
];
for (const [file, key, table] of tables) refuseLossIn(file, { [key]: table }, (all) => all[key]);
for (const [file, key, table] of tables) writeTable(file, key, table);

/** All messages and enums, by their names without `yandex.cloud.`. */
function readTypes(folder) {
  const files = namesIn(folder, /\.proto$/, 'a checkout of yandex-cloud/cloudapi', { recursive: true });
  const all = files.flatMap((name) => {
    const { messages, enums } = parseProto(readFileSync(join(folder, name), 'utf8'));
    return [...messages, ...enums].map((type) => ({ ...type, fullName: type.fullName.replace('yandex.cloud.', '') }));
  });
  return new Map(all.map((type) => [type.fullName, type]));
}

/** A name is looked up from the innermost scope outwards. Undefined for a scalar, and for Google's types. */
function typeIn(scope, name) {
  const found = types.get([...scope, name.replace(/^\.?yandex\.cloud\./, '')].join('.'));
  return found ?? (scope.length === 0 ? undefined : typeIn(scope.slice(0, -1), name));
}

function rulesOf(field) {
  return { ...rulesInComment(field), ...rulesInOptions(field) };
}

/** Some services state their rules only as generated sentences. These get the form of the options. */
function rulesInComment({ comment }) {
  const patterns = [
    ...comment.matchAll(/(?:(Each map key)|value|element) must match the regular expression: `(.*?)`\./g),
  ].map(([, isKey, pattern]) => [isKey ? 'key_pattern' : 'pattern', pattern.replaceAll('\\\\', '\\')]);
  const ranges = [...comment.matchAll(RANGE_SENTENCE)].map(([, subject, words]) => [
    SUBJECTS[subject],
    RANGE_WORDS.reduce((text, [word, sign]) => text.replace(word, sign), words),
  ]);
  return Object.fromEntries([...patterns, ...ranges]);
}

function rulesInOptions({ options }) {
  const textsIn = (text, rule) => [...text.matchAll(rule)].map(([, name, value]) => [name, JSON.parse(value)]);
  const own = textsIn(options, /\((pattern|value|size|length)\) ?= ?("(?:\\.|[^"\\])*")/g);
  const ofKeys = textsIn(options, /(?<=\(map_key\)\.|[{"] )(pattern|length) ?[:=] ?("(?:\\.|[^"\\])*")/g);
  return Object.fromEntries([...own, ...ofKeys.map(([name, text]) => [`key_${name}`, text])]);
}

function rulesOfRequests() {
  const reached = new Set(REQUESTS.map((name) => types.get(name)));
  const table = {};
  for (const { fullName, fields } of reached) {
    for (const field of fields.values()) {
      const inner = typeIn(fullName.split('.'), field.type);
      if (inner?.fields !== undefined && !inner.fullName.includes('.config.')) reached.add(inner);
      const rules = rulesOf(field);
      if (Object.keys(rules).length > 0) table[`${fullName}.${field.name}`] = rules;
    }
  }
  return table;
}

/** A setting gets the widest bounds and all choices of its versions. */
function settingsOfPostgresql() {
  const table = {};
  for (const { fullName, fields } of [...types.values()].filter((type) => CONFIG.test(type.fullName)))
    for (const field of fields.values()) {
      const setting = settingOf(field, typeIn(fullName.split('.'), field.type));
      table[field.name] = widest(table[field.name] ?? setting, setting);
    }
  return table;
}

function settingOf(field, named) {
  if (named?.values !== undefined) {
    const choices = named.values.filter((value) => !value.endsWith('_UNSPECIFIED'));
    return { type: field.label === 'repeated' ? 'choices' : 'choice', choices };
  }
  const type = SETTING_TYPES[field.type.replace('google.protobuf.', '')] ?? 'string';
  const { value = '' } = rulesOf(field);
  const [, min = /^>=(.+)/.exec(value)?.[1], max = /^<=(.+)/.exec(value)?.[1]] =
    /^(-?[\d.]+)-([\d.]+)$/.exec(value) ?? [];
  return { type, min: min && Number(min), max: max && Number(max) };
}

function widest(one, other) {
  if (one.type !== other.type) return { type: 'string' };
  if (one.choices) return { type: one.type, choices: [...new Set([...one.choices, ...other.choices])] };
  const bound = (key, pick) =>
    one[key] === undefined || other[key] === undefined ? undefined : pick(one[key], other[key]);
  return { type: one.type, min: bound('min', Math.min), max: bound('max', Math.max) };
}

/** One line for each entry, so that a refresh has a readable diff. */
function writeTable(file, key, table) {
  const lines = Object.keys(table)
    .sort()
    .map((name) => `${JSON.stringify(name)}:${JSON.stringify(table[name])}`);
  writeFileSync(file, `{"source":${JSON.stringify(source)},\n"${key}":{\n${lines.join(',\n')}\n}}\n`);
}
