import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { isJsonObject, type Json, type JsonObject, memberOf, objectOf } from '../../../src/core/values/value.ts';
import { GENERIC_KINDS } from '../../../src/providers/google/actions.ts';
import type { Field } from '../../../src/providers/google/generic/model/field.ts';
import { isReported } from '../../../src/providers/google/generic/model/reported.ts';
import { Resource } from '../../../src/providers/google/generic/model/resource.ts';
import { ROOT } from '../../support/cli-process.ts';
import { expectExit } from '../../support/e2e/cloud.ts';
import { openRealisticCloud } from '../../support/realistic-cloud.ts';
import { casesOf } from '../../support/soak.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { report } from './support.ts';

/** Those for Yandex are not on this emulator, and one is wrong on purpose. */
const LEFT_OUT = /^(yandex-|twelve-mistakes)/;
const FIXTURES = readdirSync(join(ROOT, 'fixtures/playbooks')).filter((name) => !LEFT_OUT.test(name));
const DEEPEST = 4;

interface Edit {
  readonly keys: readonly string[];
  readonly value: Json;
}

/** The exceptions of docs/guides/drift.md, and the fields that say which resource it is or whether it is deleted. */
function isExcepted(field: Field): boolean {
  const { path, rules } = field;
  const isNamesOnly =
    field.isWriteOnly || /(^|\.)(env|args|command|\w*([vV]ariables|[hH]eaders?|[mM]etadata))$/.test(path);
  const moved = [
    ...Object.keys(rules.compare.movedByGoogle ?? {}),
    ...(rules.compare.unwatched ?? []),
    ...(rules.import.omits ?? []),
  ];
  const isMoved =
    isReported(field) || moved.includes(path) || field.isIn('serverRewritten') || field.isIn('notSentBack');
  const isIdentity = /^(name|parent|id|selfLink\w*|deleted|state)$|(^|\.)(kind|etag|\w*[fF]ingerprint)$/.test(path);
  return field.isOutputOnly || isNamesOnly || isMoved || isIdentity || rules.lists.shared?.[path] !== undefined;
}

function otherValue(field: Field, live: Json | undefined): Json | undefined {
  if (field.type === 'boolean') return live !== true;
  if (field.type === 'integer' || field.type === 'number') return Number(live ?? 0) + 7;
  if (field.type === 'int64') return String(Number(live ?? 0) + 7);
  if (field.type === 'duration') return `${Number.parseFloat(String(live ?? 0)) + 7}s`;
  if (field.type === 'enum') return field.values.findLast((value) => ![live, '', field.zero].includes(value));
  return field.type === 'text' ? `by-hand-${String(live).length}` : undefined;
}

/** One edit for each settable field, set or not, and for those of each list's first element. */
function editsOf(field: Field, live: Json | undefined, keys: readonly string[] = []): readonly Edit[] {
  if (keys.length > DEEPEST || (keys.length > 0 && isExcepted(field))) return [];
  if (field.type === 'object')
    return field.keys.flatMap((key) => editsOf(field.at(key), memberOf(live, key), [...keys, key]));
  if (field.type === 'map') return editsOf(field.at('by-hand'), undefined, [...keys, 'by-hand']);
  const [first] = Array.isArray(live) ? live : [];
  if (field.type === 'list' && isJsonObject(first)) return editsOf(field.item, first, [...keys, '0']);
  const value = otherValue(field.type === 'list' ? field.item : field, first ?? live);
  return value === undefined ? [] : [{ keys, value: field.type === 'list' ? [value] : value }];
}

function edited(holder: Json | undefined, { keys: [key, ...rest], value }: Edit): Json {
  if (key === undefined) return value;
  if (Array.isArray(holder)) return holder.with(Number(key), edited(holder[Number(key)], { keys: rest, value }));
  return { ...objectOf(holder), [key]: edited(memberOf(holder, key), { keys: rest, value }) };
}

type Owned = { urn: string; resource_type: string; resource_id: string; last_desired: JsonObject };
type Entry = { urn: string; drift: string };

test.each(FIXTURES)(
  '%s is quiet, and drift shows a change of any settable field',
  { timeout: 240_000 },
  async (name) => {
    const stateFile = join(temporaryFolder(), 'google.json');
    const cloud = await openRealisticCloud({ stateFile, operationPolls: 0, knobs: { realistic: false } });
    cloud.useFixture(name);
    expectExit(await cloud.converge(), 0);
    const drift = () => report(cloud, 'drift playbook.yaml --strict');
    expect(await drift()).toMatchObject({ code: 0, summary: { no_baseline: 0 } });

    const state = cloud.emulator.snapshot() as { resources: Record<string, JsonObject> };
    const { owned } = (await report(cloud, 'log owned')) as { owned: Owned[] };
    const subjects = owned.flatMap(({ urn, resource_type: type, resource_id: id, last_desired: desired }) => {
      const api = GENERIC_KINDS.named(type)?.api;
      const key = Object.keys(state.resources).find((one) => one.endsWith(`/${id}`));
      const schema = api && Resource.find(api, desired)?.schema;
      const createOnly = Object(desired)['@create_only'] ?? [];
      if (key === undefined || !schema) return [];
      const edits = editsOf(schema, state.resources[key]).filter(
        ({ keys }) =>
          !createOnly.some((path: string) =>
            keys
              .filter((one) => one !== '0')
              .join('.')
              .startsWith(path),
          ),
      );
      return edits.length === 0 ? [] : { urn, key, edits };
    });
    // Each round changes one field of every resource.
    const rounds = fc.sample(fc.tuple(...subjects.map(({ edits }) => fc.constantFrom(...edits))), {
      seed: 26,
      numRuns: casesOf(15),
      unbiased: true,
    });
    for (const round of subjects.length === 0 ? [] : rounds) {
      const changed = subjects.map(({ key }, at) => [key, edited(state.resources[key], round[at] as Edit)]);
      writeFileSync(
        stateFile,
        JSON.stringify({ ...state, resources: { ...state.resources, ...Object.fromEntries(changed) } }),
      );
      const quiet = new Set(
        (await drift()).resources.flatMap((one: Entry) => (one.drift === 'in_sync' ? one.urn : [])),
      );
      expect(subjects.flatMap(({ urn }, at) => (quiet.has(urn) ? `${urn} ${round[at]?.keys.join('.')}` : []))).toEqual(
        [],
      );
    }
  },
);
