import { describe, expect, test } from 'vitest';
import { bucket, openStacks, type Stacks, topic } from '../../support/cloud/stacks.ts';
import { deletesOf, skipMinutes } from '../support/remade-service.ts';

describe('a bucket that is created anew by a step without protect', () => {
  const deleteByHand = ({ cloud }: Stacks) => cloud.outOfBand('DELETE', '/storage/v1/b/acme-dev');

  test.each([
    ['a destroy', (stacks: Stacks) => stacks.confirmFlat('destroy --stack dev'), ''],
    ['a delete by hand', deleteByHand, ''],
    ['--replace', async () => undefined, ' --replace bucket'],
  ])('has its default protection after %s', async (_way, end, flags) => {
    const stacks = await openStacks();
    stacks.writeWorkflow([bucket(undefined, { protect: false })]);
    await stacks.confirmFlat('apply --stack dev');
    await end(stacks);
    stacks.writeWorkflow([bucket()]);
    expect(await stacks.confirmFlat(`apply --stack dev${flags}`)).not.toContain('PROTECTION_UNCHANGED');
    expect((await stacks.cloud.json('plan --stack dev')).steps).toMatchObject([{ record: null, diagnostics: [] }]);
    expect(await deletesOf(stacks, 'destroy --stack dev', 2)).toBe(0);
  });

  test('keeps the earlier protect: false if an earlier release has created it', async () => {
    const stacks = await openStacks();
    stacks.writeWorkflow([bucket(undefined, { protect: false })]);
    await stacks.confirmFlat('apply --stack dev');
    await deleteByHand(stacks);
    stacks.writeWorkflow([bucket()]);
    await stacks.confirmFlat('apply --stack dev');
    stacks.rewriteFacts(({ default_protection: _reset, ...fact }) => fact);
    expect(await deletesOf(stacks, 'destroy --stack dev')).toBe(1);
  });
});

describe("somebody else's bucket with the name of one that the stack has deleted", () => {
  const makeByHand = ({ cloud }: Stacks) =>
    cloud.outOfBand('POST', '/storage/v1/b?project=acme-dev', {
      name: 'acme-dev',
      location: 'EU',
      versioning: { enabled: true },
    });

  async function destroyed(): Promise<Stacks> {
    const stacks = await openStacks();
    stacks.writeWorkflow([bucket(undefined, { protect: false })]);
    await stacks.confirmFlat('apply --stack dev');
    await stacks.confirmFlat('destroy --stack dev');
    stacks.writeWorkflow([bucket()]);
    return stacks;
  }

  test.each(['apply', 'adopt'])('does not inherit protect: false by %s', async (verb) => {
    const stacks = await destroyed();
    await makeByHand(stacks);
    expect(await stacks.confirmFlat(`${verb} --stack dev`)).not.toContain('PROTECTION_UNCHANGED');
    expect(await deletesOf(stacks, 'destroy --stack dev --include-found', 2)).toBe(0);
  });

  test('does not inherit it from an interrupted create', async () => {
    const stacks = await destroyed();
    await stacks.confirmFlat('apply --stack dev');
    stacks.cutLastRow();
    stacks.cutLastRow();
    await stacks.cloud.outOfBand('DELETE', '/storage/v1/b/acme-dev');
    skipMinutes(10);
    await makeByHand(stacks);
    await stacks.confirmFlat('apply --stack dev');
    expect(await deletesOf(stacks, 'destroy --stack dev --include-found', 2)).toBe(0);
  });
});

test('a topic that is created anew does not inherit protect: true', async () => {
  const stacks = await openStacks();
  stacks.writeWorkflow([topic('news', { protect: true })]);
  await stacks.confirmFlat('apply --stack dev');
  await stacks.cloud.outOfBand('DELETE', '/v1/projects/acme-dev/topics/news', undefined, 'pubsub');
  stacks.writeWorkflow([topic('news')]);
  await stacks.confirmFlat('apply --stack dev');
  expect(await deletesOf(stacks, 'destroy --stack dev')).toBe(1);
});
