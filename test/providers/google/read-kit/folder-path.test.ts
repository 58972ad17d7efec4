import { describe, expect, it } from 'vitest';
import { type Cloud, cloudOf, ORG, targetOf } from '../support/cloud.ts';
import { folders, project, seed } from '../support/organization.ts';
import { declared } from '../support/steps.ts';

describe('names that only the cloud can resolve', () => {
  const resolve = async (cloud: Cloud, parent: string) => {
    const declaration = declared(project('acme-x-prod', parent, { organization: ORG }));
    return cloud.provider.openSession().resolve(targetOf(declaration));
  };

  it.each([
    ['folders/by-display-name/shared', 'folders/10'],
    ['folders/by-display-name/shared/dev', 'folders/11'],
    ['shared/dev', 'folders/11'],
    ['folders/by-display-name/dev', 'folders/11'],
    ['folders/10', 'folders/10'],
  ])('%s is %s', async (parent, name) => {
    const cloud = await cloudOf({ seed });
    expect(await resolve(cloud, parent)).toMatchObject({ kind: 'resolved', desired: { parent: name } });
  });

  it('are refused with the candidates where nothing fits', async () => {
    const cloud = await cloudOf({ seed });
    const result = await resolve(cloud, 'folders/by-display-name/nowhere');
    expect(result).toMatchObject({ kind: 'failed', why: { code: 'NOT_FOUND', address: 'p' } });
    expect(JSON.stringify(result)).toContain('\\"platform\\" (folders/12');
    expect(await resolve(cloud, 'folders/by-display-name/shared/nowhere')).toMatchObject({
      kind: 'failed',
      why: { code: 'NOT_FOUND' },
    });
  });

  it('are refused with the candidates where several fit', async () => {
    const cloud = await cloudOf({
      seed: { folders: [...folders, { id: '20', displayName: 'dev', parent: 'folders/12' }] },
    });
    const result = await resolve(cloud, 'folders/by-display-name/dev');
    expect(result).toMatchObject({ kind: 'failed', why: { code: 'AMBIGUOUS' } });
    expect(JSON.stringify(result)).toContain('folders/11');
    expect(JSON.stringify(result)).toContain('folders/20');
  });
});
