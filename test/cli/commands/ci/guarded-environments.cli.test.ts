import { expect, test } from 'vitest';
import type { Admitted } from '../../../support/ci/forge.ts';
import { ended, openPull } from '../../../support/ci/pull.ts';
import { openYandexPull } from '../../../support/ci/yandex-job.ts';

const GUARD = { INFRA_GUARDED_ENVIRONMENTS: 'infra-watch, infra-apply', INFRA_GUARDED_BRANCH: 'main' };

async function withApplier(admitted: Admitted | null) {
  const opened = await openYandexPull();
  opened.forge.environments.set('infra-watch', ['main']);
  if (admitted !== null) opened.forge.environments.set('infra-apply', admitted);
  return opened;
}

test.each<[string, Admitted | null]>([
  ['does not exist', null],
  ['admits every branch', 'any'],
  ['admits each protected branch', 'protected'],
  ['has no rule', []],
  ['admits the branch release/*.', ['main', 'release/*']],
  ['admits the branch main*.', ['main*']],
  ['admits the branch Main.', ['Main']],
  ['admits the tag main.', ['main', 'tag:main']],
  ['admits the branch on-page-two.', [...Array.from({ length: 100 }, () => 'main'), 'on-page-two']],
])("the plan job fails while an applier's environment %s", async (gap, admitted) => {
  const { ci, pull } = await withApplier(admitted);
  const result = await ci('plan', GUARD);
  expect(result).toMatchObject(ended(5, `ENVIRONMENT_OPEN::The GitHub environment infra-apply ${gap}`));
  expect(result.output).not.toContain('infra-watch');
  expect(pull.comments[0]?.body).toMatch(/Don't merge yet: another branch.*gateway-subnet/s);
});

test('it passes in silence if each admits only the branch, on whichever page and in whichever case', async () => {
  const { ci, forge, pull } = await withApplier(null);
  for (let index = 0; index < 100; index++) forge.environments.set(`preview-${index}`, 'any');
  forge.environments.set('Infra-Apply', ['main']);
  expect(await ci('plan', GUARD)).toEqual({ code: 0, output: expect.not.stringContaining('ENVIRONMENT_') });
  expect(pull.comments[0]?.body).not.toContain('another branch');
});

test('the nightly jobs report their findings, and then fail; the apply job does not ask', async () => {
  const { ci, cloud, forge } = await withApplier('any');
  await ci('plan');
  expect(await ci('apply', GUARD)).toMatchObject({ code: 0 });
  expect(forge.requests).not.toContain('GET ~/environments');
  await cloud.yc('vpc', 'network', 'update', '--name', 'gateway-network', '--new-name', 'renamed');
  await cloud.yc('vpc', 'network', 'create', '--name', 'stray');
  expect(await ci('drift', GUARD)).toMatchObject(ended(5, 'admits every branch'));
  expect(await ci('orphans -- playbook.yaml --unmanaged', GUARD)).toMatchObject(ended(5, 'admits every branch'));
  expect(forge.issues.map(({ body }) => body)).toEqual(
    ['renamed', 'stray'].map((name) => expect.stringContaining(name)),
  );
});

test("a job that can't sign in yet names both problems", async () => {
  const { ci } = await withApplier(null);
  const result = await ci('plan', { ...GUARD, INFRA_SERVICE_ACCOUNT: '' });
  expect(result).toEqual({ code: 5, output: expect.stringMatching(/does not exist.*INFRA_ACCOUNTS/) });
});

test('a job without the permission warns, in its comment too', async () => {
  const { ci, forge, pull } = await withApplier('any');
  forge.mayReadActions = false;
  const output = expect.stringMatching(/::warning title=ENVIRONMENT_UNCHECKED.*actions: read/);
  expect(await ci('plan', GUARD)).toEqual({ code: 0, output });
  expect(pull.comments[0]?.body).toContain('**Not checked:** whether another branch');
});

test.each([{ status: 404 }, { status: 200, body: [] }, { status: 200, body: { total_count: 2, environments: [] } }])(
  'the response %j is neither an all-clear nor a missing environment',
  async (answer) => {
    const { ci, forge } = await withApplier(['main']);
    forge.faults.push({ method: 'GET', ...answer });
    expect(await ci('plan', GUARD)).toMatchObject(
      ended(0, "can't tell whether only main may use infra-watch, infra-apply"),
    );
  },
);

test("one environment's unreadable rules don't hide another's gap", async () => {
  const { ci, forge } = await withApplier(null);
  const environments = [{ name: 'infra-watch', deployment_branch_policy: { custom_branch_policies: true } }];
  forge.faults.push(
    { method: 'GET', status: 200, body: { total_count: 1, environments } },
    { method: 'GET', status: 403 },
  );
  const output = expect.stringMatching(/only main may use infra-watch\..*infra-apply does not exist/);
  expect(await ci('plan', GUARD)).toEqual({ code: 5, output });
});

test.each([
  ['github', { INFRA_GUARDED_BRANCH: '' }, 'needs the variable INFRA_GUARDED_BRANCH'],
  ['gitlab', {}, 'only for GitHub'],
] as const)("on %s, a check that can't work is refused", async (kind, env, said) => {
  expect(await (await openPull(kind)).ci('plan', undefined, { ...GUARD, ...env })).toMatchObject(ended(3, said));
});
