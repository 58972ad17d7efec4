import { describe, expect, it } from 'vitest';
import { changes, cloudOf, idOf, results, run, whyOf } from '../support/cloud.ts';
import { forAll } from '../support/gateway.ts';
import { gateway, instance, KEY, linked } from '../support/steps.ts';

describe('an update', () => {
  it('reports changes that need a stop or a replacement, and does neither', async () => {
    const cloud = await cloudOf();
    await run(cloud, gateway());
    const turns = await run(cloud, gateway(instance({ cores: 4, memory_gib: 4 })));
    expect(changes(turns)).toEqual({ ...forAll('none'), instance: 'blocked' });
  });

  it('keeps reporting that changed user data or a changed key needs a new machine', async () => {
    const cloud = await cloudOf();
    await run(cloud, gateway());
    const other = gateway(instance({ ssh_username: 'somebody' }));
    for (const _round of [1, 2]) {
      const turns = await run(cloud, other);
      expect(changes(turns)).toEqual(forAll('none'));
      expect(whyOf(turns, 'instance')).toContain('a new machine only');
    }
    const renamed = gateway(instance({ ssh_username: 'somebody', name: 'renamed' }));
    const id = idOf(await run(cloud, other), 'instance');
    expect(results(await run(cloud, renamed, { recorded: { instance: id } })).instance).toBe('done');
    expect(whyOf(await run(cloud, renamed), 'instance')).toContain('a new machine only');
  });
});

it('drops the comment of a key', () => {
  const { declarations } = linked(gateway(instance({ ssh_public_key: `${KEY} me@example.com` })));
  expect(declarations.get('instance')?.desired['ssh_public_key']).toBe(KEY);
});

describe('an existing machine named by resource_id', () => {
  it('needs no SSH key, because it is not created', () => {
    const there = instance({ ssh_public_key: '', ssh_username: '' }, { resourceId: 'fhm00000000000000001' });
    const { diagnostics, declarations } = linked(gateway(there));
    expect(diagnostics).toEqual([]);
    expect(declarations.get('instance')?.desired).not.toHaveProperty('ssh_public_key');
    const bad = instance({ ssh_public_key: 'no key' }, { resourceId: 'fhm00000000000000001' });
    expect(linked(gateway(bad)).diagnostics).toHaveLength(1);
  });
});
