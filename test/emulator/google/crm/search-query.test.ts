import { describe, expect, it } from 'vitest';
import { ORG, PEOPLED, startEmulator } from '../support.ts';

describe('searching', () => {
  async function finder(options: Parameters<typeof startEmulator>[0] = {}) {
    const folders = [...(PEOPLED.folders ?? []), { id: '1003', displayName: 'KCC x', parent: 'folders/1001' }];
    const client = await startEmulator({ seed: { ...PEOPLED, folders }, ...options });
    const find = async (kind: string, query: string) => {
      const { status, json } = await client.get(`/v3/${kind}:search?query=${encodeURIComponent(query)}`);
      const items: unknown = json[kind] ?? [];
      return status === 200 && Array.isArray(items) ? items.map((item) => item.displayName) : status;
    };
    return { client, find };
  }

  it.each([
    ['state=ACTIVE AND parent=folders/1001 AND displayName="KCC x"', ['KCC x']],
    ['displayName:kcc*', ['KCC x']],
    ['displayName:x', ['KCC x']],
    ['displayName=x', []],
    ['lifecycleState:ACTIVE NOT displayName=shared', ['platform', 'KCC x']],
    ['displayName=shared OR displayName=platform AND parent=folders/1001', ['shared']],
    ['(displayName=shared OR displayName=platform) AND parent=organizations/123456789012', ['shared', 'platform']],
    ['displayName="KCC\\" x"', []],
    ['', ['shared', 'platform', 'KCC x']],
    ['owner=me', 400],
    ['displayName', 400],
    ['(displayName=a', 400],
    ['displayName=a )', 400],
    ['AND', 400],
  ])('finds folders by %s', async (query, expected) => {
    const { find } = await finder();
    expect(await find('folders', query)).toEqual(expected);
  });

  it('matches any of several fields of a project', async () => {
    const { client, find } = await finder();
    await client.settle(
      client.post('/v3/projects', {
        projectId: 'acme-etl',
        displayName: 'Acme ETL',
        parent: ORG,
        labels: { team: 'data' },
      }),
    );
    const both = ['Acme ETL', 'Acme Web'];
    expect((await find('projects', 'id:acme-web labels.team:data')).toString().split(',').sort()).toEqual(both);
    expect(await find('projects', 'id:acme-web AND labels.team:data')).toEqual([]);
    expect(await find('projects', 'labels:team')).toEqual(['Acme ETL']);
    expect(await find('projects', 'parent:folders/1001')).toEqual(['Acme Web']);
    expect(await find('projects', 'parent.type:folder')).toEqual(['Acme Web']);
    expect(await find('projects', 'parent=organizations/*')).toEqual(['Acme ETL']);
  });

  it('can lag behind changes that reads already see', async () => {
    const { client, find } = await finder({ knobs: { searchLagReads: 2 } });
    const operation = await client.settle(client.post('/v3/folders', { displayName: 'new', parent: ORG }));
    expect((await client.get(`/v3/${operation['response']?.['name']}`)).status).toBe(200);
    expect(await find('folders', 'displayName=new')).toEqual([]);
    expect(await find('folders', 'displayName=new')).toEqual([]);
    expect(await find('folders', 'displayName=new')).toEqual(['new']);
  });
});
