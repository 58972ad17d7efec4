import { describe, expect, test } from 'vitest';
import { openStacks, type Stacks } from '../../support/cloud/stacks.ts';
import { deletesOf, makeAgain, openWeb, remove, skipMinutes, web } from '../support/remade-service.ts';

describe('after a create without a response, a service as declared', () => {
  async function madeAfter(minutes: number): Promise<Stacks> {
    const stacks = await openWeb();
    stacks.cutAfterCreateIntent();
    skipMinutes(minutes);
    await makeAgain(stacks);
    return stacks;
  }

  test("is the stack's if it was created within five minutes", async () => {
    expect(await deletesOf(await madeAfter(4), 'destroy --stack dev')).toBe(1);
  });

  test('is left by destroy if it was created later', async () => {
    expect(await deletesOf(await madeAfter(6), 'destroy --stack dev', 2)).toBe(0);
  });

  test('counts as found if it was created later, so --include-found deletes it', async () => {
    expect(await deletesOf(await madeAfter(6), 'destroy --stack dev --include-found')).toBe(1);
  });

  test('is recorded as found by the next apply, and as that very service', async () => {
    const stacks = await madeAfter(6);
    expect((await stacks.cloud.json('plan --stack dev')).steps[0].diagnostics[0].detail).toContain(
      'created at another time',
    );
    await stacks.confirmFlat('apply --stack dev');
    expect(
      stacks.cloud.rows.flatMap((row) => (row['type'] === 'provider.fact' ? [row['provider_fact']] : [])),
    ).toMatchObject([{ origin: 'found' }]);
    await makeAgain(stacks);
    expect(await deletesOf(stacks, 'destroy --stack dev --include-found')).toBe(0);
  });
});

describe('a resource that an interrupted create may have made again, and that somebody has edited', () => {
  const PROJECT = 'projects/acme-dev';
  const channel = {
    step: 'channel',
    action: 'google.monitoring.notificationChannels.ensure',
    input: { parent: PROJECT, displayName: 'ops', type: 'email', description: 'ours' },
  };
  const sink = {
    step: 'sink',
    action: 'google.logging.sinks.ensure',
    input: { name: `${PROJECT}/sinks/audit`, destination: 'storage.googleapis.com/logs', description: 'ours' },
  };
  const lastFact = ({ cloud }: Stacks) =>
    Object(cloud.rows.findLast((row) => row['type'] === 'provider.fact')).provider_fact;

  describe.each([
    ['that Google names', channel, 'monitoring', 'v3'],
    ['with a mark', sink, 'logging', 'v2'],
  ])('of a kind %s', (_, step, service, version) => {
    async function edited() {
      const stacks = await openStacks();
      const send = (method: string, id: string, body?: object) =>
        stacks.cloud.outOfBand(method, `/${version}/${id}`, body, service);
      stacks.writeWorkflow([step]);
      await stacks.confirmFlat('apply --stack dev');
      await send('DELETE', lastFact(stacks).resource_id);
      await stacks.confirmFlat('apply --stack dev');
      const id = lastFact(stacks).resource_id;
      stacks.cutLastRow();
      stacks.cutLastRow();
      await send('PATCH', `${id}?updateMask=description`, { description: 'edited' });
      return { stacks, id };
    }

    test.each(['destroy --stack dev', 'recover --stack dev', 'apply --stack dev'])('is found by %s', async (line) => {
      const { stacks, id } = await edited();
      if (line.startsWith('recover')) await stacks.runFlat(line);
      else expect(await deletesOf(stacks, line, line.startsWith('destroy') ? 2 : 0)).toBe(0);
      expect(lastFact(stacks)).toMatchObject({ verb: 'ensure', resource_id: id, origin: 'found' });
      expect(await deletesOf(stacks, 'destroy --stack dev --include-found')).toBe(1);
    });

    test('is not replaced', async () => {
      const { stacks } = await edited();
      expect((await stacks.cloud.json(`plan --stack dev --replace ${step.step}`)).steps).toMatchObject([
        { change: 'blocked' },
      ]);
    });

    test("is not pruned on the strength of the earlier resource's claim", async () => {
      const { stacks } = await edited();
      stacks.writeWorkflow([web()]);
      const { change, diagnostics } = (await stacks.cloud.json('plan --stack dev --prune')).steps.at(-1);
      expect([change, diagnostics[0]?.hint]).toEqual(['blocked', expect.stringContaining('infra recover')]);
      await stacks.runFlat('recover --stack dev');
      expect(await deletesOf(stacks, 'apply --stack dev --prune', 2)).toBe(0);
    });
  });
});

test('a create whose resource was deleted before a run saw its operation end names the way out', async () => {
  const stacks = await openStacks({ operationPolls: 3 });
  stacks.writeWorkflow([{ ...web(), poll: { max_attempts: 1, interval_ms: 1 } }]);
  await stacks.confirmFlat('apply --stack dev', 7);
  const operation = Object(stacks.cloud.rows.at(-1)).operation_name;
  for (let polls = 0; polls < 3; polls += 1) await stacks.cloud.outOfBand('GET', `/${operation}`, undefined, 'run');
  const deletion = Object(await remove(stacks)).name;
  for (let polls = 0; polls < 3; polls += 1) await stacks.cloud.outOfBand('GET', `/v2/${deletion}`, undefined, 'run');
  stacks.writeWorkflow([web()]);
  const [, abandon = ''] =
    /infra (recover .*?--abandon \S+)/.exec(await stacks.confirmFlat('apply --stack dev', 7)) ?? [];
  expect((await stacks.runFlat(abandon)).code).toBe(0);
  expect(await stacks.confirmFlat('apply --stack dev')).toContain('1 created');
});
