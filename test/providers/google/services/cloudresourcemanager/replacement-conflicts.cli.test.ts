import { describe, expect, it } from 'vitest';
import { ORG, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, PROJECT } from '../../../../support/cloud/resources.ts';
import { edited, found, methodsOf, openStrictProjectWith } from '../../../../support/scenes/successors.ts';

describe('a tag binding', () => {
  const key = (name: string) => google(name, 'cloudresourcemanager.tagKeys.ensure', { parent: ORG, shortName: name });
  const value = (name: string, of = 'stage') =>
    google(name, 'cloudresourcemanager.tagValues.ensure', {
      parent: `{{ steps.${of}.resource.name }}`,
      shortName: name,
    });
  const binding = (input: Record<string, string>) =>
    google('tag', 'cloudresourcemanager.tagBindings.ensure', {
      parent: `//cloudresourcemanager.googleapis.com/${PROJECT}`,
      ...input,
    });
  const to = (step: string) => binding({ tagValue: `{{ steps.${step}.resource.name }}` });
  const TAGS = [key('stage'), key('team'), value('trial'), value('live'), value('web', 'team')];

  it('makes way for another value of its key only in a run that prunes', async () => {
    const cloud = await edited([...TAGS, to('trial')], [...TAGS, to('live')]);
    const refused = await cloud.converge('--no-prune');
    expect(stepAt(refused.report, 'tag').diagnostics).toMatchObject([
      { code: 'CONFLICT', detail: expect.stringContaining('one value of a tag key') },
      { code: 'REQUEST_REFUSED' },
    ]);
    expect(methodsOf(cloud)).toEqual(['POST']);
    cloud.resetRequests();
    expect(found((await cloud.plan('--prune')).plan, 'DELETES_FIRST')).toMatchObject([{ address: 'tag' }]);
    await cloud.applied('--prune');
    expect(methodsOf(cloud)).toEqual(['DELETE', 'POST']);
  });

  it('makes way once the new value is created', async () => {
    const cloud = await edited([...TAGS, to('trial')], [...TAGS, value('new'), to('new')]);
    await cloud.applied('--prune');
    expect(methodsOf(cloud)).toEqual(['POST', 'DELETE', 'POST']);
  });

  it('stays until a value of another key is bound', async () => {
    const cloud = await edited([...TAGS, to('trial')], [...TAGS, to('web')]);
    await cloud.applied('--prune');
    expect(methodsOf(cloud)).toEqual(['POST', 'DELETE']);
  });

  it.each(['tagValue', 'tagValueNamespacedName'])('reads the key of a value that only %s names', async (field) => {
    const cloud = await openStrictProjectWith(TAGS);
    const tag = (name: string) =>
      Object.values(cloud.state.resources).find(({ shortName }) => shortName === name) ?? {};
    await applySteps(cloud, [binding({ tagValue: String(tag('trial')['name']) })], { stack: 'app' });
    const next = binding({ [field]: String(tag('live')[field === 'tagValue' ? 'name' : 'namespacedName']) });
    cloud.write({ steps: [next], defaults: { stack: 'app' } });
    expect(found((await cloud.plan('--prune')).plan, 'DELETES_FIRST')).toHaveLength(1);
  });
});
