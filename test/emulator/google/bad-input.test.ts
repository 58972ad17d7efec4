import { mkdtemp, rm, truncate, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { ORG, PEOPLED, startEmulator } from './support.ts';

async function newStatePath(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'google-emulator-'));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  return join(folder, 'state.json');
}

describe.each(['constructor', '__proto__'])('the name %s', (name) => {
  it.each([
    ['query parameter', `/v3/${ORG}?${name}=1`, 400],
    ['label', `/v3/projects:search?query=labels.${name}:x`, 200],
    ['service', `/v1/projects/acme-web/services/${name}`, 403],
  ])('is an unknown %s', async (_role, path, status) => {
    const client = await startEmulator({ seed: PEOPLED });
    expect((await client.get(path)).status).toBe(status);
  });
});

describe('a malformed seed', () => {
  it.each([
    { folders: [{ id: '1', parent: ORG }] },
    { projects: [{ projectId: 'acme-new', labels: { count: 1 } }] },
    { projects: [{ projectId: 'acme-new' }, null] },
  ])('is refused and leaves the state file usable: %j', async (seed) => {
    const stateFile = await newStatePath();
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

it.each([
  { path: '(', action: { kind: 'reset' } },
  { method: 1, action: { kind: 'reset' } },
  { action: { kind: 'respond' } },
])('a list with the malformed fault %j arms no fault', async (fault) => {
  const client = await startEmulator();
  const valid = { action: { kind: 'respond', status: 503 } };
  expect((await client.post('/_emulator/faults', [valid, fault])).status).toBe(400);
  expect((await client.get(`/v3/${ORG}`)).status).toBe(200);
});

describe('a damaged state file', () => {
  it.each([`/v3/${ORG}`, '/_emulator/state'])('is named in the answer to %s', async (path) => {
    const stateFile = await newStatePath();
    const client = await startEmulator({ stateFile });
    await writeFile(stateFile, '{');
    const text = expect.stringContaining(`${stateFile} is not a state file`);
    expect(await client.get(path)).toMatchObject({ status: 500, text });
  });

  it("that can't be read is not blamed on the lock", async () => {
    const stateFile = await newStatePath();
    await writeFile(stateFile, '');
    // A sparse file, larger than Node reads at once.
    await truncate(stateFile, 2 ** 31);
    await expect(startEmulator({ stateFile })).rejects.toMatchObject({ trouble: 'unreadable', path: stateFile });
  });
});
