import { basename, dirname } from 'node:path';
import { expect, it } from 'vitest';
import { expectExit, openCloudInside } from '../../support/cloud/google.ts';
import { openProject } from '../../support/cloud/resources.ts';
import { readAnnotations } from '../../views/support/parsed.ts';

it("annotates a shipped module's steps at the line that uses it", async () => {
  const cloud = await openProject();
  cloud.write({
    steps: [
      { step: 'net', use: 'infra/network', with: { project: 'acme-logs', name: 'main', region: 'europe-west1' } },
    ],
  });
  const argv = ['plan', 'playbook.yaml', '--offline', '--out', 'github=r.txt'];
  expectExit(await cloud.run(argv, { GITHUB_WORKSPACE: dirname(cloud.folder) }), 0);
  const annotations = readAnnotations(cloud.readText('r.txt'));
  const files = new Set(annotations.flatMap(({ file }) => file ?? []));
  expect([...files]).toEqual([`${basename(cloud.folder)}/playbook.yaml`]);
});

it.each(['markdown', 'github', 'sarif', 'junit', 'html'])('a wrong command line fails in %s', async (format) => {
  const cloud = await openCloudInside();
  const ended = await cloud.run(['plan', 'playbook.yaml', '--nonsense', '--format', format]);
  expectExit(ended, 3);
  expect(ended.stdout).toMatch(/USAGE.*--nonsense/s);
});
