import { expect, test } from 'vitest';
import { parseProjectConfig } from '../../../src/playbook/config/project.ts';
import { openStacks, topic } from '../../support/cloud/stacks.ts';

test('a bare drift takes the playbooks of the default stack, and still checks every stack', async () => {
  const stacks = await openStacks();
  stacks.write([topic('jobs-{{ infra.stack }}')]);
  await stacks.confirm('apply --all');
  stacks.cloud.writeText('infra.yaml', `stack: dev\n${stacks.cloud.readText('infra.yaml')}`);
  expect(await stacks.run('drift')).toEqual({ code: 0, output: expect.stringContaining('2 in sync') });
});

test('why --grants searches a stack whose steps do not load here, and takes --allow-path', async () => {
  const stacks = await openStacks();
  stacks.write([topic('jobs-{{ workload.suffix }}')]);
  await stacks.confirm('apply --stack dev --set suffix=a');
  const bindings = [{ role: 'roles/pubsub.admin', members: ['user:bo@acme.example'] }];
  await stacks.cloud.outOfBand('POST', '/v1/projects/acme-dev/topics/jobs-a:setIamPolicy', { policy: { bindings } });
  for (const flags of ['', ' --allow-path .'])
    expect((await stacks.run(`why user:bo@acme.example --grants${flags}`)).output).toContain('roles/pubsub.admin');
});

test('requires stops another release before it reads a playbook or an unknown key', async () => {
  const stacks = await openStacks();
  stacks.cloud.writeText(
    'infra.yaml',
    'requires: ">=99"\nof_a_later_release: true\nstacks: { dev: { playbooks: [none.yaml] } }\n',
  );
  for (const line of ['plan --all', 'plan --stack dev', 'drift', 'log owned']) {
    const { diagnostics } = await stacks.json(line);
    expect(diagnostics).toMatchObject([{ code: 'OTHER_RELEASE', source: { line: 1 } }]);
  }
  expect((await stacks.run('plan --all')).code).toBe(3);
});

test.each([
  ['">=0.7"', []],
  ['"^0.7.0 || 1.x"', []],
  ['"~0.6"', ['OTHER_RELEASE']],
  ['0.7', ['CONFIG_INVALID']],
  ['newest', ['CONFIG_INVALID']],
])('release 0.7.2 and requires: %s', async (range, codes) => {
  const { diagnostics } = await parseProjectConfig('/repo/infra.yaml', `requires: ${range}\n`, '0.7.2');
  expect(diagnostics.map(({ code }) => code)).toEqual(codes);
});
