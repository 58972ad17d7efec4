import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import type { ValueObject } from '../../../src/core/values/value.ts';
import { googleCatalogue } from '../../../src/providers/google/catalogue.ts';
import { declared, stepOf } from './support/steps.ts';

const CRM = 'https://cloudresourcemanager.googleapis.com/v3';
const BILLING = 'https://cloudbilling.googleapis.com/v1';
const USAGE = 'https://serviceusage.googleapis.com/v1';
const ACCOUNT = '0A1B2C-3D4E5F-6A7B8C';
const GRANT = { role: 'roles/viewer', member: 'group:admins@example.com' };
const POLICY = { policy: { bindings: [{ role: 'roles/viewer', members: ['group:admins@example.com'] }], version: 3 } };
const READ_POLICY = { options: { requestedPolicyVersion: 3 } };

const ACTIONS: readonly (readonly [
  action: string,
  kind: string,
  converge: string,
  service: string,
  type: string,
  input: ValueObject,
  urn: string | null,
  method: string,
  url: string,
  body: unknown,
])[] = [
  [
    'cloudresourcemanager.organizations.get',
    'read',
    'single',
    'cloudresourcemanager',
    'organization',
    { organization: '1' },
    null,
    'GET',
    `${CRM}/organizations/1`,
    null,
  ],
  [
    'cloudresourcemanager.organizations.iam.get_policy',
    'read',
    'single',
    'iam',
    'binding',
    { organization: '1' },
    null,
    'POST',
    `${CRM}/organizations/1:getIamPolicy`,
    READ_POLICY,
  ],
  [
    'cloudresourcemanager.organizations.iam.ensure_binding',
    'ensure',
    'ensure_iam_binding',
    'iam',
    'binding',
    { organization: '1', ...GRANT },
    'google:iam:binding:organizations/1/roles/viewer/group:admins@example.com',
    'POST',
    `${CRM}/organizations/1:setIamPolicy`,
    POLICY,
  ],
  [
    'cloudresourcemanager.folders.list',
    'read',
    'single',
    'cloudresourcemanager',
    'folder',
    { parent: 'organizations/1' },
    null,
    'GET',
    `${CRM}/folders?parent=organizations/1&pageSize=300`,
    null,
  ],
  [
    'cloudresourcemanager.folders.ensure',
    'ensure',
    'ensure_folder',
    'cloudresourcemanager',
    'folder',
    { parent: 'organizations/1', display_name: '20-media' },
    'google:cloudresourcemanager:folder:organizations/1/20-media',
    'POST',
    `${CRM}/folders`,
    { parent: 'organizations/1', displayName: '20-media' },
  ],
  [
    'cloudresourcemanager.folders.delete',
    'delete',
    'destroy',
    'cloudresourcemanager',
    'folder',
    { parent: 'organizations/1', display_name: '20-media' },
    'google:cloudresourcemanager:folder:organizations/1/20-media',
    'DELETE',
    `${CRM}/folders/<resolved>`,
    null,
  ],
  [
    'cloudresourcemanager.folders.iam.get_policy',
    'read',
    'single',
    'iam',
    'binding',
    { folder: '7' },
    null,
    'POST',
    `${CRM}/folders/7:getIamPolicy`,
    READ_POLICY,
  ],
  [
    'cloudresourcemanager.folders.iam.ensure_binding',
    'ensure',
    'ensure_iam_binding',
    'iam',
    'binding',
    { folder_id: 'folders/7', ...GRANT },
    'google:iam:binding:folders/7/roles/viewer/group:admins@example.com',
    'POST',
    `${CRM}/folders/7:setIamPolicy`,
    POLICY,
  ],
  [
    'cloudresourcemanager.projects.describe',
    'read',
    'single',
    'cloudresourcemanager',
    'project',
    { project_id: 'acme-prod' },
    null,
    'GET',
    `${CRM}/projects/acme-prod`,
    null,
  ],
  [
    'cloudresourcemanager.projects.ensure',
    'ensure',
    'ensure_project',
    'cloudresourcemanager',
    'project',
    { project_id: 'acme-prod', parent: 'folders/7' },
    'google:cloudresourcemanager:project:acme-prod',
    'POST',
    `${CRM}/projects`,
    { projectId: 'acme-prod', displayName: 'acme-prod', parent: 'folders/7' },
  ],
  [
    'cloudresourcemanager.projects.delete',
    'delete',
    'destroy',
    'cloudresourcemanager',
    'project',
    { project_id: 'acme-prod' },
    'google:cloudresourcemanager:project:acme-prod',
    'DELETE',
    `${CRM}/projects/acme-prod`,
    null,
  ],
  [
    'cloudresourcemanager.projects.iam.get_policy',
    'read',
    'single',
    'iam',
    'binding',
    { project_id: 'acme-prod' },
    null,
    'POST',
    `${CRM}/projects/acme-prod:getIamPolicy`,
    READ_POLICY,
  ],
  [
    'cloudresourcemanager.projects.iam.ensure_binding',
    'ensure',
    'ensure_iam_binding',
    'iam',
    'binding',
    { project_id: 'acme-prod', ...GRANT },
    'google:iam:binding:projects/acme-prod/roles/viewer/group:admins@example.com',
    'POST',
    `${CRM}/projects/acme-prod:setIamPolicy`,
    POLICY,
  ],
  [
    'cloudbilling.projects.link',
    'ensure',
    'ensure_billing_link',
    'cloudbilling',
    'billing-link',
    { project_id: 'acme-prod', billing_account: ACCOUNT },
    'google:cloudbilling:billing-link:acme-prod',
    'PUT',
    `${BILLING}/projects/acme-prod/billingInfo`,
    { billingAccountName: `billingAccounts/${ACCOUNT}` },
  ],
  [
    'cloudbilling.projects.unlink',
    'delete',
    'destroy',
    'cloudbilling',
    'billing-link',
    { project_id: 'acme-prod' },
    'google:cloudbilling:billing-link:acme-prod',
    'PUT',
    `${BILLING}/projects/acme-prod/billingInfo`,
    { billingAccountName: '' },
  ],
  [
    'cloudbilling.billing_accounts.iam.get_policy',
    'read',
    'single',
    'iam',
    'binding',
    { billing_account: ACCOUNT },
    null,
    'GET',
    `${BILLING}/billingAccounts/${ACCOUNT}:getIamPolicy?options.requestedPolicyVersion=3`,
    null,
  ],
  [
    'cloudbilling.billing_accounts.iam.ensure_binding',
    'ensure',
    'ensure_iam_binding',
    'iam',
    'binding',
    { billing_account: ACCOUNT, ...GRANT },
    `google:iam:binding:billingAccounts/${ACCOUNT}/roles/viewer/group:admins@example.com`,
    'POST',
    `${BILLING}/billingAccounts/${ACCOUNT}:setIamPolicy`,
    POLICY,
  ],
  [
    'serviceusage.services.list_enabled',
    'read',
    'single',
    'serviceusage',
    'service',
    { project_id: 'acme-prod' },
    null,
    'GET',
    `${USAGE}/projects/acme-prod/services?filter=state:ENABLED&pageSize=200`,
    null,
  ],
  [
    'serviceusage.services.enable',
    'ensure',
    'ensure_service',
    'serviceusage',
    'service',
    { project_id: 'acme-prod', service_name: 'run.googleapis.com' },
    'google:serviceusage:service:acme-prod/run.googleapis.com',
    'POST',
    `${USAGE}/projects/acme-prod/services/run.googleapis.com:enable`,
    {},
  ],
  [
    'serviceusage.services.disable',
    'delete',
    'destroy',
    'serviceusage',
    'service',
    { project_id: 'acme-prod', service: 'run.googleapis.com' },
    'google:serviceusage:service:acme-prod/run.googleapis.com',
    'POST',
    `${USAGE}/projects/acme-prod/services/run.googleapis.com:disable`,
    { disableDependentServices: false, checkIfServiceHasUsage: 'CHECK' },
  ],
];

const REMOVALS: readonly (readonly [prefix: string, input: ValueObject, resource: string])[] = [
  ['cloudresourcemanager.organizations', { org_id: '1' }, 'organizations/1'],
  ['cloudresourcemanager.folders', { folder: '7' }, 'folders/7'],
  ['cloudresourcemanager.projects', { projectId: 'acme-prod' }, 'projects/acme-prod'],
  ['cloudbilling.billing_accounts', { billingAccount: ACCOUNT }, `billingAccounts/${ACCOUNT}`],
];

describe('actions', () => {
  test('include the 24 of the contract', () => {
    const names = [
      ...ACTIONS.map(([action]) => `google.${action}`),
      ...REMOVALS.map(([prefix]) => `google.${prefix}.iam.remove_binding`),
    ];
    expect(googleCatalogue.actionNames()).toEqual(expect.arrayContaining(names));
    expect(names).toHaveLength(24);
  });

  test.each(ACTIONS)('%s', (action, kind, converge, service, resourceType, input, urn, method, url, body) => {
    const step = stepOf('s', action, input);
    const declaration = declared(step);
    expect(declaration.action).toMatchObject({
      name: `google.${action}`,
      provider: 'google',
      kind,
      converge,
      service,
      resourceType,
    });
    expect(declaration.urn).toBe(urn);
    const change = kind === 'delete' ? 'delete' : 'create';
    const [request] =
      kind === 'read'
        ? googleCatalogue.readRequests(declaration, declaration.desired, step)
        : googleCatalogue.requests({ declaration, desired: declaration.desired, change, observation: null }, step);
    expect(request?.call).toEqual({ method, url, body });
  });

  test.each(REMOVALS)('%s.iam.remove_binding', (prefix, input, resource) => {
    const step = stepOf('s', `${prefix}.iam.remove_binding`, { ...input, ...GRANT });
    const declaration = declared(step);
    expect(declaration.action).toMatchObject({
      kind: 'delete',
      converge: 'destroy',
      service: 'iam',
      resourceType: 'binding',
    });
    expect(declaration.urn).toBe(`google:iam:binding:${resource}/roles/viewer/group:admins@example.com`);
    const [request] = googleCatalogue.requests(
      { declaration, desired: declaration.desired, change: 'delete', observation: null },
      step,
    );
    expect(request?.logical).toEqual({ remove: { resource, ...GRANT } });
    expect(JSON.stringify(request?.call)).toContain(`${resource}:setIamPolicy`);
  });

  test.each([
    ['projects.ensure', 'cloudresourcemanager.googleapis.com', 'google.cloudresourcemanager.projects.ensure'],
    ['projects.ensure', 'cloudresourcemanager', 'google.cloudresourcemanager.projects.ensure'],
    ['projects.link', 'cloudbilling', 'google.cloudbilling.projects.link'],
    ['services.enable', 'serviceusage.googleapis.com', 'google.serviceusage.services.enable'],
    [
      'organizations.iam.ensure_binding',
      'cloudresourcemanager',
      'google.cloudresourcemanager.organizations.iam.ensure_binding',
    ],
    [
      'cloudresourcemanager.projects.ensure',
      'cloudresourcemanager.googleapis.com',
      'google.cloudresourcemanager.projects.ensure',
    ],
    ['google.cloudresourcemanager.projects.ensure', null, 'google.cloudresourcemanager.projects.ensure'],
  ])('%s with the service %s', (action, service, name) => {
    expect(googleCatalogue.findAction(action, service)?.name).toBe(name);
  });

  test.each([
    ['projects.ensure', null],
    ['projects.ensure', 'compute.googleapis.com'],
    ['projects.ensure', 'cloudbilling'],
    ['google.projects.ensure', 'cloudresourcemanager'],
  ])('%s with the service %s is not an action', (action, service) => {
    expect(googleCatalogue.findAction(action, service)).toBeNull();
  });

  test("keep an endpoint's version segments, and leave its host out of the digest", () => {
    const step = stepOf(
      's',
      'cloudresourcemanager.projects.describe',
      { project_id: 'acme-prod' },
      { endpoint: { crm: 'http://127.0.0.1:8089/v3', billing: null, serviceusage: null } },
    );
    const declaration = declared(step);
    const [request] = googleCatalogue.readRequests(declaration, declaration.desired, step);
    expect(request?.call).toMatchObject({ url: 'http://127.0.0.1:8089/v3/projects/acme-prod' });
    expect(JSON.stringify(request?.logical)).not.toContain('127.0.0.1');
  });
});

test('starts up without loading the network client, auth or response schemas', () => {
  const seen = new Set<string>();
  const follow = (file: string) => {
    if (seen.has(file)) return;
    seen.add(file);
    const text = readFileSync(file, 'utf8');
    for (const [, name = ''] of text.matchAll(/^(?:import|export) (?!type)[^;]*? from '([^']+)';/gms)) {
      if (name.startsWith('.')) follow(resolve(dirname(file), name));
      else seen.add(name);
    }
  };
  follow(fileURLToPath(new URL('../../../src/providers/google/catalogue.ts', import.meta.url)));
  expect([...seen].filter((name) => !name.endsWith('.ts'))).toEqual([
    'node:crypto',
    'ipaddr.js',
    'zod/mini',
    'node:fs',
    'node:path',
    'node:url',
    'node:timers/promises',
  ]);
  expect([...seen].filter((name) => /client|auth(?!or)|session|provider\.ts/.test(name))).toEqual([]);
});
