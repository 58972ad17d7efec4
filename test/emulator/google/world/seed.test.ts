import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { ORG, startEmulator } from '../support.ts';

describe('a malformed seed', () => {
  it.each([
    { folders: [{ id: '1', parent: ORG }] },
    { projects: [{ projectId: 'acme-new', labels: { count: 1 } }] },
    { projects: [{ projectId: 'acme-new' }, null] },
  ])('is refused and leaves the state file usable: %j', async (seed) => {
    const stateFile = join(temporaryFolder(), 'state.json');
    const client = await startEmulator({ stateFile });
    const before = client.emulator.snapshot();
    const answer = await client.post('/_emulator/seed', seed);
    expect((await startEmulator({ stateFile })).emulator.snapshot()).toEqual(before);
    expect(answer.status).toBe(400);
  });

  it('whose parent has no id does not match `parent.id:*`', async () => {
    const client = await startEmulator({ seed: { projects: [{ projectId: 'acme-web', parent: 'nowhere' }] } });
    expect((await client.get('/v3/projects:search?query=parent.id:*')).json).toEqual({});
  });
});
