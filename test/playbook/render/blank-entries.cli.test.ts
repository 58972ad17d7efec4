import { expect, test } from 'vitest';
import { openPlainFolder } from '../../support/scenes/everyday.ts';

const PLACE = { project: 'acme-dev', region: 'europe-west1' };
const ENTRIES = '{{ data.variables }}';

test.each([
  ['infra/run-service', { image: 'us-docker.pkg.dev/cloudrun/container/hello', env: ENTRIES }],
  ['infra/postgres', { flags: ENTRIES }],
])('a blank entry that reaches %s is shown in its own file, and the hint works', async (use, given) => {
  const folder = await openPlainFolder();
  folder.writeWorkflow([{ step: 'app', use, with: { ...PLACE, ...given } }], { data: { variables: 'variables.yaml' } });
  folder.cloud.writeText('variables.yaml', 'zone: UTC\nrelay:\n');
  const { code, diagnostics } = await folder.cloud.report('validate app.yaml');
  const blank = { detail: expect.stringContaining('relay is blank'), source: { file: 'variables.yaml', line: 2 } };
  expect([code, diagnostics]).toMatchObject([3, [blank]]);
  folder.cloud.writeText('variables.yaml', `zone: UTC\n${/write (.*) for/.exec(diagnostics[0].hint)?.[1]}\n`);
  expect(await folder.runFlat('validate app.yaml')).toMatchObject({ code: 0 });
});
