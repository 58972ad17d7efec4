import { describe, expect, it } from 'vitest';
import type { ValueObject } from '../../../../../src/core/values/value.ts';
import { googleCatalogue } from '../../../../../src/providers/google/catalogue.ts';
import { changeOfFields } from '../../../../../src/providers/kit/build-change.ts';
import { declared, stepOf } from '../../support/steps.ts';

const CRM = 'https://cloudresourcemanager.googleapis.com/v3';

describe('requests of changes', () => {
  const project = (input: ValueObject) => {
    const step = stepOf('s', 'cloudresourcemanager.projects.ensure', { project_id: 'acme-prod', ...input });
    const declaration = declared(step);
    const actual = {
      project_id: 'acme-prod',
      parent: 'folders/1',
      display_name: 'Acme Prod',
      labels: { theirs: 'x', env: 'dev' },
    };
    const observation = {
      kind: 'present',
      id: 'projects/9',
      actual,
      etag: 'e',
      state: 'ACTIVE',
      resource: {},
      warnings: [],
      change: changeOfFields({ declaration, desired: declaration.desired }, actual),
    } as const;
    return (change: 'update' | 'move' | 'undelete') =>
      googleCatalogue.requests({ declaration, desired: declaration.desired, change, observation }, step);
  };

  it('patch only what differs and keep the labels of others', () => {
    const [request] = project({ parent: 'folders/1', display_name: 'Acme Prod', labels: { env: 'prod' } })('update');
    expect(request?.call).toEqual({
      method: 'PATCH',
      url: `${CRM}/projects/acme-prod?updateMask=labels`,
      body: { labels: { theirs: 'x', env: 'prod' } },
    });
    expect(JSON.stringify(request?.logical)).not.toContain('theirs');
  });

  it('replace the labels where they are authoritative', () => {
    const [request] = project({ parent: 'folders/1', labels: { env: 'prod' }, labels_authoritative: true })('update');
    expect(request?.call).toMatchObject({ body: { labels: { env: 'prod' } } });
  });

  it('put the move last, as the primary request', () => {
    const requests = project({ parent: 'folders/2', display_name: 'Acme Other' })('move');
    expect(requests.map(({ call }) => call)).toEqual([
      { method: 'PATCH', url: `${CRM}/projects/acme-prod?updateMask=displayName`, body: { displayName: 'Acme Other' } },
      { method: 'POST', url: `${CRM}/projects/acme-prod:move`, body: { destinationParent: 'folders/2' } },
    ]);
  });

  it('undelete', () => {
    expect(project({ parent: 'folders/1', undelete: true })('undelete').map(({ call }) => call)).toEqual([
      { method: 'POST', url: `${CRM}/projects/acme-prod:undelete`, body: {} },
    ]);
  });
});
