import { expect } from 'vitest';
import { type Cloud, expectExit, ORG, openCloudInside } from '../../../support/cloud/google.ts';
import { project } from '../../../support/scenes/terraform.ts';

export const SECRETS = { PASSWORD_DATA: 'canary-of-the-database', SQL_USER_PASSWORD: 'canary-of-the-database' };
export const CONFIG = JSON.stringify({
  credentials: { reader: { type: 'bearer', token_env: 'INFRA_TEST_TOKEN' } },
  expose_env: Object.keys(SECRETS),
});
export const knobs = { strictWorkloads: true };

function runImport(cloud: Cloud, state: string, env = {}) {
  cloud.writeText('.config/infra/config.yaml', CONFIG);
  cloud.writeText('tf.json', state);
  const flags = [
    '--live',
    '--credential',
    'reader',
    '--endpoint',
    cloud.emulator.url,
    '--stack',
    's',
    '--format',
    'json',
  ];
  return cloud.run(['import', '--no-short', '--from-terraform', 'tf.json', ...flags], {
    ...env,
    INFRA_ALLOW_ENDPOINT: '',
  });
}

export async function importLive(cloud: Cloud, state: string, env = {}) {
  const ended = await runImport(cloud, state, env);
  expectExit(ended, 0);
  expect(ended.stdout + ended.stderr).not.toContain('canary');
  const result = JSON.parse(ended.stdout);
  cloud.writeText('playbook.yaml', result.playbook);
  return result;
}

export async function confirmWithEnv(cloud: Cloud, preview: string, verb: string, env = {}): Promise<void> {
  const shown = await cloud.run([preview, 'playbook.yaml', '--format', 'json'], env);
  expectExit(shown, 0);
  expectExit(await cloud.run([verb, 'playbook.yaml', '--confirm', JSON.parse(shown.stdout).digest], env), 0);
}

export async function changesIn(cloud: Cloud) {
  const planned = await cloud.plan();
  expectExit(planned, 0);
  return planned.plan.steps.filter(({ change }) => change !== 'none').map(({ address, diff }) => [address, diff]);
}
export const stateOf = (...resources: object[]) => JSON.stringify({ values: { root_module: { resources } } });

export async function openUnderOtherLog(inputs: Record<string, object>): Promise<Cloud> {
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: project, parent: ORG }] }, knobs });
  const workflow = Object.entries(inputs).map(([kind, input], index) => ({
    step: `s${index}`,
    action: `google.${kind}.ensure`,
    input,
  }));
  cloud.writeText(
    'playbook.yaml',
    JSON.stringify({ apiVersion: 'infra/v1', metadata: { name: 'before' }, defaults: cloud.defaults, workflow }),
  );
  await cloud.applied('--eventlog', 'before.jsonl');
  return cloud;
}
