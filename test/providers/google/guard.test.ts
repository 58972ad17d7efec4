import { describe, expect, it } from 'vitest';
import { detailText } from '../../../src/core/diagnostics.ts';
import type { Json } from '../../../src/core/values/value.ts';
import { googleCatalogue } from '../../../src/providers/google/catalogue.ts';
import { type Cloud, cloudOf, ORG, sent } from './support/cloud.ts';
import { BLIND, folders, seed } from './support/organization.ts';
import { declared, guardOf, stepOf } from './support/steps.ts';

describe('the guard without a network', () => {
  const guard = guardOf({ requireOrg: '1', requireBillingAccount: '0A1B2C-3D4E5F-6A7B8C' });
  const check = (action: string, input: Record<string, Json>) => {
    const declaration = declared(stepOf('s', action, input));
    return googleCatalogue.guard.check(guard, declaration, declaration.desired);
  };

  it.each<[string, Record<string, Json>, string]>([
    ['cloudresourcemanager.folders.ensure', { parent: 'organizations/2', display_name: 'media' }, 'parent'],
    [
      'cloudresourcemanager.folders.ensure',
      { parent: 'folders/1', display_name: 'media', was: { parent: 'organizations/2' } },
      'was',
    ],
    [
      'cloudresourcemanager.projects.ensure',
      { parent: 'folders/by-display-name/media', project_id: 'acme-prod', organization: '2' },
      'organization',
    ],
    ['cloudresourcemanager.organizations.get', { organization: '2' }, 'organization'],
    ['cloudresourcemanager.organizations.iam.get_policy', { organization: '2' }, 'resource'],
    [
      'cloudresourcemanager.organizations.iam.ensure_binding',
      { organization: '2', role: 'roles/viewer', member: 'user:a@x.com' },
      'resource',
    ],
    [
      'cloudbilling.projects.link',
      { project_id: 'acme-prod', billing_account: 'AAAAAA-BBBBBB-CCCCCC' },
      'billing_account',
    ],
    [
      'cloudbilling.billing_accounts.iam.ensure_binding',
      { billing_account: 'AAAAAA-BBBBBB-CCCCCC', role: 'roles/viewer', member: 'user:a@x.com' },
      'resource',
    ],
  ])('refuses %s %j', (action, input, key) => {
    expect(check(action, input)).toMatchObject([{ code: 'GUARD', path: [key] }]);
  });

  it.each<[string, Record<string, Json>]>([
    ['cloudresourcemanager.folders.ensure', { parent: 'organizations/1', display_name: 'media' }],
    ['cloudresourcemanager.folders.ensure', { parent: 'folders/9', display_name: 'media' }],
    ['cloudbilling.projects.link', { project_id: 'acme-prod', billing_account: '0A1B2C-3D4E5F-6A7B8C' }],
  ])('lets %s %j pass', (action, input) => {
    expect(check(action, input)).toEqual([]);
  });

  it('does not look into free text', () => {
    expect(
      check('cloudresourcemanager.projects.ensure', { project_id: 'acme-prod', parent: 'organizations/1', labels: {} }),
    ).toEqual([]);
  });
});

describe('the live guard', () => {
  const guard = guardOf({
    requireOrg: '123456789012',
    requireOrgDisplayName: 'acme.example',
    requireBillingAccount: '0A1B2C-3D4E5F-6A7B8C',
  });
  const check = async (cloud: Cloud, given = guard, parents: readonly string[] = []) =>
    cloud.provider.openSession().checkGuard(given, parents);

  it('lets the pinned organisation pass, with everything below it', async () => {
    const cloud = await cloudOf({ seed });
    expect(await check(cloud, guard, [ORG, 'folders/11', 'folders/10', 'projects/acme-prod'])).toEqual([]);
    expect(sent(cloud, 'GET', /folders\/10$/)).toHaveLength(1);
  });

  it('says nothing where nothing is pinned', async () => {
    const cloud = await cloudOf({ seed });
    expect(await check(cloud, guardOf({}), ['folders/11'])).toEqual([]);
    expect(cloud.emulator.requests).toEqual([]);
  });

  it("refuses another name, another account's owner, another tree", async () => {
    const cloud = await cloudOf({
      seed: {
        ...seed,
        organizations: [
          { id: '123456789012', displayName: 'other.example' },
          { id: '5', displayName: 'five' },
        ],
        billingAccounts: [{ id: '0A1B2C-3D4E5F-6A7B8C', parent: 'organizations/5' }],
        folders: [...folders, { id: '50', displayName: 'foreign', parent: 'organizations/5' }],
      },
    });
    const found = await check(cloud, guard, ['folders/50']);
    expect(found.map(({ code }) => code)).toEqual(['GUARD', 'GUARD', 'GUARD']);
    expect(found.map(detailText).join(' ')).toMatch(/other\.example.*organizations\/5.*folders\/50/s);
  });

  it("refuses what it can't verify", async () => {
    const cloud = await cloudOf({ seed, tokens: BLIND }, 'blind');
    expect((await check(cloud, guard, ['folders/11'])).map(({ code }) => code)).toEqual(['GUARD', 'GUARD', 'GUARD']);
  });
});
