import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { describeShipped, shippedModules } from '../../../src/playbook/modules/describe.ts';
import { openCloudInside } from '../../support/cloud/google.ts';
import { runInfra } from '../../support/program/cli-host.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('explains the modules', async () => {
  const cloud = await openCloudInside();
  expect((await cloud.run(['explain', 'infra/postgres'])).stdout).toMatch(
    /project \(string, .*disk_gb \(integer, default 20\).*Outputs: host/s,
  );
  expect(await cloud.run(['explain', 'infra/postgre'])).toMatchObject({
    code: 3,
    stderr: expect.stringContaining('infra/postgres'),
  });
  expect((await cloud.run(['explain', 'infra'])).stdout.trimEnd().split('\n')).toHaveLength(9);
  const inputs = shippedModules().flatMap((name) => describeShipped(name).inputs);
  expect(inputs.filter(({ description }) => !description.endsWith('.'))).toEqual([]);
});

it.each(['human', 'json'])(
  "explain lists the inputs of one's own module as %s, without their texts",
  async (format) => {
    const inputs = 'inputs: { tier: { type: string }, key: { type: string, default: CANARY } }';
    const workflow = 'workflow: [{ step: web, action: google.run.services.ensure, input: {} }]';
    const cwd = temporaryFolder();
    writeFileSync(join(cwd, 'p.yaml'), `apiVersion: infra/v1\nmetadata: { name: shop }\n${workflow}\n${inputs}`);
    const { code, stdout } = await runInfra(['explain', './p.yaml', '--format', format], {
      cwd,
      env: { COLUMNS: '300' },
    });
    expect([code, stdout]).toEqual([0, expect.stringMatching(/tier.*required.*google\.run\.services\.ensure/s)]);
    expect(stdout).not.toContain('CANARY');
  },
);
