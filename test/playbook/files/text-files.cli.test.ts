import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { stringify } from 'yaml';
import { expectExit } from '../../support/cloud/google.ts';
import { openProject, PROJECT } from '../../support/cloud/resources.ts';

const SCRIPT = '# café\nserve {{ port }}\n';

async function openWith(content: string | Buffer, path = 'start.sh') {
  const cloud = await openProject();
  const input = {
    name: `${PROJECT}/global/networks/main`,
    description: "{{ workload.script | render({'port': 80}) }}",
  };
  const playbook = {
    apiVersion: 'infra/v1',
    metadata: { name: 'texts' },
    files: { start: path },
    workload: { script: '{{ files.start }}' },
    defaults: { ...cloud.defaults, stack: 'prod' },
    workflow: [{ step: 'network', action: 'google.compute.networks.ensure', input }],
  };
  cloud.writeText('playbook.yaml', stringify(playbook));
  writeFileSync(join(cloud.folder, 'start.sh'), content);
  return cloud;
}

it.each([
  ['UTF-8', SCRIPT, SCRIPT],
  ['Notepad', `\uFEFF${SCRIPT.replaceAll('\n', '\r\n')}`, SCRIPT],
  ['PowerShell', Buffer.from(`\uFEFF${SCRIPT}`, 'utf16le'), SCRIPT],
  ['an empty file', '', ''],
])('reads a text file: %s', async (_, content, text) => {
  const cloud = await openWith(content);
  expect(JSON.parse((await cloud.run(['console', 'playbook.yaml', 'files.start'])).stdout)).toBe(text);
});

it.each([
  ['start.sh', 'not UTF-8 text'],
  ['absent.sh', 'does not exist'],
  ['../start.sh', 'leads outside'],
  ['*.sh', 'is a pattern'],
])('refuses %s at its line', async (path, words) => {
  const cloud = await openWith(Buffer.from(SCRIPT, 'latin1'), path);
  const { code, failure } = await cloud.fail(['plan', 'playbook.yaml']);
  expect([code, failure.diagnostics]).toMatchObject([
    3,
    [{ detail: expect.stringContaining(words), source: { line: 5 } }],
  ]);
});

it.each(['.env', 'link'])('keeps %s from an untrusted playbook', async (path) => {
  const cloud = await openWith('', path);
  cloud.writeText('.env', 'private');
  symlinkSync('.env', join(cloud.folder, 'link'));
  expectExit(await cloud.plan('--offline'), 0);
  const { failure } = await cloud.fail(['plan', 'playbook.yaml', '--untrusted']);
  expect(failure.diagnostics[0]?.detail).toContain('hidden');
});

it('applies only the text that was planned', async () => {
  const cloud = await openWith(SCRIPT);
  const { plan } = await cloud.plan();
  const planned = readFileSync(join(cloud.folder, 'start.sh'));
  cloud.writeText('start.sh', 'other');
  expectExit(await cloud.run(['apply', '--confirm', plan.digest ?? '']), 5);
  writeFileSync(join(cloud.folder, 'start.sh'), planned);
  expectExit(await cloud.run(['apply', '--confirm', plan.digest ?? '']), 0);
  expect(cloud.emulator.requests.find(({ method }) => method === 'POST')?.body).toMatchObject({
    description: '# café\nserve 80\n',
  });
});
