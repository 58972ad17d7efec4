import { describe, expect, test } from 'vitest';
import { ORG } from '../../support.ts';
import { openAny, status } from '../support.ts';

describe('a tag binding by namespaced name', () => {
  const binding = {
    parent: `//cloudresourcemanager.googleapis.com/${ORG}`,
    tagValueNamespacedName: `${ORG.split('/')[1]}/stage/live`,
  };

  test("has its value's id, and is deleted by it", async () => {
    const crm = (await openAny())('cloudresourcemanager', 'v3');
    const key = (await crm('POST tagKeys', { parent: ORG, shortName: 'stage' })).response;
    const value = (await crm('POST tagValues', { parent: key.name, shortName: 'live' })).response;
    const { response } = await crm('POST tagBindings', binding);
    expect(response).toMatchObject({ ...binding, tagValue: value.name });
    expect(await crm(`DELETE ${response.name}`)).toMatchObject({ done: true, response: {} });
  });

  test('needs its value only with strictResources', async () => {
    const bind = async (knobs: object) =>
      (await openAny(knobs))('cloudresourcemanager', 'v3')('POST tagBindings', binding);
    expect((await bind({})).response.name).toMatch(/\/tagValues\/\d+$/);
    expect(await bind({ strictResources: true })).toEqual(status(403));
  });
});
