import { expect, test } from 'vitest';
import { parseProjectConfig } from '../../../src/playbook/config/project.ts';
import { openStacks } from '../../support/cloud/stacks.ts';

test('requires stops another release before it reads a playbook or an unknown key', async () => {
  const stacks = await openStacks();
  stacks.cloud.writeText(
    'infra.yaml',
    'requires: ">=99"\nof_a_later_release: true\nstacks: { dev: { playbooks: [none.yaml] } }\n',
  );
  for (const line of ['plan --all', 'plan --stack dev', 'drift', 'log owned']) {
    const { diagnostics } = await stacks.cloud.json(line);
    expect(diagnostics).toMatchObject([{ code: 'OTHER_RELEASE', source: { line: 1 } }]);
  }
  expect((await stacks.runFlat('plan --all')).code).toBe(3);
});

test.each([
  ['">=0.7"', []],
  ['"^0.7.0 || 1.x"', []],
  ['"~0.6"', ['OTHER_RELEASE']],
  ['0.7', ['CONFIG_INVALID']],
  ['newest', ['CONFIG_INVALID']],
])('release 0.7.2 and requires: %s', async (range, codes) => {
  const { diagnostics } = await parseProjectConfig('/repo/infra.yaml', `requires: ${range}\n`, { version: '0.7.2' });
  expect(diagnostics.map(({ code }) => code)).toEqual(codes);
});
