// Baselines that are missing, have placeholders, or lack fields that a later release records.
import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { changesSince, omissionsOf } from '../../../src/core/changes/baseline.ts';
import type { ProviderFact } from '../../../src/core/log/facts.ts';
import { migrateFact } from '../../../src/eventlog/migrations/migrate.ts';
import { encodeRow } from '../../../src/eventlog/rows/encode.ts';
import { yandexCatalogue } from '../../../src/providers/yandex/catalogue.ts';
import { undeclaredOf } from '../../../src/providers/yandex/read/compare.ts';
import { stepAt } from '../../support/cloud/google.ts';
import { GOOGLE_STATE, type Left, LOG, openLeft, YC_STATE } from './left-folder.ts';

const STACK = '--stack yc-pr-12';

function setPublicConfigRead({ edit }: Left, isOn: boolean): void {
  edit(YC_STATE, (text) => {
    const state = JSON.parse(text);
    state.services['storage bucket']['acme-files-yc-pr-12'].row.anonymous_access_flags = { config_read: isOn };
    return JSON.stringify(state);
  });
}

async function baselineDrift({ run }: Left) {
  const { resources, not_checked } = (await run(`drift ${STACK} --strict`)).document;
  const fields = resources.flatMap((entry: { unmanaged_fields: unknown[] }) => entry.unmanaged_fields);
  return {
    changed: fields.map(({ path }: { path: string }) => path),
    unrecorded: not_checked.find(({ reason }: { reason: string }) => reason === 'unrecorded_fields')?.count ?? 0,
  };
}

test('a dangerous value that 0.4.0 did not record is not checked, also after an update, until it is adopted', async () => {
  const left = await openLeft('0.4.0/stacks');
  setPublicConfigRead(left, true);
  expect(await baselineDrift(left)).toEqual({ changed: [], unrecorded: 1 });

  left.edit('files.yaml', (text) => text.replace('name: "acme-files', 'max_size_gib: 5, $&'));
  expect(await left.carryOut(`plan ${STACK}`)).toMatchObject({
    code: 0,
    document: { steps: [{ change: 'none' }, { change: 'update' }] },
  });
  expect(await baselineDrift(left)).toEqual({ changed: [], unrecorded: 1 });

  expect(await left.carryOut(`adopt --baseline ${STACK}`)).toMatchObject({ code: 0 });
  expect(await baselineDrift(left)).toEqual({ changed: [], unrecorded: 0 });
  setPublicConfigRead(left, false);
  expect(await baselineDrift(left)).toEqual({ changed: ['public_config_read'], unrecorded: 0 });
});

/** Appends the fact of an update by a release that took the bucket's unrecorded value for somebody's change. */
function carryOn({ cwd }: Left, release: string): void {
  const path = join(cwd, LOG);
  const rows = readFileSync(path, 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));
  const last = rows.at(-1);
  const row = { ...rows.findLast(({ provider_fact: fact }) => fact?.urn.endsWith('/yc-pr-12/files')), infra: release };
  row.provider_fact.memory.open_changes = [{ path: 'public_config_read', mark: '#b5bea41b', after: 1, until: 2 }];
  // The fold may skip a plain fact that a later one replaces.
  row.provider_fact.ephemeral = undefined;
  const place = { sequence: last.global_sequence + 1, prev: last.hash, recordedAt: last.recorded_at };
  appendFileSync(path, encodeRow(row, row, place).line);
}

test.each([
  { first: '0.4.0', changed: [], unrecorded: 1 },
  { first: '0.5.0', changed: ['public_config_read'], unrecorded: 0 },
])('a baseline of $first keeps its meaning after later releases have carried it on', async ({ first, ...report }) => {
  const left = await openLeft(`${first}/stacks`);
  setPublicConfigRead(left, true);
  for (const release of ['0.6.0', '0.7.0']) carryOn(left, release);
  expect(await baselineDrift(left)).toEqual(report);
});

test.each(['0.5.0', '0.6.0', '0.7.0'])('a baseline of %s shows that value as a change', async (release) => {
  const left = await openLeft(`${release}/stacks`);
  setPublicConfigRead(left, true);
  expect(await baselineDrift(left)).toEqual({ changed: ['public_config_read'], unrecorded: 0 });
});

test.each([
  { version: '0.5.0', changed: [], omitted: [{ path: 'domains' }] },
  { version: '0.6.0', changed: [{ path: 'domains' }], omitted: [] },
])("a gateway's domain, by an empty baseline of $version", ({ version, changed, omitted }) => {
  const kind = 'serverless_api_gateway';
  const fact = { provider: 'yandex', resource_type: kind, memory: { baseline: {} } } as ProviderFact;
  const baseline = migrateFact(fact, version).memory?.baseline ?? {};
  const now = undeclaredOf({ kind, fields: { domains: [{ domain: 'api.acme.example' }] }, labels: {} })({});
  expect(changesSince(baseline, now, { catalogue: yandexCatalogue, resourceType: kind })).toMatchObject(changed);
  expect(omissionsOf(baseline, now)).toMatchObject(omitted);
});

test.each(['0.4.0', '0.5.0', '0.6.0', '0.7.0'])(
  'the baselines of %s show the fields that somebody changed',
  async (release) => {
    const { code, document } = await (await openLeft(`${release}/stacks`)).run('drift --stack prod');
    expect([code, document.summary.no_baseline]).toEqual([2, 0]);
    expect(
      document.resources.flatMap((entry: { unmanaged_fields: unknown[] }) => entry.unmanaged_fields),
    ).toMatchObject([
      { path: 'priority', actual: 900 },
      { path: 'disabled', actual: true },
    ]);
  },
);

test.each([
  ['app', GOOGLE_STATE, 'spare.example', 'stranger.example'],
  ['yc', YC_STATE, 'PERMISSION_READ', 'PERMISSION_FULL_CONTROL'],
])('the placeholder that 0.15.0 adopted in the stack %s hides no later change', async (stack, file, from, to) => {
  const { run, edit, carryOut } = await openLeft('0.15.0/accepted');
  edit(file, (text) => text.replaceAll(from, to));
  for (const selection of [`--stack ${stack}`, '--all', '']) {
    const { resources } = (await run(`drift ${selection}`)).document;
    expect(resources, selection).toContainEqual(expect.objectContaining({ stack, drift: 'modified' }));
  }
  await carryOut(`plan --stack ${stack}`);
  expect((await run(`drift --stack ${stack}`)).code).toBe(0);
});

test("a subnet's second range is drift", async () => {
  const { run, edit } = await openLeft('0.16.0/titled');
  edit(YC_STATE, (text) => text.replace('"10.0.1.0/24"', '$&, "10.0.2.0/24"'));
  expect((await run('drift yc.yaml')).code).toBe(2);
});

test('a machine whose fact has no baseline loses its address in place, and its SSH key counts as unchanged', async () => {
  const { run, edit } = await openLeft('0.1.0');
  edit('gateway.yaml', (text) => text.replace('address_dependency: address', 'nat: false'));
  expect(stepAt((await run('plan gateway.yaml')).document, 'instance')).toMatchObject({
    change: 'update',
    diagnostics: [{ code: 'INTERRUPTS' }],
  });
});
