import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { codesOf, expectExit } from '../support/cloud/google.ts';
import { owned } from '../support/cloud/ownership.ts';
import { runInfra } from '../support/program/cli-host.ts';
import { folderWithPlaybook } from '../support/program/playbook-folder.ts';
import { FOLDER, openFolderAndProject, PROJECT, verify } from './support/folder-and-project.ts';
import { urn, withOrphan } from './support/orphaned-folder.ts';

it('forget ends ownership without a cloud call, once its digest is confirmed', async () => {
  const cloud = await openFolderAndProject();
  cloud.resetRequests();
  const forget = ['forget', PROJECT, '--endpoint', cloud.emulator.url];
  const shown = await cloud.run([...forget, '--format', 'json']);
  expectExit(shown, 0);
  const { digest } = JSON.parse(shown.stdout);
  expect(JSON.parse(shown.stdout)).toMatchObject({ command: 'forget', urn: PROJECT, stack: 'prod', forgotten: false });
  expect((await cloud.run(forget)).stdout).toContain(`--confirm ${digest}`);
  expectExit(await cloud.fail([...forget, '--confirm', 'ab'.repeat(32)]), 5);
  expect((await owned(cloud)).document.owned).toHaveLength(2);
  const done = await cloud.run([...forget, '--confirm', digest, '--format', 'json']);
  expectExit(done, 0);
  expect(JSON.parse(done.stdout)).toMatchObject({
    forgotten: true,
    provider_fact: { outcome: 'absent', forgotten: true },
  });
  expect((await owned(cloud)).document).toMatchObject({
    owned: [expect.objectContaining({ urn: FOLDER })],
    tombstoned: 1,
  });
  expect(cloud.requests).toEqual([]);
  expect(cloud.projectOf('acme-web').state).toBe('ACTIVE');
  // Confirming a completed digest again writes nothing.
  const again = await cloud.run([...forget, '--confirm', digest]);
  expectExit(again, 0);
  expect(again.stdout).toContain('already forgotten');
  expectExit(await cloud.fail([...forget, '--confirm', digest, '--eventlog', 'https://noetl.example']), 3);
  expect((await verify(cloud)).document.ok).toBe(true);
});

it("forget --stack refuses another stack's resources", async () => {
  const cloud = await withOrphan();
  const refused = await cloud.fail(['forget', urn('two'), '--stack', 'dev']);
  expectExit(refused, 5);
  expect(codesOf(refused.failure.diagnostics)).toEqual(['NOT_OURS']);
  expectExit(await cloud.run(['forget', urn('two'), '--stack', 'prod']), 0);
});

it('the command that confirms a forget keeps --skip-invalid', async () => {
  const cwd = folderWithPlaybook();
  const infra = (line: string) => runInfra(line.split(' '), { cwd });
  const { digest, steps } = JSON.parse((await infra('plan p.yaml --emulator --format json')).stdout);
  await infra(`apply --emulator --confirm ${digest}`);
  writeFileSync(join(cwd, 'other.jsonl'), '{}\nbroken\n{}\n');
  const { stdout } = await infra(`forget ${steps[0].urn} --emulator --read-eventlog other.jsonl --skip-invalid`);
  expect(await infra(/infra (forget .*)/.exec(stdout)?.[1] ?? '')).toMatchObject({ code: 0 });
});
