// The baselines of 0.4.0 and 0.5.0 lack some of Yandex's fields that the next release recorded.
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { changesSince, omissionsOf } from '../../../src/core/changes/baseline.ts';
import type { ProviderFact } from '../../../src/core/log/facts.ts';
import { migrateFact } from '../../../src/eventlog/migrations/migrate.ts';
import { encodeRow } from '../../../src/eventlog/rows/encode.ts';
import { yandexCatalogue } from '../../../src/providers/yandex/catalogue.ts';
import { undeclaredOf } from '../../../src/providers/yandex/read/compare.ts';
import { json, leftFolder } from './left-folder.ts';

const STACK = ['--stack', 'yc-pr-12', '--emulator'];

function setPublicConfigRead(cwd: string, isOn: boolean): void {
  const path = join(cwd, '.infra/emulator/yc.json');
  const state = JSON.parse(readFileSync(path, 'utf8'));
  state.services['storage bucket']['acme-files-yc-pr-12'].row.anonymous_access_flags = { config_read: isOn };
  writeFileSync(path, JSON.stringify(state));
}

async function baselineDrift(cwd: string) {
  const { resources, not_checked } = (await json(cwd, 'drift', ...STACK, '--strict')).document;
  const fields = resources.flatMap((entry: { unmanaged_fields: unknown[] }) => entry.unmanaged_fields);
  return {
    changed: fields.map(({ path }: { path: string }) => path),
    unrecorded: not_checked.find(({ reason }: { reason: string }) => reason === 'unrecorded_fields')?.count ?? 0,
  };
}

async function confirmed(cwd: string, plans: readonly string[], confirms = plans) {
  const { digest } = (await json(cwd, ...plans, ...STACK)).document;
  return await json(cwd, ...confirms, ...STACK, '--confirm', digest);
}

test('a dangerous value that 0.4.0 did not record is not checked, also after an update, until it is adopted', async () => {
  const cwd = leftFolder('0.4.0/stacks');
  setPublicConfigRead(cwd, true);
  expect(await baselineDrift(cwd)).toEqual({ changed: [], unrecorded: 1 });

  const playbook = join(cwd, 'files.yaml');
  writeFileSync(playbook, readFileSync(playbook, 'utf8').replace('name: "acme-files', 'max_size_gib: 5, $&'));
  expect(await confirmed(cwd, ['plan'], ['apply'])).toMatchObject({
    code: 0,
    document: { steps: [{ change: 'none' }, { change: 'update' }] },
  });
  expect(await baselineDrift(cwd)).toEqual({ changed: [], unrecorded: 1 });

  expect(await confirmed(cwd, ['adopt', '--baseline'])).toMatchObject({ code: 0 });
  expect(await baselineDrift(cwd)).toEqual({ changed: [], unrecorded: 0 });
  setPublicConfigRead(cwd, false);
  expect(await baselineDrift(cwd)).toEqual({ changed: ['public_config_read'], unrecorded: 0 });
});

/** Appends the fact of an update by a release that took the bucket's unrecorded value for somebody's change. */
function carryOn(cwd: string, release: string): void {
  const path = join(cwd, '.infra/emulator/eventlog.jsonl');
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
  const cwd = leftFolder(`${first}/stacks`);
  setPublicConfigRead(cwd, true);
  for (const release of ['0.6.0', '0.7.0']) carryOn(cwd, release);
  expect(await baselineDrift(cwd)).toEqual(report);
});

test.each(['0.5.0', '0.6.0', '0.7.0'])('a baseline of %s shows that value as a change', async (release) => {
  const cwd = leftFolder(`${release}/stacks`);
  setPublicConfigRead(cwd, true);
  expect(await baselineDrift(cwd)).toEqual({ changed: ['public_config_read'], unrecorded: 0 });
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
