import { describe, expect, test } from 'vitest';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { bucket, expectNoWrite, type Stacks, topic } from '../../support/cloud/stacks.ts';
import { NAME, openStack, PATH } from '../support/remade-bucket.ts';

const OPEN = { protect: false };
const OBJECT = {
  step: 'object',
  action: 'google.storage.buckets.objects.ensure',
  input: { bucket: NAME, name: 'data.csv', content: 'x' },
};

async function makeAgain({ cloud }: Stacks, fields: object = { versioning: { enabled: true } }): Promise<void> {
  await cloud.outOfBand('DELETE', PATH);
  await cloud.outOfBand('POST', '/storage/v1/b?project=acme-dev', { name: NAME, location: 'EU', ...fields });
}

async function withNamesake(stack: string, keys: object = {}): Promise<Stacks> {
  const stacks = await openStack(stack, [bucket(NAME, keys)]);
  await makeAgain(stacks);
  return stacks;
}

/** The `adopt` command that the review of this line prints. */
async function printedAdopt(stacks: Stacks, line: string): Promise<string> {
  const { steps } = await stacks.cloud.json(line);
  const [{ code, hint }] = steps[0].diagnostics;
  expect(code).toBe('NAMESAKE');
  return hint.replace(/.*infra (?=adopt)/, '');
}

const ofDev = rewinding(() => withNamesake('dev', OPEN));
const ofPreview = rewinding(() => withNamesake('pr-1'));
const previewsOwn = rewinding(() => openStack('pr-1', [bucket(NAME)]));

describe('a bucket that somebody made again under its name', () => {
  test.each(['destroy --stack pr-1', 'destroy app.yaml --stack pr-1 --include-found'])(
    'is neither emptied nor deleted by %s',
    async (line) => {
      const stacks = await ofPreview();
      await stacks.upload(NAME, 'data.csv');
      await expectNoWrite(stacks, line);
      expect((await stacks.cloud.json('log owned')).owned).toEqual([]);
    },
  );

  test('is left by a prune', async () => {
    const stacks = await ofDev();
    stacks.writeWorkflow([bucket(NAME, { enabled: false })]);
    expect((await stacks.runFlat('plan --stack dev --prune')).output).toContain('NAMESAKE');
    await expectNoWrite(stacks, 'apply --stack dev --prune --include-found');
  });

  test('blocks a replacement', async () => {
    const stacks = await ofDev();
    expect(await expectNoWrite(stacks, 'apply --stack dev --replace bucket --include-found', 5)).toContain('NOT_OURS');
  });

  test('blocks the step of a clean-up', async () => {
    const stacks = await ofPreview();
    stacks.writeWorkflow([topic('events')]);
    await stacks.runFlat('orphans --stack pr-1 --plan-destroy clean-up.yaml');
    expect(await expectNoWrite(stacks, 'apply clean-up.yaml', 5)).toContain('NAMESAKE');
  });

  test('stays a namesake after an apply has updated it', async () => {
    const stacks = await previewsOwn();
    await makeAgain(stacks, {});
    expect(await stacks.confirmFlat('apply --stack pr-1')).toContain('1 changed');
    await expectNoWrite(stacks, 'destroy --stack pr-1 --include-found');
  });

  test.each([
    ['dev', 'destroy --stack dev'],
    ['dev', 'plan --stack dev'],
    ['pr-1', 'destroy --stack pr-1'],
  ])('belongs to %s after the adopt that %s prints', async (stack, line) => {
    const stacks = await withNamesake(stack, OPEN);
    await stacks.confirmFlat(await printedAdopt(stacks, line));
    expect(await stacks.confirmFlat(`destroy --stack ${stack}`)).toContain('1 deleted');
  });

  test('is named as one also where protection would have kept it', async () => {
    const stacks = await withNamesake('dev');
    expect(await printedAdopt(stacks, 'destroy --stack dev')).toMatch(/^adopt --include-found --target bucket/);
  });

  test('is only noted by drift, and changes no digest', async () => {
    const stacks = await openStack('dev', [bucket(NAME)]);
    const { digest } = await stacks.cloud.json('plan --stack dev');
    await makeAgain(stacks);
    expect((await stacks.cloud.json('plan --stack dev')).digest).toBe(digest);
    expect(await stacks.cloud.json('drift --stack dev --strict')).toMatchObject({
      resources: [{ drift: 'in_sync' }],
      diagnostics: [{ code: 'NAMESAKE', severity: 'note' }],
    });
  });

  test('is told from one whose create was settled after a kill', async () => {
    const stacks = await openStack('dev', [bucket(NAME, OPEN)]);
    stacks.cutAfterCreateIntent();
    await stacks.confirmFlat('apply --stack dev');
    await makeAgain(stacks);
    await expectNoWrite(stacks, 'destroy --stack dev');
  });

  test('is deleted if the fact has no mark', async () => {
    const stacks = await ofDev();
    stacks.rewriteFacts(({ creation_mark: _mark, ...fact }) => fact);
    expect(await stacks.confirmFlat('destroy --stack dev')).toContain('1 deleted');
  });
});

describe("an object in a bucket's namesake", () => {
  const withEmptyNamesake = async (keys: object) => {
    const stacks = await openStack('dev', [
      bucket(NAME, { ...keys, input: { name: NAME, project: 'acme-dev', location: 'US' } }),
      { ...OBJECT, ...keys },
    ]);
    await stacks.cloud.outOfBand('DELETE', `${PATH}/o/data.csv`);
    await makeAgain(stacks, { location: 'US' });
    return stacks;
  };

  test.each([OPEN, {}])("stays if it is somebody else's (%o)", async (keys) => {
    const stacks = await withEmptyNamesake(keys);
    await stacks.upload(NAME, 'data.csv');
    await expectNoWrite(stacks, 'destroy --stack dev');
  });

  test.each([OPEN, {}])('goes if the stack has made it there (%o)', async (keys) => {
    const stacks = await withEmptyNamesake(keys);
    await stacks.confirmFlat('apply --stack dev');
    stacks.cloud.resetRequests();
    await stacks.confirmFlat('destroy --stack dev');
    expect(stacks.cloud.writes).toEqual([expect.stringContaining(`DELETE ${PATH}/o/data.csv`)]);
  });

  test('goes with the bucket once both are adopted', async () => {
    const stacks = await withEmptyNamesake(OPEN);
    await stacks.upload(NAME, 'data.csv');
    await stacks.confirmFlat('adopt --stack dev');
    expect(await stacks.confirmFlat('destroy --stack dev')).toContain('2 deleted');
  });
});

test("a module leaves the deletion protection of a database's namesake on", async () => {
  const place = { project: 'acme-dev', region: 'europe-west1' };
  const stacks = await openStack('dev', [
    { step: 'network', use: 'infra/network', with: { ...place, private_services: true } },
  ]);
  stacks.writeWorkflow([{ step: 'db', use: 'infra/postgres', with: place }]);
  await stacks.confirmFlat('apply --stack pr-1');
  const { cloud } = stacks;
  const [[key, instance] = []] = Object.entries(cloud.state.resources).filter(([name]) =>
    /instances\/[^/]+$/.test(name),
  );
  const path = `/v1/${key?.replace('//sqladmin/', '')}`;
  const settings = { ...Object(instance?.['settings']), deletionProtectionEnabled: true };
  await cloud.outOfBand('DELETE', path, undefined, 'sqladmin');
  await cloud.outOfBand('POST', path.replace(/\/[^/]+$/, ''), { ...instance, settings }, 'sqladmin');

  const { steps } = await stacks.cloud.json('plan --stack pr-1');
  expect(steps.find((step: { address: string }) => step.address === 'db/instance')).toMatchObject({
    change: 'none',
    diagnostics: expect.arrayContaining([expect.objectContaining({ code: 'NAMESAKE' })]),
  });
});
