import { expect, test } from 'vitest';
import { isJsonObject, type Json, type JsonObject, listOf, objectOf } from '../../../../../src/core/values/value.ts';
import type { Reads } from '../../../../../src/providers/google/read-kit/cached-reads.ts';
import { ARGUMENTS, argumentsOf } from '../../../../../src/providers/google/terraform/argument-table.ts';
import { isGeneric } from '../../../../../src/providers/google/terraform/convert/resource-to-steps.ts';
import {
  googleTranslator,
  readTerraformFile,
} from '../../../../../src/providers/google/terraform/convert/translate-state.ts';
import { liveTranslator } from '../../../../../src/providers/google/terraform/convert/with-live-values.ts';
import { collectionsOf } from '../../../../../src/providers/google/terraform/explain/api-counterparts.ts';
import { type Argument, pathsOf } from '../../../../../src/providers/kit/terraform/arguments.ts';
import { liveSteps, project, resource } from '../../../../support/scenes/terraform.ts';
import { casesOf } from '../../../../support/soak.ts';

const P = `projects/${project}`;

test('--live compares an element that Google has gained with no stored one', async () => {
  const access = [{ role: 'READER', special_group: 'projectReaders' }];
  const dataset = resource('bigquery_dataset.x', { id: `${P}/datasets/x`, project, dataset_id: 'x', access });
  const gained = { role: 'READER', groupByEmail: 'analysts@acme.example' };
  const shown = { access: [gained, { role: 'READER', specialGroup: 'projectReaders' }] };
  expect(await liveSteps([dataset], shown)).toMatchObject([{ tool: { input: shown }, lacks: [] }]);
  expect(await liveSteps([dataset], { access: [gained] })).toMatchObject([
    { lacks: [expect.stringContaining('access.specialGroup')] },
  ]);
});

// For the types of the provider: if Google has what the state has, the live step has each leaf of the offline step.
// It also names no attribute as lost that the offline step has.

type Sample = Readonly<Record<Exclude<Argument['type'], 'block'>, Json>>;
const ZEROS: Sample = { text: '', number: 0, boolean: false, list: [], map: {} };
const VALUES: Sample = { text: 'x', number: 2, boolean: true, list: ['x'], map: { key: 'x' } };

function valuesOf(all: readonly Argument[], sample: Sample): JsonObject {
  return Object.fromEntries(
    all.map(({ name, type, members }) => [name, type === 'block' ? [valuesOf(members, sample)] : sample[type]]),
  );
}

/** As Google answers for fields without presence. It keeps a map's entry, whose key is the empty text here. */
function withoutZeros(value: Json): Json {
  if (Array.isArray(value)) return value.map(withoutZeros);
  if (!isJsonObject(value)) return value;
  const members = Object.entries(value).map(([key, member]) => [key, withoutZeros(member)] as const);
  return Object.fromEntries(
    members.filter(([key, member]) => key === '' || (member && JSON.stringify(member) !== '{}')),
  );
}

/** An object counts as a leaf too, so that an empty one is not lost. */
function leavesOf(value: unknown, path = ''): string[] {
  if (Array.isArray(value)) return [path, ...value.flatMap((item) => leavesOf(item, path))];
  if (typeof value !== 'object' || value === null) return [`${path}=${value}`];
  return [path, ...Object.entries(value).flatMap(([key, member]) => leavesOf(member, `${path}.${key}`))];
}

/** Null if the type has no step with a name offline, or if its step has a secret, which `--live` names in a comment. */
async function lostBy(type: string, sample: Sample, answer: (fields: Json) => Json): Promise<string[] | null> {
  const { collection } =
    collectionsOf(type).toSorted((a, b) => a.collection.pattern.length - b.collection.pattern.length)[0] ?? {};
  if (collection?.get === undefined || collection.rules.naming.part !== undefined) return null;
  const place = { id: collection.pattern.replaceAll(/\*+/g, 'x'), name: 'x', project: 'x', location: 'x' };
  const resources = [resource(`${type}.x`, { ...valuesOf(argumentsOf(type), sample), ...place })];
  const document = readTerraformFile(JSON.stringify({ values: { root_module: { resources } } }), 'state');
  const request = { document, exposed: [], stack: null, identity: null };
  const [offline] = googleTranslator(request)(new Map()).steps;
  if (offline === undefined || offline.losses.some((loss) => loss.includes('expose_env'))) return null;
  const input = objectOf(offline.tool['input'] as Json);
  const reads = {
    get: async () => ({ kind: 'ok', value: answer(input) }),
    list: async () => ({ kind: 'ok', value: [] }),
  };
  if (!('name' in input)) return null;
  const [live] = (await liveTranslator(request, reads as unknown as Reads))(new Map()).steps;
  const kept = new Set(leavesOf(live?.tool['input']));
  const { name: _name, ...fields } = input;
  const blamed = (live?.losses ?? []).flatMap((loss) => /Terraform's ([\w.]+), which has no/.exec(loss)?.[1] ?? []);
  const unfounded = blamed.filter((path) => !offline.losses.some((loss) => loss.includes(path.replace(/\..*/, ''))));
  return [...leavesOf(fields).filter((leaf) => !kept.has(leaf)), ...unfounded].map((one) => `${type}: ${one}`);
}

/** Types of all services, evenly spaced. The accounting of a huge type with every argument set takes seconds. */
const SMALL = [...ARGUMENTS.keys()].filter((type) => isGeneric(type) && pathsOf(argumentsOf(type)).length < 70);
const DRAWN = SMALL.filter((_, index) => index % Math.ceil(SMALL.length / casesOf(1000)) === 0);

test("--live keeps a firewall policy's rules beside Google's own", async () => {
  const withDefaultRule = (fields: Json) => {
    const { rules, ...others } = objectOf(fields);
    return { ...others, rules: [...listOf(rules), { priority: 2147483647, action: 'goto_next' }] };
  };
  expect(await lostBy('compute_network_firewall_policy_with_rules', VALUES, withDefaultRule)).toEqual([]);
});

test.each([
  ['zeros that Google leaves out', ZEROS, withoutZeros],
  ['zeros that Google shows', ZEROS, (fields: Json) => fields],
  ['other values', VALUES, (fields: Json) => fields],
])('--live keeps %s', async (_, sample, answer) => {
  const results = [];
  for (const type of DRAWN) results.push(await lostBy(type, sample, answer));
  expect(results.flatMap((lost) => lost ?? [])).toEqual([]);
  expect(results.filter((lost) => lost !== null).length).toBeGreaterThan(DRAWN.length / 2);
});
