import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { expectExit, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { ensure } from '../../services/support/one-step.ts';
import { database } from '../support/database.ts';

it.each([
  ['rootPassword', (tool: object) => database('{{ env.DB }}', tool), ['hunter-1', 'hunter-3']],
  [
    'httpTarget.headers.Authorization',
    (tool: object) =>
      google(
        'it',
        'cloudscheduler.jobs.ensure',
        { name: `${PROJECT}/locations/eu/jobs/j`, httpTarget: { headers: { Authorization: 'Bearer {{ env.DB }}' } } },
        { ...tool },
      ),
    // Google answers a header, so a new value is seen without a new revision.
    ['hunter-1', 'hunter-2', 'hunter-3'],
  ],
])('sends %s on create and for a new revision, but never shows, stores or digests it', async (path, step, sent) => {
  const cloud = await openProject();
  cloud.writeText('infra/config.yaml', 'expose_env: [DB]\n');
  const outputs: string[] = [];
  const run = async (secret: string, verb: string, ...flags: string[]) => {
    const ended = await cloud.run([verb, 'playbook.yaml', '--format', 'json', ...flags], {
      DB: secret,
      XDG_CONFIG_HOME: cloud.folder,
    });
    expectExit(ended, 0);
    outputs.push(ended.stdout, ended.stderr);
    return JSON.parse(ended.stdout);
  };
  const applyWithSecret = async (secret: string, revision: number) => {
    cloud.write({ steps: [step({ revision })], defaults: { stack: 'prod', poll: { interval_ms: 1 } } });
    await run(secret, 'apply', '--confirm', (await run('hunter-at-plan', 'plan')).digest);
  };
  await applyWithSecret('hunter-1', 1);
  await applyWithSecret('hunter-2', 1);
  await applyWithSecret('hunter-3', 2);
  await run('hunter-3', 'drift');
  expect(JSON.stringify(cloud.emulator.requests).match(/hunter-\w+/g)).toEqual(sent);
  expect(outputs[0]).toContain(`${path}: write-only, not compared`);
  const files = readdirSync(cloud.folder, { recursive: true, encoding: 'utf8' }).filter((file) =>
    /\.jsonl?$/.test(file),
  );
  expect([...outputs, ...files.map((file) => cloud.readText(file))].join()).not.toContain('hunter');
});

it('compares and records a field that only sounds like a secret', async () => {
  const cloud = await openProject();
  const step = (allowCredentials: boolean) =>
    google('it', 'compute.urlMaps.ensure', {
      name: `${PROJECT}/global/urlMaps/site`,
      defaultRouteAction: { corsPolicy: { allowCredentials } },
    });
  await applySteps(cloud, [step(true)]);
  expect(stepAt((await cloud.plan()).plan, 'it').record).toBeNull();
  expect((await applySteps(cloud, [step(false)])).writes).toHaveLength(1);
});

it("does not print the data of Composer's secrets", async () => {
  const cloud = await openProject();
  cloud.writeText('.config/infra/config.yaml', 'expose_env: [DB]\n');
  const name = `${PROJECT}/locations/eu/environments/e/userWorkloadsSecrets/s`;
  cloud.write({ steps: ensure('composer.environments.userWorkloadsSecrets', { name, data: { db: '{{ env.DB }}' } }) });
  const planned = await cloud.run(['plan', 'playbook.yaml', '--offline', '--format', 'json'], { DB: 'aHVudGVyMg' });
  expectExit(planned, 0);
  expect(planned.stdout).not.toContain('aHVudGVyMg');
});
