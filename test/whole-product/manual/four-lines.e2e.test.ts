// The four command lines of the README, as written, with the built program in a folder that has only playbook.yaml.
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { expectExit, ORG, openCloud } from '../../support/cloud/google.ts';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { FOLDER, openYcCloud } from '../../support/cloud/yandex.ts';

async function onGoogle() {
  const cloud = await openCloud();
  const step = (name: string) => ({
    action: 'google.cloudresourcemanager.folders.ensure',
    input: { parent: ORG, display_name: name },
  });
  return { cloud, step, defaults: cloud.defaults };
}

async function onYandex() {
  const cloud = await openYcCloud();
  rmSync(join(cloud.folder, '.config'), { recursive: true });
  const step = (name: string) => ({ action: 'yandex.vpc.network.ensure', input: { name } });
  const place = { settings: { folder_id: FOLDER }, identity: { project: 'acme', owner: 'ops' } };
  return { cloud, step, defaults: { reconcile: 'enforce', auth: { type: 'yc_profile' }, ...place } };
}

test.each([
  ['Google', onGoogle],
  ['Yandex', onYandex],
] as const)('plan, apply, drift and orphans on %s', async (_, open) => {
  const { cloud, step, defaults } = await open();
  const declareSteps = (...names: readonly string[]) => {
    const head = { apiVersion: 'infra/v1', metadata: { name: 'org' }, defaults: { ...defaults, stack: 'prod' } };
    cloud.writeText(
      'playbook.yaml',
      yamlText({ ...head, workflow: names.map((name) => ({ step: name, ...step(name) })) }),
    );
  };
  const type = async (line: string, code = 0) => {
    const ended = await cloud.run(line.split(' ').slice(1));
    expectExit(ended, code);
    return ended;
  };
  declareSteps('media', 'web');
  expect(readdirSync(cloud.folder)).toEqual(['playbook.yaml']);

  const [digest] = /[0-9a-f]{64}/.exec((await type('infra plan playbook.yaml')).stdout) ?? [];
  await type(`infra apply --confirm ${digest}`);
  const drift = await type('infra drift --stack prod');
  expect(drift.stdout).toMatch(/\b2 (resources )?(are )?in sync/);
  expect(drift.stderr).toContain('using playbook.yaml, which stack prod last applied');
  expect((await type('infra orphans')).stdout).toContain('No orphans');
  expect((await type('infra doctor')).stdout).toMatch(/ok +(google|yandex) identity/);

  declareSteps('media');
  expect((await type('infra orphans', 2)).stdout).toMatch(/^ {2}web: .* "web"$/m);
});
