import { describe, expect, it } from 'vitest';
import type { ValueObject } from '../../../../src/core/values/value.ts';
import { changes, cloudOf, idOf, results, run, whyOf } from '../support/cloud.ts';
import { forAll } from '../support/gateway.ts';
import { gateway, instance } from '../support/steps.ts';

describe('an existing resource', () => {
  it('that is an unlabelled machine is assumed to have the declared hidden inputs, and says so', async () => {
    const cloud = await cloudOf();
    await run(cloud, gateway());
    cloud.fake.change((state) => {
      for (const item of Object.values(state.resources.instance)) item.labels = {};
    });
    const turns = await run(cloud, gateway());
    expect(results(turns)['instance']).toBe('done');
    expect(whyOf(turns, 'instance')).toContain('taken to be as declared');
    expect(changes(await run(cloud, gateway()))).toEqual(forAll('none'));
  });

  it('that is a machine declared without hidden inputs is in sync until a visible field differs', async () => {
    const cloud = await cloudOf();
    const resourceId = idOf(await run(cloud, gateway()), 'instance');
    const said = (more: ValueObject = {}) =>
      gateway(instance({ ssh_public_key: '', ssh_username: '', ...more }, { resourceId }));
    expect(changes(await run(cloud, said()))).toEqual(forAll('none'));
    expect(results(await run(cloud, said({ name: 'renamed' })))).toMatchObject({ instance: 'done' });
    expect(changes(await run(cloud, said({ name: 'renamed' })))).toEqual(forAll('none'));
  });

  it('that is a machine labelled without a key is assumed to have the key declared later', async () => {
    const cloud = await cloudOf();
    const resourceId = idOf(await run(cloud, gateway()), 'instance');
    cloud.fake.change((state) => {
      for (const item of Object.values(state.resources.instance)) item.labels = {};
    });
    const unsaid = gateway(instance({ ssh_public_key: '', ssh_username: '' }, { resourceId }));
    expect(results(await run(cloud, unsaid))).toMatchObject({ instance: 'done' });
    expect(changes(await run(cloud, unsaid))).toEqual(forAll('none'));
    const turns = await run(cloud, gateway(instance({}, { resourceId })));
    expect(results(turns)).toMatchObject({ instance: 'done' });
    expect(whyOf(turns, 'instance')).toContain('taken to be as declared');
    expect(changes(await run(cloud, gateway()))).toEqual(forAll('none'));
  });
});
