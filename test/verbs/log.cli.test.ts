import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { codesOf, expectExit, linesOf, ORG, openCloudInside } from '../support/cloud/google.ts';
import { driftDocument, owned } from '../support/cloud/ownership.ts';
import { folder, grant } from '../support/cloud/playbooks.ts';
import { changesBetween, treeOf } from '../support/safety/tree.ts';
import { FOLDER, openFolderAndProject, PROJECT, verify } from './support/folder-and-project.ts';

const LOG = '.infra/eventlog.jsonl';

it('verify confirms the chain and the head that apply printed', async () => {
  const cloud = await openCloudInside();
  cloud.write({ defaults: { stack: 'prod' }, steps: [folder('one', { parent: ORG, display_name: 'one' })] });
  expect((await verify(cloud)).document).toMatchObject({ ok: true, rows: 0, first_bad: null });
  const { report } = await cloud.converge();
  const sound = await verify(cloud, '--head', report.head ?? '');
  expectExit(sound, 0);
  expect(sound.document).toMatchObject({ ok: true, rows: 4, first_bad: null, head: report.head });
  const other = await verify(cloud, '--head', `4:${'0'.repeat(64)}`);
  expectExit(other, 5);
  expect(other.document).toMatchObject({ ok: false, first_bad: null });
  expectExit(await cloud.fail(['log', 'verify', '--head', 'nonsense']), 3);
});

it('verify reports the rows whose integrity it cannot check', async () => {
  const cloud = await openFolderAndProject();
  const rows = cloud.rows.length;
  const fact = JSON.stringify({
    provider_fact: cloud.rows.find(({ type }) => type === 'provider.fact')?.['provider_fact'],
  });
  cloud.writeText('noetl.jsonl', `${fact}\n`);
  const foreign = ['--eventlog', 'noetl.jsonl'];
  expect((await verify(cloud)).document).toMatchObject({ ok: true, rows, unsealed: 0 });
  expect((await verify(cloud, ...foreign)).document).toMatchObject({ ok: true, rows: 1, unsealed: 1 });
  const alone = await cloud.run(['log', 'verify', ...foreign]);
  expect(alone.stdout).toContain('1 row: it carries no seal, so changes to it cannot be detected.');
  cloud.writeText('mixed.jsonl', `${cloud.readText(LOG)}${fact}\n{"provider_fa`);
  const mixed = await cloud.run(['log', 'verify', '--eventlog', 'mixed.jsonl']);
  expectExit(mixed, 0);
  expect(mixed.stdout).toContain(`${rows + 1} rows: 1 carries no seal`);
  expect(mixed.stdout).toContain('LOG_TORN');
});

it('one changed byte of any row makes verify name that row; an apply then refuses', async () => {
  const cloud = await openFolderAndProject();
  const lines = linesOf(cloud.readText(LOG));
  for (const [index, line] of lines.entries()) {
    // In the payload, the hash and the sequence number.
    for (const at of [line.indexOf('"urn"') + 8, line.lastIndexOf('"hash"') + 12, line.indexOf('T') + 2]) {
      const changed = `${line.slice(0, at)}${line[at] === 'x' ? 'y' : 'x'}${line.slice(at + 1)}`;
      writeFileSync(join(cloud.folder, LOG), `${lines.with(index, changed).join('\n')}\n`);
      const broken = await verify(cloud);
      expectExit(broken, 5);
      expect(broken.document, `byte ${at} of row ${index + 1}`).toMatchObject({
        ok: false,
        first_bad: { line: index + 1 },
      });
      expect(codesOf(broken.document.diagnostics)).toEqual(['CHAIN_BROKEN']);
    }
  }
  const { plan } = await cloud.plan();
  cloud.resetRequests();
  const failed = await cloud.fail(['apply', 'playbook.yaml', '--confirm', plan.digest ?? '']);
  expectExit(failed, 5);
  expect(codesOf(failed.failure.diagnostics)).toEqual(['CHAIN_BROKEN']);
  expect(cloud.requests).toEqual([]);
});

it('show filters rows by stack, subject and count, and writes nothing', async () => {
  const cloud = await openFolderAndProject();
  const before = treeOf(cloud.folder);
  const rows = async (...argv: readonly string[]) =>
    JSON.parse((await cloud.run(['log', 'show', '--format', 'json', ...argv])).stdout).rows;
  expect(await rows()).toEqual(cloud.rows);
  expect(await rows('--limit', '2')).toEqual(cloud.rows.slice(-2));
  expect(await rows('--stack', 'other')).toEqual([]);
  expect(await rows('--stack', 'prod')).toHaveLength(cloud.rows.length);
  const about = await rows('--target', 'web');
  expect(about.map(({ type }: { type: string }) => type).sort()).toEqual([
    'provider.fact',
    'provider.intent',
    'provider.outcome',
  ]);
  expect(await rows('--target', PROJECT)).toEqual(about);
  const human = await cloud.run(['log', 'show']);
  expect(human.stdout).toContain('about to create project acme-web');
  expect(changesBetween(before, treeOf(cloud.folder))).toEqual([]);
  expectExit(await cloud.fail(['log', 'shwo']), 3);
});

it('owned lists the resources owned now or at a given time', async () => {
  const cloud = await openCloudInside();
  cloud.write({ defaults: { stack: 'prod' }, steps: [folder('one', { parent: ORG, display_name: 'one' })] });
  await cloud.applied();
  const between = String(cloud.rows.at(-1)?.['recorded_at']);
  cloud.write({
    defaults: { stack: 'dev' },
    steps: [grant('team', { organization: ORG, role: 'roles/browser', member: 'group:team@example.com' })],
  });
  await cloud.applied();
  const now = await owned(cloud);
  expectExit(now, 0);
  expect(now.document.owned).toEqual([
    expect.objectContaining({
      urn: FOLDER,
      stack: 'prod',
      provider: 'google',
      resource_id: expect.stringMatching(/^folders\//),
      protected: true,
      since: expect.any(String),
    }),
    expect.objectContaining({ stack: 'dev', resource_type: 'binding', protected: false }),
  ]);
  expect((await owned(cloud, '--stack', 'dev')).document.owned).toHaveLength(1);
  expect((await owned(cloud, '--at', between)).document.owned.map(({ urn }) => urn)).toEqual([FOLDER]);
  expect((await owned(cloud, '--at', '2020-01-01')).document.owned).toEqual([]);
  expectExit(await cloud.fail(['log', 'owned', '--at', 'yesterday']), 3);
});

it('owned and drift say so where the log is about other targets only', async () => {
  const cloud = await openFolderAndProject();
  const said = `only for ${cloud.emulator.url} (--endpoint ${cloud.emulator.url})`;
  const elsewhere = ['--endpoint', 'http://127.0.0.1:9'];
  const away = await cloud.run(['log', 'owned', ...elsewhere]);
  expectExit(away, 0);
  expect(away.stderr).toContain(said);
  expect((await cloud.run(['drift', ...elsewhere])).stderr).toContain(said);
  expect((await owned(cloud)).stderr).toBe('');
});

it('execution_id 9223372036854775807 comes out as it went in', async () => {
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: 'acme-web', number: '555', parent: ORG }] } });
  const fact = {
    urn: PROJECT,
    provider: 'google',
    service: 'cloudresourcemanager',
    resource_type: 'project',
    verb: 'ensure',
    stack: 'prod',
    desired: { project_id: 'acme-web', parent: ORG },
    execution_id: 0,
    outcome: 'changed',
  };
  const line = JSON.stringify({ provider_fact: fact }).replace(
    '"execution_id":0',
    '"execution_id":9223372036854775807',
  );
  cloud.writeText('noetl.jsonl', `${line}\n`);
  const log = ['--eventlog', 'noetl.jsonl'];
  const exact = /"(last_)?execution_id": ?9223372036854775807\b/;
  const target = ['--endpoint', cloud.emulator.url];
  for (const argv of [
    ['log', 'owned', ...target],
    ['log', 'show'],
    ['why', PROJECT],
  ]) {
    const [json, lines] = [
      await cloud.run([...argv, ...log, '--format', 'json']),
      await cloud.run([...argv, ...log, '--format', 'ndjson']),
    ];
    expect(json.stdout).toMatch(exact);
    if (argv[1] === 'show') expect(lines.stdout).toMatch(exact);
  }
  expect((await cloud.run(['why', PROJECT, '-v', ...log])).stdout).toContain('run 9223372036854775807');
  cloud.write({ defaults: { stack: 'prod' }, steps: [folder('x', { parent: ORG, display_name: 'x' })] });
  for (const format of ['json', 'ndjson']) {
    expect((await cloud.run(['orphans', 'playbook.yaml', '--format', format, ...log])).stdout).toMatch(exact);
  }
  expect((await driftDocument(cloud, 'playbook.yaml', ...log)).document.summary).toMatchObject({ in_sync: 1 });
});
