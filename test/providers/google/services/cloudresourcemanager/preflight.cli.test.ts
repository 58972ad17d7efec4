import { describe, expect, it } from 'vitest';
import { ORG } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applyAsAdmin, openAs, preflight, questionsOf } from '../../preflight/support/preflight.ts';

describe('a tag binding', () => {
  const tags = [
    google('key', 'cloudresourcemanager.tagKeys.ensure', { parent: ORG, shortName: 'environment' }),
    google('value', 'cloudresourcemanager.tagValues.ensure', {
      parent: '{{ steps.key.resource.name }}',
      shortName: 'prod',
    }),
  ];
  const binding = google('it', 'cloudresourcemanager.tagBindings.ensure', {
    parent: '//cloudresourcemanager.googleapis.com/folders/10',
    tagValue: '{{ steps.value.resource.name }}',
  });

  it("needs a permission on the tag's value", async () => {
    const cloud = await openAs({
      permissions: ['resourcemanager.*'],
      lacks: ['resourcemanager.tagValueBindings.create'],
    });
    await applyAsAdmin(cloud, tags);
    const { answers, reasons, hints } = await preflight(cloud, [...tags, binding]);
    expect(answers).toMatchObject({ it: 'no' });
    expect(reasons).toEqual([expect.stringMatching(/tagValueBindings\.create is missing on .*tagValues\/\d+/)]);
    expect(hints).toEqual([expect.stringMatching(/tags values add-iam-policy-binding tagValues\/\d+ .*tagUser$/)]);
    expect(questionsOf(cloud)).toHaveLength(2);
  });

  it('needs another on the tagged resource', async () => {
    const cloud = await openAs({ lacks: ['resourcemanager.hierarchyNodes.createTagBinding'] });
    await applyAsAdmin(cloud, tags);
    const { reasons } = await preflight(cloud, [...tags, binding]);
    expect(reasons).toEqual([
      'resourcemanager.hierarchyNodes.createTagBinding is missing on folders/10. roles/resourcemanager.tagUser has it.',
    ]);
  });

  it('of a value that the plan creates is asked of the organisation', async () => {
    const { answers } = await preflight(await openAs(), [...tags, binding]);
    expect(answers).toEqual({ key: 'yes', value: 'yes', it: 'yes' });
  });
});
