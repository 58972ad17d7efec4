import { expect, test } from 'vitest';
import { bucket } from '../support/cloud/stacks.ts';
import { topicNamed } from '../support/scenes/needs.ts';
import { afterRetiring, JOBS, ownedBy } from '../support/scenes/retired-stack.ts';

test('forget gives up a whole stack under one digest, and touches no resource', async () => {
  const stacks = await afterRetiring([JOBS, topicNamed('mail', 'mail'), bucket()]);
  const sent = stacks.cloud.emulator.requests.length;
  const { digest: stale } = await stacks.cloud.json('forget --stack old');
  expect((await stacks.runFlat('forget jobs mail --stack old')).output).toContain(
    'Stack old would stop managing 2 resources',
  );
  const mail = 'forget google:pubsub:topics:projects/acme-dev/topics/mail';
  await stacks.runFlat(`${mail} --confirm ${(await stacks.cloud.json(mail)).digest}`);
  expect((await stacks.runFlat(`forget --stack old --confirm ${stale}`)).output).toContain('DIGEST_STALE');

  const { digest, urns } = await stacks.cloud.json('forget --stack old');
  expect(urns).toHaveLength(2);
  for (const _ of ['first', 'repeated'])
    expect(await stacks.cloud.json(`forget --stack old --confirm ${digest}`)).toMatchObject({ forgotten: true, urns });
  expect([await ownedBy(stacks, 'old'), await ownedBy(stacks, 'rest')]).toEqual([0, 1]);
  expect(stacks.cloud.emulator.requests).toHaveLength(sent);
  expect((await stacks.runFlat('forget --stack old')).output).toContain('owns nothing');
  expect((await stacks.runFlat('forget')).code).toBe(3);
});
