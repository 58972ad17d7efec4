import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { ended } from '../support/ci/pull.ts';
import { rewinding } from '../support/cloud/shared-set-up.ts';
import { bucket, expectNoWrite, openStacks, STACKS, type Stacks, topic } from '../support/cloud/stacks.ts';

const LASTING = STACKS.replace(', ephemeral: true', '');
const place = { project: 'acme-dev', region: 'europe-west1' };
const NETWORK = { step: 'network', use: 'infra/network', with: { ...place, private_services: true } };
const DATABASE = { step: 'db', use: 'infra/postgres', with: place };

async function withFilledBucket(keys: object = {}, config = STACKS): Promise<Stacks> {
  const stacks = await openStacks();
  stacks.cloud.writeText('infra.yaml', config);
  stacks.writeWorkflow([bucket(undefined, keys)]);
  await stacks.confirmFlat('apply --stack pr-1');
  await stacks.upload('acme-pr-1', 'data.csv');
  return stacks;
}

const filled = rewinding(() => withFilledBucket());

test('a destroy that the default protection holds names ephemeral, unless the stack has that', async () => {
  const advice = async (stacks: Stacks) => {
    const { stdout } = await stacks.cloud.run(['destroy', '--stack', 'pr-1']);
    expect(stdout).toContain('1 held');
    return /ephemeral:\s+true/.test(stdout);
  };
  const stacks = await withFilledBucket({}, LASTING);
  expect(await advice(stacks)).toBe(true);
  stacks.cloud.writeText('infra.yaml', STACKS);
  expect(await advice(stacks)).toBe(false);
  expect(await advice(await withFilledBucket({ protect: true }, LASTING))).toBe(false);
});

describe('a filled bucket stays', () => {
  test('under protect: true', async () => {
    await expectNoWrite(await withFilledBucket({ protect: true }), 'destroy --stack pr-1', 2);
  });

  test('if the stack made it before it was ephemeral, even after an update', async () => {
    const stacks = await withFilledBucket({}, LASTING);
    stacks.cloud.writeText('infra.yaml', STACKS);
    stacks.cloud.writeText('app.yaml', stacks.cloud.readText('app.yaml').replace('enabled: true', 'enabled: false'));
    await stacks.confirmFlat('apply --stack pr-1');
    await expectNoWrite(stacks, 'destroy --stack pr-1', 2);
  });

  test.each([
    ['pr-1', 'the stack adopted it'],
    ['prod', 'stack prod has owned it'],
  ])('once %s has claimed it anew, and the plan says why and what to do', async (stack, why) => {
    const stacks = await filled();
    stacks.cloud.letStacksShare();
    stacks.writeWorkflow([bucket('acme-pr-1')]);
    if (stack === 'pr-1') rmSync(join(stacks.cloud.folder, '.infra'), { recursive: true });
    await stacks.confirmFlat(stack === 'pr-1' ? 'adopt --stack pr-1' : 'apply --stack prod --set project=acme-dev');
    if (stack === 'prod') await stacks.confirmFlat('forget google:storage:buckets:b/acme-pr-1 --stack prod');
    const [{ detail, hint }] = (await stacks.cloud.json('destroy --stack pr-1')).steps[0].diagnostics;
    expect(detail).toContain('It is not deleted as ephemeral, because ');
    expect(detail).toContain(why);
    expect(hint).toContain('write protect: false in the step bucket, and apply that in stack pr-1');
  });

  test('once the stack is no longer ephemeral', async () => {
    const stacks = await filled();
    stacks.cloud.writeText('infra.yaml', LASTING);
    await expectNoWrite(stacks, 'destroy --stack pr-1', 2);
  });

  test.each([
    ['apply', 0],
    ['adopt', 2],
  ])('if %s met it', async (verb, code) => {
    const stacks = await filled();
    rmSync(join(stacks.cloud.folder, '.infra'), { recursive: true });
    await stacks.confirmFlat(`${verb} --stack pr-1`);
    await expectNoWrite(stacks, 'destroy --stack pr-1', code);
  });

  test('under the digest of a delete that would not have emptied it', async () => {
    const stacks = await openStacks();
    stacks.writeWorkflow([bucket(undefined, { protect: false })]);
    await stacks.confirmFlat('apply --stack pr-1');
    stacks.cloud.writeText('infra.yaml', LASTING);
    const { digest } = await stacks.cloud.json('destroy app.yaml --stack pr-1');
    stacks.cloud.writeText('infra.yaml', STACKS);
    expect(await stacks.runFlat(`destroy app.yaml --stack pr-1 --confirm ${digest}`)).toMatchObject(
      ended(5, 'DIGEST_STALE'),
    );
  });
});

test('a prune and a replacement empty a bucket too, also after an update', async () => {
  const stacks = await filled();
  stacks.cloud.writeText('app.yaml', stacks.cloud.readText('app.yaml').replace('location: EU', 'location: US'));
  await stacks.confirmFlat('apply --stack pr-1 --replace bucket');
  stacks.cloud.writeText('app.yaml', stacks.cloud.readText('app.yaml').replace('enabled: true', 'enabled: false'));
  await stacks.confirmFlat('apply --stack pr-1');
  await stacks.upload('acme-pr-1', 'data.csv');
  stacks.writeWorkflow([bucket(undefined, { enabled: false })]);
  expect(await stacks.confirmFlat('apply --stack pr-1 --prune')).toContain('1 deleted');
});

test("a module leaves an existing database's protection on, and turns it on when the stack comes to last", async () => {
  const stacks = await openStacks();
  stacks.writeWorkflow([NETWORK]);
  await stacks.confirmFlat('apply --stack dev');
  stacks.writeWorkflow([DATABASE]);
  await stacks.confirmFlat('apply --stack pr-1');
  expect(await stacks.runFlat('plan --stack pr-1 --detailed-exitcode')).toMatchObject({ code: 0 });
  stacks.cloud.writeText('infra.yaml', LASTING);
  expect((await stacks.runFlat('plan --stack pr-1')).output).toMatch(/deletionProtectionEnabled\W+false\W+true/);
  await stacks.confirmFlat('apply --stack pr-1');
  rmSync(join(stacks.cloud.folder, '.infra'), { recursive: true });
  stacks.cloud.writeText('infra.yaml', STACKS);
  const { steps } = await stacks.cloud.json('plan --stack pr-2');
  expect(steps.find((step: { address: string }) => step.address === 'db/instance').change).toBe('none');
});

describe("a preview leaves another stack's resource alone", () => {
  const deleting = {
    step: 'gone',
    action: 'google.pubsub.topics.delete',
    input: { name: 'projects/acme-dev/topics/shared' },
  };
  const withTopicOfProd = rewinding(async () => {
    const stacks = await openStacks();
    stacks.writeWorkflow([topic('shared')]);
    await stacks.confirmFlat('apply --stack prod');
    return stacks;
  });

  test.each([
    ['an update', topic('shared'), 'apply --stack pr-1'],
    ['a take-over', topic('shared'), 'apply --stack pr-1 --take-over prod'],
    ['an adoption', topic('shared'), 'adopt --stack pr-1 --take-over prod'],
    ['a replacement', topic('shared'), 'apply --stack pr-1 --replace topic'],
    ['a delete step', deleting, 'apply --stack pr-1 --take-over prod'],
    ['a destroy', topic('shared'), 'destroy app.yaml --stack pr-1 --take-over prod'],
  ])('in %s', async (_case, step, line) => {
    const stacks = await withTopicOfProd();
    stacks.writeWorkflow([step]);
    expect(await expectNoWrite(stacks, line, 5)).toContain('NOT_OURS');
    expect((await stacks.cloud.json('log owned --stack prod')).owned).toHaveLength(1);
  });

  test('and the plan of its delete step offers no take-over', async () => {
    const stacks = await withTopicOfProd();
    stacks.writeWorkflow([deleting]);
    const [{ code, hint }] = (await stacks.cloud.json('plan --stack pr-1')).steps[0].diagnostics;
    expect([code, hint]).toEqual(['NOT_OURS', expect.not.stringContaining('--take-over')]);
  });

  test.each([
    ['prod', 'pr-1', 5],
    ['pr-1', 'prod', 0],
  ])('when %s and then %s declare it alike', async (first, second, code) => {
    const stacks = await openStacks();
    stacks.cloud.letStacksShare();
    stacks.writeWorkflow([bucket('acme-shared')]);
    await stacks.confirmFlat(`apply --stack ${first} --set project=acme-dev`);
    await stacks.confirmFlat(`apply --stack ${second} --set project=acme-dev`, code);
    await expectNoWrite(stacks, 'destroy --stack pr-1 --include-found', 0);
    expect((await stacks.cloud.json('log owned --stack pr-1')).owned).toEqual([]);
    await expectNoWrite(stacks, 'destroy --stack prod --set project=acme-dev', 2);
  });

  test.each(['destroy --stack pr-1', 'destroy app.yaml --stack pr-1'])(
    "inside the preview's bucket: %s",
    async (line) => {
      const stacks = await filled();
      const input = { bucket: 'acme-pr-1', name: 'of-prod.txt', content: 'x' };
      stacks.writeWorkflow(
        [{ step: 'object', action: 'google.storage.buckets.objects.ensure', input }],
        {},
        'prod.yaml',
      );
      await stacks.confirmFlat('apply prod.yaml --stack prod');
      stacks.cloud.resetRequests();
      const { digest } = await stacks.cloud.json(line);
      expect((await stacks.runFlat(`${line} --confirm ${digest}`)).output).toContain('of-prod.txt');
      expect(stacks.cloud.writes).toEqual([]);
    },
  );
});

describe('two previews that declare the same', () => {
  test('bucket: the second is refused, so the first still deletes it', async () => {
    const stacks = await openStacks();
    stacks.writeWorkflow([bucket('acme-shared')]);
    await stacks.confirmFlat('apply --stack pr-1');
    expect(await expectNoWrite(stacks, 'apply --stack pr-2', 5)).toContain('NOT_OURS');
    expect(await stacks.confirmFlat('destroy --stack pr-1')).toContain('1 deleted');
    expect((await stacks.cloud.json('log owned')).owned).toEqual([]);
  });

  test('bucket, which no stack made, both find it', async () => {
    const stacks = await filled();
    stacks.cloud.letStacksShare();
    rmSync(join(stacks.cloud.folder, '.infra'), { recursive: true });
    stacks.writeWorkflow([bucket('acme-pr-1')]);
    for (const stack of ['pr-1', 'pr-2']) await expectNoWrite(stacks, `apply --stack ${stack}`, 0);
  });

  test('API and grant share them, and the last one removes the grant', async () => {
    const stacks = await openStacks();
    const step = (name: string, action: string, input: object) => ({
      step: name,
      action: `google.${action}`,
      input: { project_id: 'acme-dev', ...input },
    });
    const grant = { role: 'roles/logging.viewer', member: 'group:team@acme.example' };
    stacks.writeWorkflow([
      step('api', 'serviceusage.services.enable', { service_name: 'run.googleapis.com' }),
      step('grant', 'cloudresourcemanager.projects.iam.ensure_binding', grant),
    ]);
    for (const stack of ['pr-1', 'pr-2']) await stacks.confirmFlat(`apply --stack ${stack}`);
    await expectNoWrite(stacks, 'destroy --stack pr-1', 0);
    expect(await stacks.confirmFlat('destroy --stack pr-2')).toContain('1 deleted, 1 left enabled');
  });
});

describe('a bucket that has left the playbook', () => {
  test.each([
    ['is disposable in every report', {}, STACKS, false],
    ['stays protected under protect: true', { protect: true }, STACKS, true],
    ['is protected once the stack lasts', {}, LASTING, true],
  ])('%s', async (_case, keys, config, isProtected) => {
    const stacks = await withFilledBucket(keys);
    stacks.cloud.writeText('infra.yaml', config);
    stacks.writeWorkflow([topic('events')]);
    const listed = [{ protected: isProtected }];
    expect((await stacks.cloud.json('orphans --stack pr-1')).orphans).toMatchObject(listed);
    expect((await stacks.cloud.json('log owned')).owned).toMatchObject(listed);
    expect((await stacks.cloud.json('drift --stack pr-1')).undeclared).toMatchObject(listed);
  });

  test('is emptied and deleted by the clean-up that orphans writes', async () => {
    const stacks = await filled();
    stacks.writeWorkflow([topic('events')]);
    await stacks.runFlat('orphans --stack pr-1 --plan-destroy clean-up.yaml');
    expect(await stacks.confirmFlat('apply clean-up.yaml')).toContain('1 deleted');
  });
});
