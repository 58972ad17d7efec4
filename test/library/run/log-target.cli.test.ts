import { expect, it } from 'vitest';
import { type Cloud, codesOf, expectExit, linesOf, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { documentOf, driftSchema, ownedSchema } from '../../support/cloud/ownership.ts';
import { folder } from '../../support/cloud/playbooks.ts';

const LOG = '.infra/eventlog.jsonl';
const FOLDER = `google:cloudresourcemanager:folder:${ORG}/one`;

/** A cloud at an endpoint that the playbook names, with a folder made there. */
async function openOneFolder(): Promise<Cloud> {
  const cloud = await openCloudInside();
  return await cloud.given({
    defaults: { stack: 'prod' },
    steps: [folder('one', { parent: ORG, display_name: 'one' })],
  });
}

/** The same log with rows of the real cloud as well. */
function mix(cloud: Cloud): void {
  const rows = linesOf(cloud.readText(LOG));
  const other = rows.map((row) =>
    // A different hash makes it a distinct row.
    row
      .replaceAll(`"target":"${cloud.emulator.url}"`, '"target":"cloud"')
      .replaceAll('/one', '/two')
      .replace(/"hash":"./, '"hash":"x'),
  );
  cloud.writeText('mixed.jsonl', `${[...rows, ...other].join('\n')}\n`);
}

const owned = (cloud: Cloud, ...argv: readonly string[]) => documentOf(cloud, ownedSchema, 'log', 'owned', ...argv);

it('log owned and forget need no target where all rows of the log name the same one', async () => {
  const cloud = await openOneFolder();
  const shown = await owned(cloud);
  expect(shown.document).toMatchObject({ target: cloud.emulator.url, owned: [{ urn: FOLDER }] });
  expect((await owned(cloud, '--at', '2999-01-01')).document.owned).toHaveLength(1);
  const preview = await cloud.run(['forget', FOLDER, '--format', 'json']);
  expectExit(preview, 0);
  const { digest, target } = JSON.parse(preview.stdout);
  expect(target).toBe(cloud.emulator.url);
  expectExit(await cloud.run(['forget', FOLDER, '--confirm', digest]), 0);
  expect(cloud.rows.at(-1)).toMatchObject({ target: cloud.emulator.url, provider_fact: { forgotten: true } });
  expect((await owned(cloud)).document).toMatchObject({ owned: [], tombstoned: 1 });
});

it('rows of several targets are never mixed: without a flag it is the real cloud, and the others are named', async () => {
  const cloud = await openOneFolder();
  mix(cloud);
  const plain = await owned(cloud, '--eventlog', 'mixed.jsonl');
  expect(plain.document).toMatchObject({ target: 'cloud', owned: [{ urn: FOLDER.replace('/one', '/two') }] });
  expect(plain.stderr).toContain(`--endpoint ${cloud.emulator.url}`);
  const there = await owned(cloud, '--eventlog', 'mixed.jsonl', '--endpoint', cloud.emulator.url);
  expect(there.document).toMatchObject({ target: cloud.emulator.url, owned: [{ urn: FOLDER }] });
  expectExit(await cloud.fail(['forget', FOLDER, '--eventlog', 'mixed.jsonl']), 5);
});

it("drift and recover contact the log's endpoint only if the caller allows it", async () => {
  const cloud = await openOneFolder();
  cloud.resetRequests();
  const refused = await cloud.run(['drift', '--format', 'json'], { INFRA_ALLOW_ENDPOINT: '' });
  expectExit(refused, 2);
  expect(JSON.parse(refused.stdout).resources).toMatchObject([
    { urn: FOLDER, drift: 'unchecked', why: expect.stringContaining('allow') },
  ]);
  expect(cloud.requests).toEqual([]);
  const recovered = await cloud.run(['recover', '--format', 'json']);
  expectExit(recovered, 0);
  expect(JSON.parse(recovered.stdout)).toMatchObject({ target: cloud.emulator.url, unresolved: [] });
});

it("log owned shows the emulator's rows without a flag, but drift needs --emulator", async () => {
  const cloud = await openCloudInside();
  cloud.write({ defaults: { stack: 'prod' }, steps: [folder('one', { parent: ORG, display_name: 'one' })] });
  await cloud.applied('--emulator');
  const log = ['--eventlog', '.infra/emulator/eventlog.jsonl'];
  expect((await owned(cloud, ...log)).document).toMatchObject({ target: 'emulator', owned: [{ urn: FOLDER }] });
  const drift = await documentOf(cloud, driftSchema, 'drift', ...log);
  expect(drift.document.resources).toEqual([]);
  expect(drift.stderr).toContain('--emulator');
  expect(codesOf(drift.document.diagnostics)).toEqual([]);
});
