import { describe, expect, it } from 'vitest';
import { hintText } from '../../../../src/core/command-hints.ts';
import { unknownOf, type ValueObject } from '../../../../src/core/values/value.ts';
import { googleCatalogue } from '../../../../src/providers/google/catalogue.ts';
import { declared, linked, stepOf } from '../support/steps.ts';

const ACCOUNT = '0A1B2C-3D4E5F-6A7B8C';
const GRANT = { role: 'roles/viewer', member: 'group:admins@example.com' };

describe('inputs', () => {
  it.each<[string, ValueObject, ValueObject]>([
    [
      'cloudresourcemanager.folders.ensure',
      { parent: 'organizations/1', displayName: 'media-x' },
      { parent: 'organizations/1', display_name: 'media-x' },
    ],
    [
      'cloudresourcemanager.folders.ensure',
      { parent: 'organizations/1', display_name: 123 },
      { parent: 'organizations/1', display_name: '123' },
    ],
    [
      'cloudresourcemanager.folders.ensure',
      { parent: 42, display_name: 'media' },
      { parent: 'folders/42', display_name: 'media' },
    ],
    [
      'cloudresourcemanager.folders.ensure',
      { parent: 'https://console.cloud.google.com/welcome?folder=42&x=y', display_name: 'media' },
      { parent: 'folders/42', display_name: 'media' },
    ],
    [
      'cloudresourcemanager.folders.ensure',
      { parent: 'https://console.cloud.google.com/welcome?organizationId=1', display_name: 'media' },
      { parent: 'organizations/1', display_name: 'media' },
    ],
    [
      'cloudresourcemanager.projects.ensure',
      { projectId: 'acme-prod', parent: 'folders/1', labels: { env: true, tier: 1 } },
      { project_id: 'acme-prod', parent: 'folders/1', labels: { env: 'true', tier: '1' } },
    ],
    [
      'cloudbilling.projects.link',
      { projectId: 'acme-prod', billingAccountName: `billingAccounts/${ACCOUNT}`, billing_account: ACCOUNT },
      { project_id: 'acme-prod', billing_account: `billingAccounts/${ACCOUNT}` },
    ],
    [
      'cloudresourcemanager.organizations.iam.ensure_binding',
      { organization_id: 1, org_id: 'organizations/1', ...GRANT },
      { resource: 'organizations/1', ...GRANT },
    ],
    [
      'serviceusage.services.enable',
      { project_id: 'acme-prod', service: 'run.googleapis.com' },
      { project_id: 'acme-prod', service: 'run.googleapis.com' },
    ],
  ])('of %s: %j', (action, input, desired) => {
    expect(declared(stepOf('s', action, input)).desired).toEqual(desired);
  });

  it('that are left out are not managed', () => {
    expect(
      declared(stepOf('s', 'cloudresourcemanager.projects.ensure', { project_id: 'acme-prod', parent: 'folders/1' }))
        .desired,
    ).toEqual({ project_id: 'acme-prod', parent: 'folders/1' });
  });

  it('that steer a change are options', () => {
    const input = {
      project_id: 'acme-prod',
      parent: 'folders/1',
      labels: {},
      undelete: true,
      labels_authoritative: 'true',
      organization: '1',
    };
    expect(declared(stepOf('s', 'cloudresourcemanager.projects.ensure', input))).toMatchObject({
      options: { undelete: true, labels_authoritative: true, organization: 'organizations/1' },
      fields: { labels: 'mutable' },
    });
  });

  it.each<[string, ValueObject, string, string]>([
    ['cloudresourcemanager.folders.ensure', { parent: 'organizations/1' }, 'MISSING_KEY', 'display_name'],
    [
      'cloudresourcemanager.folders.ensure',
      { parent: 'organizations/1', display_name: '' },
      'MISSING_KEY',
      'display_name',
    ],
    [
      'cloudresourcemanager.folders.ensure',
      { parent: 'organizations/1', display_nam: 'x' },
      'UNKNOWN_KEY',
      'Did you mean "display_name"?',
    ],
    [
      'cloudresourcemanager.folders.ensure',
      { parent: 'organizations/1', display_name: 'abc', displayName: 'abd' },
      'INPUT_CONFLICT',
      'displayName',
    ],
    [
      'cloudresourcemanager.folders.ensure',
      { parent: ['organizations/1'], display_name: 'abc' },
      'INVALID_VALUE',
      'must be a string',
    ],
    [
      'cloudresourcemanager.folders.ensure',
      { parent: 'folders/20-media', display_name: 'abc' },
      'INVALID_VALUE',
      'folders/by-display-name/20-media',
    ],
    [
      'cloudresourcemanager.folders.ensure',
      { parent: 'organizations/1', display_name: 'ab' },
      'DOUBTFUL_VALUE',
      '3 to 30',
    ],
    [
      'cloudresourcemanager.folders.ensure',
      { parent: 'organizations/1', display_name: 'abc', was: { name: 'x' } },
      'UNKNOWN_KEY',
      'name',
    ],
    ['cloudresourcemanager.projects.ensure', { project_id: 'p', parent: 'folders/1' }, 'INVALID_VALUE', '6 to 30'],
    [
      'cloudresourcemanager.projects.ensure',
      { project_id: 'my-google-project', parent: 'folders/1' },
      'DOUBTFUL_VALUE',
      'reserved',
    ],
    [
      'cloudresourcemanager.projects.ensure',
      { project_id: 'acme-prod', parent: 'folders/1', display_name: 'x' },
      'INVALID_VALUE',
      '4 to 30',
    ],
    [
      'cloudresourcemanager.projects.ensure',
      { project_id: 'acme-prod', parent: 'folders/1', labels: { 'Not ok': 'x' } },
      'INVALID_VALUE',
      'label key',
    ],
    [
      'cloudresourcemanager.projects.ensure',
      { project_id: 'acme-prod', parent: 'folders/1', labels: { c: null } },
      'INVALID_VALUE',
      'has no value',
    ],
    [
      'cloudresourcemanager.projects.iam.ensure_binding',
      { project_id: 'acme-prod', role: 'roles/viewer_withcond_0123456789abcdef0123', member: 'user:a@example.com' },
      'INVALID_VALUE',
      'is not a role',
    ],
    [
      'cloudresourcemanager.projects.ensure',
      { project_id: 'acme-prod', parent: 'folders/1', labels: { ok: ['x'] } },
      'INVALID_VALUE',
      'must be a string',
    ],
    [
      'cloudresourcemanager.projects.ensure',
      {
        project_id: 'acme-prod',
        parent: 'folders/1',
        labels: Object.fromEntries(Array.from({ length: 65 }, (_, i) => [`k${i}`, 'v'])),
      },
      'INVALID_VALUE',
      'at most 64',
    ],
    [
      'cloudresourcemanager.projects.ensure',
      { project_id: 'acme-prod', parent: 'folders/1', undelete: 'maybe' },
      'INVALID_VALUE',
      'true or false',
    ],
    ['cloudbilling.projects.link', { project_id: 'acme-prod', billing_account: 'mine' }, 'INVALID_VALUE', 'XXXXXX'],
    ['serviceusage.services.enable', { project_id: 'acme-prod', service: 'run' }, 'INVALID_VALUE', 'DNS name'],
    [
      'serviceusage.services.disable',
      { project_id: 'acme-prod', services: ['a.googleapis.com'] },
      'UNKNOWN_KEY',
      'services',
    ],
    ['cloudresourcemanager.organizations.get', { organization: 'acme' }, 'INVALID_VALUE', 'organizations/<number>'],
    [
      'cloudresourcemanager.organizations.iam.ensure_binding',
      { organization: '1', role: 'viewer', member: 'user:a@example.com' },
      'INVALID_VALUE',
      'not a role',
    ],
    [
      'cloudresourcemanager.organizations.iam.ensure_binding',
      { organization: '1', ...GRANT, condition: { title: 'x' } },
      'MISSING_KEY',
      'expression',
    ],
    [
      'cloudresourcemanager.organizations.iam.ensure_binding',
      {
        organization: '1',
        role: 'roles/owner',
        member: 'user:a@example.com',
        condition: { title: 'x', expression: 'true' },
      },
      'INVALID_VALUE',
      'basic role',
    ],
    [
      'cloudresourcemanager.organizations.iam.ensure_binding',
      { organization: '1', role: 'roles/browser', member: 'allUsers', condition: { title: 'x', expression: 'true' } },
      'INVALID_VALUE',
      'under a condition',
    ],
    [
      'cloudresourcemanager.projects.iam.ensure_binding',
      { project_id: 'acme-prod', role: 'roles/viewer', member: 'allUsers' },
      'INVALID_VALUE',
      'on a project',
    ],
    ['cloudresourcemanager.projects.delete', { project_id: 'acme-*' }, 'WILDCARD', 'exact name'],
    [
      'cloudresourcemanager.folders.delete',
      { parent: 'organizations/1', display_name: 'tmp?' },
      'WILDCARD',
      'exact name',
    ],
    [
      'cloudresourcemanager.organizations.iam.remove_binding',
      { organization: '1', role: 'roles/*', member: 'user:a@example.com' },
      'WILDCARD',
      'exact name',
    ],
    [
      'cloudresourcemanager.organizations.iam.remove_binding',
      { organization: '1', role: 'roles/viewer', member: 'user:*@example.com' },
      'WILDCARD',
      'exact name',
    ],
    [
      'cloudresourcemanager.folders.ensure',
      { parent: 'organizations/1', display_name: unknownOf([{ address: 'x', path: 'resource.name' }]) },
      'STATIC_REQUIRED',
      'display_name',
    ],
    [
      'cloudresourcemanager.folders.ensure',
      { parent: unknownOf([{ address: 'x', path: 'resource.name' }]), display_name: 'abc' },
      'STATIC_REQUIRED',
      'parent',
    ],
  ])('of %s: %j is %s', (action, input, code, words) => {
    const { diagnostics } = linked([stepOf('s', action, input)]);
    const match = diagnostics.find((item) => item.code === code);
    expect(match, JSON.stringify(diagnostics)).toBeDefined();
    expect(`${match?.detail} ${hintText(match?.hint ?? '')}`).toContain(words);
    expect(match).toMatchObject({
      severity: code === 'DOUBTFUL_VALUE' ? 'warning' : 'error',
      address: 's',
      source: { file: 'p.yaml' },
    });
  });

  it('report errors with their position', () => {
    const { diagnostics } = linked([
      stepOf('s', 'cloudresourcemanager.projects.ensure', { parent: 'folders/1', project_id: 'P' }),
    ]);
    expect(diagnostics[0]?.source?.column).toBe(11);
  });

  it('outside the real cloud only warn about formats, but still fail on semantic errors', () => {
    const formats = linked(
      [stepOf('s', 'cloudresourcemanager.projects.ensure', { project_id: 'p', parent: 'folders/20-media' })],
      'warning',
    );
    expect(formats.diagnostics.map(({ code, severity }) => [code, severity])).toEqual([
      ['FORMAT_WARNING', 'warning'],
      ['FORMAT_WARNING', 'warning'],
    ]);
    expect(formats.declarations.get('s')?.desired).toEqual({ project_id: 'p', parent: 'folders/20-media' });
    const meaning = linked([stepOf('s', 'cloudresourcemanager.projects.delete', { project_id: 'p*' })], 'warning');
    expect(meaning.diagnostics.some(({ code }) => code === 'WILDCARD')).toBe(true);
  });

  it('may remove the principal set of a whole pool', () => {
    const member = 'principalSet://iam.googleapis.com/projects/1/locations/global/workloadIdentityPools/p/*';
    expect(
      linked([
        stepOf('s', 'cloudresourcemanager.projects.iam.remove_binding', {
          project_id: 'acme-prod',
          role: 'roles/viewer',
          member,
        }),
      ]).diagnostics,
    ).toEqual([]);
  });

  it('may take the whole labels map from a result', () => {
    const labels = unknownOf([{ address: 'x', path: 'resource.labels' }]);
    const declaration = declared(
      stepOf('s', 'cloudresourcemanager.projects.ensure', { project_id: 'acme-prod', parent: 'folders/1', labels }),
    );
    expect(declaration.desired['labels']).toEqual(labels);
    const settled = googleCatalogue.lateValues.validate(declaration, {
      ...declaration.desired,
      labels: { 'Not ok': 'x', ok: 'y' },
    });
    expect(settled.map(({ path }) => path)).toEqual([['labels', 'Not ok']]);
  });

  it('with values known after apply are checked once those are known', () => {
    const declaration = declared(
      stepOf('s', 'cloudresourcemanager.projects.ensure', {
        project_id: 'acme-prod',
        parent: unknownOf([{ address: 'x', path: 'resource.name' }]),
        labels: { a: unknownOf([{ address: 'x', path: 'id' }]) },
      }),
    );
    const validateResolved = (parent: string, a: string) =>
      googleCatalogue.lateValues.validate(declaration, { project_id: 'acme-prod', parent, labels: { a } });
    expect(validateResolved('folders/1', 'ok')).toEqual([]);
    expect(validateResolved('folders/by-display-name/media', 'ok')).toEqual([]);
    expect(validateResolved('projects/1', 'Not ok').map(({ path }) => path)).toEqual([['parent'], ['labels', 'a']]);
  });
});
