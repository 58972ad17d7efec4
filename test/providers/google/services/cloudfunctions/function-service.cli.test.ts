import { expect, test } from 'vitest';
import { expectExit } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, destroyAll, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

const SERVICE = `${PROJECT}/locations/europe-west1/services/send-mail`;
const STEPS = [
  google('callers', 'iam.bindings.ensure', {
    resource: `//run.googleapis.com/${SERVICE}`,
    role: 'roles/run.invoker',
    member: 'group:developers@acme.example',
  }),
  google('function', 'cloudfunctions.functions.ensure', {
    name: `${PROJECT}/locations/europe-west1/functions/Send_mail`,
    buildConfig: { runtime: 'nodejs22', source: { storageSource: { bucket: 'acme-src', object: 'app.zip' } } },
  }),
];

test("a grant on a function's Cloud Run service waits for the function, and the service goes with it", async () => {
  const cloud = await openProject();
  const { plan } = await applySteps(cloud, STEPS);
  expect(plan.steps.flatMap(({ diagnostics }) => diagnostics.map(({ code }) => code))).not.toContain('NOT_FOUND');
  expect(cloud.state.resources).toHaveProperty([`//run/${SERVICE}`]);
  expectExit(await destroyAll(cloud), 0);
  expect(cloud.state.resources).not.toHaveProperty([`//run/${SERVICE}`]);
});

test("the import writes no step for a function's Cloud Run service", async () => {
  const cloud = await openProject();
  const own = google('web', 'run.services.ensure', {
    name: `${PROJECT}/locations/europe-west1/services/web`,
    template: { containers: [{ image: 'scratch' }] },
  });
  await applySteps(cloud, [...STEPS, own]);
  cloud.writeText(
    '.config/infra/config.yaml',
    'credentials: { reader: { type: bearer, token_env: INFRA_TEST_TOKEN } }',
  );
  const flags = ['--credential', 'reader', '--endpoint', cloud.emulator.url, '--format', 'json'];
  const imported = await cloud.run(['import', '--no-short', '--from', PROJECT, '--kind', 'run.services', ...flags]);
  expectExit(imported, 0);
  const { playbook } = JSON.parse(imported.stdout);
  expect(playbook).toContain('services/web');
  expect(playbook).not.toMatch(/^[^#\n]*send-mail/m);
  expect(playbook).toMatch(/Left out: .*\n#.*send-mail/);
});
