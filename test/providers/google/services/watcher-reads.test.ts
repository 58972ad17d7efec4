import { expect, test } from 'vitest';
import { CURATED, GENERIC_KINDS } from '../../../../src/providers/google/actions.ts';
import TABLE from '../../../../src/providers/google/iam/permissions.json' with { type: 'json' };
import { collectionsIn, permissionFor } from '../../../../src/providers/google/preflight/permission-names.ts';
import { keyOf } from '../../../../src/providers/google/preflight/roles.ts';
import { ALWAYS_LISTED, SEARCHED_KINDS } from '../../../../src/providers/google/services/cloudasset/cloudasset.ts';
import { BROWSER, READ_WITH, READS_DATA } from '../../../../src/providers/google/services/pipeline-roles.ts';
import {
  WATCHER_READS,
  WATCHER_READS_ABOVE_PROJECTS,
} from '../../../../src/providers/google/services/watcher-reads.ts';

const GRANTED = [...WATCHER_READS, ...WATCHER_READS_ABOVE_PROJECTS];
const OF_GOOGLE = new Map(
  Object.entries(TABLE.verbs).flatMap(([collection, verbs]) =>
    verbs.split(' ').map((verb) => [keyOf(collection + verb), collection + verb] as const),
  ),
);
const known = (name: string) => OF_GOOGLE.get(keyOf(name));

test("each of the watcher's permissions exists, and reads no data", () => {
  expect(GRANTED.filter((one) => known(one) !== one || READS_DATA.test(one))).toEqual([]);
  expect(GRANTED.filter((one) => !/\.(get|getMetadata|getIamPolicy|list|listTagBindings)$/.test(one))).toEqual([]);
});

function readsOf(kind: string): readonly string[] {
  const special = READ_WITH[kind];
  if (special !== undefined) return [special];
  const definition = GENERIC_KINDS.named(kind);
  const usual = (definition?.api.collections() ?? [])
    .filter((one) => `${one.service}.${one.kind}` === kind)
    .flatMap(({ service, pattern }) =>
      ['get', 'list', 'getIamPolicy'].flatMap(
        (verb) => permissionFor(service, collectionsIn(pattern), verb, known) ?? [],
      ),
    );
  return usual.length > 0 ? usual : (definition?.permissions.read ?? []);
}

test('watcher-reads.ts has the reads of each kind that is known in depth or searched', () => {
  const inDepth = GENERIC_KINDS.refinements.flatMap(({ kind, changes }) => (changes.knownInDepth ? kind : []));
  // Predefined roles read the first two services. IAM does not govern groups. The emulator's test reads a connection.
  const kinds = [...new Set([...inDepth, ...CURATED, ...ALWAYS_LISTED, ...SEARCHED_KINDS])].filter(
    (kind) => !/^(compute|logging|cloudidentity|servicenetworking)\./.test(kind),
  );
  const reads = kinds.flatMap(readsOf);
  expect(reads.length).toBeGreaterThan(100);
  expect(reads.filter((one) => !GRANTED.includes(one) && !BROWSER.permissions.test(one))).toEqual([]);
});
