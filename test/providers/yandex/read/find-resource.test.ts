import { describe, expect, it } from 'vitest';
import { changes, cloudOf, idOf, mutations, results, run, whyOf } from '../support/cloud.ts';
import { address, network } from '../support/steps.ts';

describe('an existing resource', () => {
  function unlabel(cloud: Awaited<ReturnType<typeof cloudOf>>, labels: Record<string, string>) {
    cloud.fake.change((state) => {
      for (const item of Object.values(state.resources.network)) item.labels = labels;
    });
  }

  it('without labels is adopted by its exact name: the labels come first', async () => {
    const cloud = await cloudOf();
    await run(cloud, [network()]);
    unlabel(cloud, { team: 'a' });
    const turns = await run(cloud, [network({ description: 'now ours' })]);
    expect(changes(turns)).toEqual({ network: 'update' });
    expect(mutations(cloud).slice(1)).toEqual([
      'vpc network add-labels',
      'vpc network update',
      'vpc network add-labels',
    ]);
    expect(turns[0]?.result).toMatchObject({
      kind: 'done',
      resource: { labels: { team: 'a', 'infra-resource': 'network' } },
    });
    expect(JSON.stringify(turns[0]?.result)).not.toContain('infra-operation');
  });

  it('without labels is adopted by resource_id, whatever its name', async () => {
    const cloud = await cloudOf();
    const id = idOf(await run(cloud, [network()]), 'network');
    unlabel(cloud, {});
    const turns = await run(cloud, [network({ name: 'renamed' }, { resourceId: id })]);
    expect(results(turns)).toEqual({ network: 'done' });
    expect(turns[0]?.result).toMatchObject({ id, resource: { name: 'renamed' } });
  });

  it('of another owner keeps its name', async () => {
    const cloud = await cloudOf();
    await run(cloud, [network({}, { stack: 'theirs' })]);
    expect(whyOf(await run(cloud, [network()]), 'network')).toMatch(/CONFLICT.*of stack theirs/);
    unlabel(cloud, { 'managed-by': 'terraform' });
    expect(whyOf(await run(cloud, [network()]), 'network')).toMatch(/CONFLICT.*someone else/);
  });

  it('labelled for another step gets a hint about renamed steps', async () => {
    const cloud = await cloudOf();
    await run(cloud, [network()]);
    const why = whyOf(await run(cloud, [network({}, { address: 'net' })]), 'net');
    expect(why).toContain('was the step renamed?');
    expect(why).toContain('logical_id: network');
  });

  it('under another name, unknown to the log, is a conflict', async () => {
    const cloud = await cloudOf();
    await run(cloud, [network()]);
    expect(whyOf(await run(cloud, [network({ name: 'other' })]), 'network')).toMatch(/CONFLICT.*resource_id/);
  });

  it('with a duplicate is a conflict', async () => {
    const cloud = await cloudOf();
    await run(cloud, [network(), network({ name: 'second' }, { address: 'second' })]);
    cloud.fake.change((state) => {
      for (const item of Object.values(state.resources.network))
        item.labels = { ...item.labels, 'infra-resource': 'network' };
    });
    expect(whyOf(await run(cloud, [network()]), 'network')).toContain('More than one resource');
  });

  it('in another zone is a conflict', async () => {
    const cloud = await cloudOf();
    await run(cloud, [address()]);
    expect(whyOf(await run(cloud, [address({ zone_id: 'ru-central1-b' })]), 'address')).toContain(
      'moves nothing between zones',
    );
  });

  it('in another folder is never taken for ours', async () => {
    const cloud = await cloudOf();
    const elsewhere = cloud.open({
      settings: { folderId: 'b1gexamplefolder0002', commandTimeout: 20, mutationTimeout: 20, inventoryLimit: 1000 },
    });
    const settings = { folder_id: 'b1gexamplefolder0002' };
    const id = idOf(await run(cloud, [network({}, { settings })], { provider: elsewhere }), 'network');
    const turns = await run(cloud, [network()], { recorded: { network: id } });
    expect(whyOf(turns, 'network')).toContain('SCOPE_MISMATCH');
  });
});
