import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { expectExit, infra } from '../../support/program/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const TOPIC = { step: 'news', action: 'google.pubsub.topics.ensure', input: { project: 'acme-web', name: 'news' } };
const NETWORK = {
  step: 'net',
  action: 'yandex.vpc.network.ensure',
  settings: { folder_id: 'b1gexamplefolder0001' },
  identity: { project: 'acme', owner: 'platform' },
  input: { name: 'net' },
};

test('a plan finds the resources of a cloud that only the log names, as the apply does', {
  timeout: 120_000,
}, async () => {
  const cwd = temporaryFolder();
  const run = async (...argv: readonly string[]) => {
    const ended = await infra([...argv, 'p.json', '--emulator', '--format', 'json'], { cwd });
    expectExit(ended, 0);
    return JSON.parse(ended.stdout);
  };
  const applyOf = async (...workflow: readonly object[]) => {
    const defaults = { stack: 'web', reconcile: 'enforce' };
    writeFileSync(
      join(cwd, 'p.json'),
      JSON.stringify({ apiVersion: 'infra/v1', metadata: { name: 'p' }, defaults, workflow }),
    );
    return (await run('apply', '--confirm', (await run('plan')).digest)).summary;
  };
  expect(await applyOf(TOPIC, NETWORK)).toMatchObject({ changed: 2 });
  expect(await applyOf(TOPIC)).toMatchObject({ deleted: 1 });
});
