import { expect, it } from 'vitest';
import { expectExit, ORG, stepAt } from '../support/cloud/google.ts';
import { confirmed } from '../support/cloud/ownership.ts';
import { google } from '../support/cloud/playbooks.ts';
import { applySteps, openProject } from '../support/cloud/resources.ts';

const ensure = (step: string, kind: string, input: Record<string, unknown>) =>
  google(step, `cloudresourcemanager.${kind}.ensure`, input);

it('a destroy keeps the tag value of a binding that stays with its protected folder', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [
    ensure('folder', 'folders', { parent: ORG, display_name: 'platform' }),
    ensure('key', 'tagKeys', { parent: ORG, shortName: 'tier' }),
    ensure('value', 'tagValues', { parent: '{{ steps.key.resource.name }}', shortName: 'a' }),
    ensure('binding', 'tagBindings', {
      parent: '//cloudresourcemanager.googleapis.com/{{ steps.folder.resource.name }}',
      tagValue: '{{ steps.value.resource.name }}',
    }),
  ]);
  const { done } = await confirmed(cloud, 'destroy', 'playbook.yaml');
  expect(stepAt(done.document, 'binding').held).toContain('protected');
  expect(stepAt(done.document, 'value').held).toContain('needed by binding');
  expectExit(done, 2);
});

it('a destroy keeps the tag value of a binding that has left the playbook', async () => {
  const cloud = await openProject();
  const tags = [
    ensure('key', 'tagKeys', { parent: ORG, shortName: 'tier' }),
    ensure('value', 'tagValues', { parent: '{{ steps.key.resource.name }}', shortName: 'a' }),
  ];
  const parent = `//cloudresourcemanager.googleapis.com/${ORG}`;
  await applySteps(cloud, [
    ...tags,
    ensure('binding', 'tagBindings', { parent, tagValue: '{{ steps.value.resource.name }}' }),
  ]);
  await applySteps(cloud, tags);
  const { done } = await confirmed(cloud, 'destroy', 'playbook.yaml');
  expect(stepAt(done.document, 'value').held).toMatch(/needed by .*tagBindings.*, which stays/);
  expectExit(done, 2);
});
