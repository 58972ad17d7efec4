import { describe, expect, test } from 'vitest';
import { planStep } from '../support/plans.ts';
import { planBody, VERBOSE } from '../support/render.ts';

describe("a step's description", () => {
  test.each([
    [
      'google.cloudresourcemanager.folders.ensure',
      { display_name: '00-shared', parent: 'organizations/1' },
      'create folder "00-shared"',
    ],
    [
      'google.cloudresourcemanager.projects.ensure',
      { project_id: 'acme', display_name: 'acme' },
      'create project acme',
    ],
    [
      'google.cloudbilling.projects.link',
      { project_id: 'acme', billing_account: 'b' },
      'set billing link of project acme',
    ],
    [
      'google.serviceusage.services.enable',
      { project_id: 'acme', service: 'dns.googleapis.com' },
      'enable API dns.googleapis.com of project acme',
    ],
    [
      'google.cloudresourcemanager.projects.iam.ensure_binding',
      { resource: 'projects/acme', role: 'roles/viewer', member: 'user:a@b.c' },
      'add grant of roles/viewer to user:a@b.c on projects/acme',
    ],
    [
      'google.cloudbilling.billing_accounts.iam.ensure_binding',
      { resource: 'billingAccounts/X', role: 'r', member: 'm' },
      'add grant of r to m on billingAccounts/X',
    ],
    ['yandex.vpc.security_group.ensure', { name: 'web' }, 'create security group "web"'],
    ['yandex.vpc.address.ensure', { name: 'front' }, 'create address "front"'],
    ['yandex.compute.instance.ensure', {}, 'create instance urn:x'],
  ])('%s', (action, desired, words) => {
    expect(planBody([planStep({ action, desired, urn: 'urn:x' })], VERBOSE)).toContain(
      `+ project: ${words} (org.yaml:12:5)\n`,
    );
  });

  test.each([
    ['google.cloudresourcemanager.projects.delete', 'delete project acme'],
    ['google.serviceusage.services.disable', 'disable API s of project acme'],
    ['google.serviceusage.services.enable', 'disable API s of project acme'],
    ['google.cloudbilling.projects.unlink', 'remove billing link of project acme'],
    ['google.cloudresourcemanager.projects.iam.remove_binding', 'remove grant of r to m on projects/acme'],
  ])('a delete by %s', (action, words) => {
    const grant = action.endsWith('binding') ? { role: 'r', member: 'm' } : {};
    expect(
      planBody([
        planStep({
          action,
          change: 'delete',
          present: true,
          desired: { service: 's', resource: 'projects/acme', project_id: 'acme', ...grant },
        }),
      ]),
    ).toContain(`- project: ${words}\n`);
  });

  test.each([
    ['google.cloudresourcemanager.folders.list', { parent: 'folders/1' }, 'read folders in folders/1'],
    [
      'google.cloudresourcemanager.organizations.get',
      { organization: 'organizations/1' },
      'read organization organizations/1',
    ],
    [
      'google.cloudresourcemanager.projects.iam.get_policy',
      { project_id: 'acme' },
      'read access policy of project acme',
    ],
  ])('a read by %s', (action, input, words) => {
    expect(planBody([planStep({ action, change: 'read', input, desired: null })], VERBOSE)).toContain(words);
  });
});
