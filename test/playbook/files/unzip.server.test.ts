// Gives the archive that the built program has uploaded to Info-ZIP's unzip.
import { chmodSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { ORG, openCloud } from '../../support/cloud/google.ts';
import { yamlText } from '../../support/cloud/playbooks.ts';

const FILES = { 'bin/start': '#!/bin/sh\n', empty: '', 'lib/grüße.js': 'export const a = 1;\n'.repeat(5000) };

it('unzip accepts an archive, and restores its contents and modes', async () => {
  const cloud = await openCloud({ seed: { projects: [{ projectId: 'acme-shop', parent: ORG }] } });
  for (const [name, text] of Object.entries(FILES)) cloud.writeText(`code/${name}`, text);
  chmodSync(join(cloud.folder, 'code/bin/start'), 0o700);
  const input = { bucket: 'acme-code', name: 'app.zip', archive: '{{ filesets.code }}' };
  const workflow = [
    {
      step: 'bucket',
      action: 'google.storage.buckets.ensure',
      input: { name: 'acme-code', project: 'acme-shop', location: 'US' },
    },
    { step: 'zip', action: 'google.storage.buckets.objects.ensure', input },
  ];
  const head = { apiVersion: 'infra/v1', metadata: { name: 'app' }, filesets: { code: { folder: 'code' } } };
  cloud.writeText('playbook.yaml', yamlText({ ...head, defaults: cloud.defaults, workflow }));
  await cloud.applied();
  const url = `${cloud.emulator.url}/storage/v1/b/acme-code/o/app.zip?alt=media`;
  const response = await fetch(url, { headers: { authorization: 'Bearer any' } });
  writeFileSync(join(cloud.folder, 'app.zip'), Buffer.from(await response.arrayBuffer()));

  const unzip = (...words: string[]) => execa('unzip', words, { cwd: cloud.folder, env: { LC_ALL: 'C.UTF-8' } });
  expect((await unzip('-t', 'app.zip')).stdout).toContain('No errors detected');
  await unzip('app.zip', '-d', 'out');
  const paths = Object.keys(FILES).map((name) => join(cloud.folder, 'out', name));
  expect(paths.map((path) => readFileSync(path, 'utf8'))).toEqual(Object.values(FILES));
  expect(paths.map((path) => statSync(path).mode & 0o777)).toEqual([0o755, 0o644, 0o644]);
});
