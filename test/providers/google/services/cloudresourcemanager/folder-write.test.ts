import { describe, expect, it } from 'vitest';
import type { Json } from '../../../../../src/core/values/value.ts';
import { changeOfFields } from '../../../../../src/providers/kit/build-change.ts';
import { withTexts } from '../../../../support/with-texts.ts';
import { apply, cloudOf, make, ORG, operationOf, see, sent, writeAll } from '../../support/cloud.ts';
import { stepOf } from '../../support/steps.ts';

const ensure = (display_name: string, more: Record<string, Json> = {}) =>
  stepOf('f', 'cloudresourcemanager.folders.ensure', { parent: ORG, display_name, ...more });
const remove = (display_name: string) =>
  stepOf('f', 'cloudresourcemanager.folders.delete', { parent: ORG, display_name });
const seed = {
  folders: [
    { id: '10', displayName: 'media', parent: ORG },
    { id: '11', displayName: 'shared', parent: ORG },
  ],
};
const CREATE = { method: 'POST', path: '/v3/folders$' };
const UNAVAILABLE = {
  kind: 'respond' as const,
  status: 503,
  body: { error: { code: 503, status: 'UNAVAILABLE', message: 'The service is currently unavailable.' } },
};

describe('creating a folder', () => {
  it('happens once: the next read finds it as desired', async () => {
    const cloud = await cloudOf();
    const noted = { operations: [] as string[] };
    const { declaration, desired, observation } = await see(cloud, ensure('media'));
    const [result] = await writeAll(cloud, [operationOf(declaration, desired, observation, 'create')], noted);
    expect(result).toMatchObject({
      kind: 'done',
      id: expect.stringMatching(/^folders\/\d+$/),
      resource: { displayName: 'media', parent: ORG, state: 'ACTIVE' },
    });
    expect(result).not.toHaveProperty('resource.@type');
    expect(noted.operations[0]).toMatch(/^f operations\/fc\.\d+ 0$/);
    expect(await apply(cloud, ensure('media'))).toBeNull();
  });

  it('finds it after a lost response, and does not create it again', async () => {
    const cloud = await cloudOf({ faults: [{ ...CREATE, nth: 1, action: { kind: 'resetAfter' } }], operationPolls: 0 });
    expect(await apply(cloud, ensure('media'))).toMatchObject({ kind: 'done', resource: { displayName: 'media' } });
    expect(sent(cloud, 'POST', /folders$/)).toHaveLength(1);
  });

  it.each([
    ['a reset before anything was done', { kind: 'reset' as const }],
    ['a 503', UNAVAILABLE],
    ['a 500', { ...UNAVAILABLE, status: 500 }],
  ])('reads and then resends after %s on the first attempt', async (_, action) => {
    const cloud = await cloudOf({ faults: [{ ...CREATE, nth: 1, action }] });
    expect(await apply(cloud, ensure('media'))).toMatchObject({ kind: 'done', resource: { displayName: 'media' } });
    expect(sent(cloud, 'POST', /folders$/)).toHaveLength(2);
    expect(await apply(cloud, ensure('media'))).toBeNull();
  });

  it('is uncertain when it stays invisible after every attempt', async () => {
    const cloud = await cloudOf({ faults: [{ ...CREATE, action: { kind: 'reset' } }] });
    expect(await apply(cloud, ensure('media'))).toMatchObject({
      kind: 'uncertain',
      why: { code: 'OUTCOME_UNKNOWN', address: 'f', urn: `google:cloudresourcemanager:folder:${ORG}/media` },
    });
    expect(sent(cloud, 'POST', /folders$/)).toHaveLength(6);
  });

  it('succeeds when it appears only after the retry hit a name conflict', async () => {
    const hidden = { kind: 'respond' as const, status: 200, body: {} };
    const cloud = await cloudOf({
      operationPolls: 0,
      faults: [
        { ...CREATE, nth: 1, action: { kind: 'resetAfter' } },
        { method: 'GET', path: '/v3/folders[?]', nth: 2, times: 4, action: hidden },
      ],
    });
    expect(await apply(cloud, ensure('media'))).toMatchObject({ kind: 'done', resource: { displayName: 'media' } });
    expect(sent(cloud, 'POST', /folders$/)).toHaveLength(2);
  });

  it('counts as ours and in progress when its name is taken but it stays invisible', async () => {
    const hidden = { kind: 'respond' as const, status: 200, body: {} };
    const cloud = await cloudOf({
      operationPolls: 0,
      faults: [
        { ...CREATE, nth: 1, action: { kind: 'resetAfter' } },
        { method: 'GET', path: '/v3/folders[?]', action: hidden },
      ],
    });
    expect(await apply(cloud, ensure('media'))).toMatchObject({ kind: 'pending', why: { code: 'OPERATION_PENDING' } });
    expect(sent(cloud, 'POST', /folders$/)).toHaveLength(2);
  });

  it('fails on an exhausted quota without blaming the project quota', async () => {
    const error = { code: 8, message: 'Quota exceeded.' };
    const cloud = await cloudOf({ faults: [{ ...CREATE, nth: 1, action: { kind: 'lroError', error } }] });
    const result = await apply(cloud, ensure('media'));
    expect(result).toMatchObject({ kind: 'failed', why: { code: 'REQUEST_REFUSED' } });
    expect(JSON.stringify(result)).not.toContain('projects');
  });

  it('names the sibling and offers adoption when someone else was faster', async () => {
    const cloud = await cloudOf({ seed });
    const { declaration, desired } = await see(cloud, ensure('media'));
    const [result] = await writeAll(cloud, [operationOf(declaration, desired, { kind: 'absent' }, 'create')]);
    expect(withTexts(result)).toMatchObject({
      kind: 'failed',
      why: { code: 'FOLDER_NAME_TAKEN', hint: expect.stringContaining('adopt') },
    });
    expect(JSON.stringify(result)).toContain('folders/10');
    expect(sent(cloud, 'POST', /folders$/)).toHaveLength(1);
  });

  it('succeeds when our earlier attempt created it', async () => {
    const cloud = await cloudOf({ seed });
    const { declaration, desired } = await see(cloud, ensure('media'));
    const [result] = await writeAll(cloud, [
      operationOf(declaration, desired, { kind: 'absent' }, 'create', { repeat: true }),
    ]);
    expect(result).toMatchObject({ kind: 'done', id: 'folders/10' });
  });

  it('is pending when polling runs out, and resumes from its operation', async () => {
    const cloud = await cloudOf({ operationPolls: 5 });
    const { declaration, desired, observation } = await see(cloud, ensure('media'));
    const poll = { maxAttempts: 2, intervalMs: 100, maxWaitSecs: 10 };
    const [first] = await writeAll(cloud, [operationOf(declaration, desired, observation, 'create', { poll })]);
    if (first?.kind !== 'pending') throw new Error(JSON.stringify(first));
    expect(first.why.code).toBe('OPERATION_PENDING');
    const [second] = await writeAll(cloud, [
      operationOf(declaration, desired, observation, 'create', { repeat: true, pendingOperation: first.operation }),
    ]);
    expect(second).toMatchObject({ kind: 'done', resource: { displayName: 'media' } });
    expect(sent(cloud, 'POST', /folders$/)).toHaveLength(1);
  });

  it('finds or creates it when the pending operation is gone', async () => {
    const cloud = await cloudOf({ seed });
    const { declaration, desired } = await see(cloud, ensure('media'));
    const gone = { repeat: true, pendingOperation: 'operations/fc.1' };
    expect(
      (await writeAll(cloud, [operationOf(declaration, desired, { kind: 'absent' }, 'create', gone)]))[0],
    ).toMatchObject({ kind: 'done', id: 'folders/10' });
    const fresh = await see(cloud, ensure('fresh'));
    expect(
      (await writeAll(cloud, [operationOf(fresh.declaration, fresh.desired, { kind: 'absent' }, 'create', gone)]))[0],
    ).toMatchObject({ kind: 'done', resource: { displayName: 'fresh' } });
  });

  it('fails when the operation ends in an error', async () => {
    const cloud = await cloudOf({
      faults: [{ ...CREATE, action: { kind: 'lroError', error: { code: 8, message: 'no more' } } }],
    });
    expect(await apply(cloud, ensure('media'))).toMatchObject({ kind: 'failed', why: { address: 'f' } });
  });

  it('fails without a connection', async () => {
    const cloud = await cloudOf();
    // A read of this cloud would leave a socket open, and a write on that may or may not count as sent.
    const { declaration, desired, observation } = await see(await cloudOf(), ensure('media'));
    await cloud.emulator.close();
    expect((await writeAll(cloud, [operationOf(declaration, desired, observation, 'create')]))[0]).toMatchObject({
      kind: 'failed',
    });
  });
});

describe('changing a folder', () => {
  it('finds it by its former name, and sends a mask and the observed etag', async () => {
    const cloud = await cloudOf({ seed });
    const { observation } = await see(cloud, ensure('films', { was: { display_name: 'media' } }));
    expect(await apply(cloud, ensure('films', { was: { display_name: 'media' } }))).toMatchObject({
      kind: 'done',
      id: 'folders/10',
      resource: { displayName: 'films' },
    });
    const [patch] = sent(cloud, 'PATCH', /folders\/10$/);
    expect(patch).toMatchObject({
      query: { updateMask: ['displayName'] },
      body: { displayName: 'films', etag: observation.kind === 'present' ? observation.etag : '' },
    });
  });

  it('moves and renames it in one step', async () => {
    const cloud = await cloudOf({ seed });
    const step = stepOf('f', 'cloudresourcemanager.folders.ensure', {
      parent: 'folders/11',
      display_name: 'films',
      was: { parent: ORG, display_name: 'media' },
    });
    expect(await apply(cloud, step)).toMatchObject({
      kind: 'done',
      id: 'folders/10',
      resource: { parent: 'folders/11', displayName: 'films' },
    });
    expect(await apply(cloud, step)).toBeNull();
  });

  it('is partial when the second request is refused', async () => {
    const refused = { error: { code: 400, status: 'FAILED_PRECONDITION', message: 'no' } };
    const faults = [{ path: ':move$', action: { kind: 'respond' as const, status: 400, body: refused } }];
    const cloud = await cloudOf({ seed, faults });
    const step = stepOf('f', 'cloudresourcemanager.folders.ensure', {
      parent: 'folders/11',
      display_name: 'films',
      was: { parent: ORG, display_name: 'media' },
    });
    expect(await apply(cloud, step)).toMatchObject({
      kind: 'failed',
      partly: { code: 'PARTLY_DONE', detail: expect.stringContaining('PATCH folders/10') },
    });
  });

  it("fails when the name was taken meanwhile, and names the conflicting folder under that request's parent", async () => {
    const cloud = await cloudOf({ seed });
    const step = stepOf('f', 'cloudresourcemanager.folders.ensure', {
      parent: 'folders/11',
      display_name: 'films',
      was: { parent: ORG, display_name: 'media' },
    });
    const { declaration, desired, observation } = await see(cloud, step);
    const taken = await make(cloud, ensure('films'));
    const [result] = await writeAll(cloud, [operationOf(declaration, desired, observation, 'move')]);
    expect(result).toMatchObject({ kind: 'failed', why: { code: 'FOLDER_NAME_TAKEN' } });
    expect(JSON.stringify(result)).toContain(taken.kind === 'done' ? String(taken.id) : 'none');
    expect(JSON.stringify(result)).toContain(`in ${ORG}`);
  });

  it('is stale when it changed since the read', async () => {
    const cloud = await cloudOf({ seed });
    const step = ensure('films', { was: { display_name: 'media' } });
    const { declaration, desired, observation } = await see(cloud, step);
    await make(cloud, ensure('others', { was: { display_name: 'media' } }));
    expect((await writeAll(cloud, [operationOf(declaration, desired, observation, 'update')]))[0]).toMatchObject({
      kind: 'stale',
      why: { code: 'STALE' },
    });
  });

  it("refuses a sibling's name, and names the sibling", async () => {
    const cloud = await cloudOf({ seed });
    const { declaration, desired } = await see(cloud, ensure('shared', { was: { display_name: 'media' } }));
    const { observation: media } = await see(cloud, ensure('media'));
    if (media.kind !== 'present') throw new Error('The seed has this folder.');
    const renamed = { ...media, change: changeOfFields({ declaration, desired }, media.actual) };
    const [result] = await writeAll(cloud, [operationOf(declaration, desired, renamed, 'update')]);
    expect(result).toMatchObject({ kind: 'failed', why: { code: 'FOLDER_NAME_TAKEN' } });
    expect(JSON.stringify(result)).toContain('folders/11');
  });

  it('succeeds despite a lost response', async () => {
    const cloud = await cloudOf({
      seed,
      operationPolls: 0,
      faults: [{ method: 'POST', path: ':move$', nth: 1, action: { kind: 'resetAfter' } }],
    });
    const step = stepOf('f', 'cloudresourcemanager.folders.ensure', {
      parent: 'folders/11',
      display_name: 'media',
      was: { parent: ORG },
    });
    expect(await apply(cloud, step)).toMatchObject({ kind: 'done', resource: { parent: 'folders/11' } });
    expect(sent(cloud, 'POST', /:move$/)).toHaveLength(1);
  });
});

describe('deleting a folder', () => {
  it('removes it, and does nothing the second time', async () => {
    const cloud = await cloudOf({ seed });
    const { declaration, desired } = await see(cloud, remove('media'));
    expect(await apply(cloud, remove('media'))).toMatchObject({
      kind: 'done',
      id: 'folders/10',
      resource: { state: 'DELETE_REQUESTED' },
    });
    expect(await apply(cloud, remove('media'))).toBeNull();
    expect((await writeAll(cloud, [operationOf(declaration, desired, { kind: 'absent' }, 'delete')]))[0]).toEqual({
      kind: 'noop',
      id: null,
      resource: null,
    });
  });

  it('fails while it has contents', async () => {
    const cloud = await cloudOf({
      seed: { folders: [...seed.folders, { id: '12', displayName: 'inner', parent: 'folders/10' }] },
    });
    expect(await apply(cloud, remove('media'))).toMatchObject({ kind: 'failed', why: { code: 'FOLDER_NOT_EMPTY' } });
    expect(cloud.sleeps).toEqual([]);
  });

  it('retries for a while if this run just emptied it', async () => {
    const violation = {
      error: {
        code: 400,
        status: 'FAILED_PRECONDITION',
        message: 'Precondition check failed.',
        details: [
          {
            '@type': 'type.googleapis.com/google.rpc.PreconditionFailure',
            violations: [{ type: 'FOLDER_TO_DELETE_NON_EMPTY_VIOLATION', subject: 'folders/10', description: '' }],
          },
        ],
      },
    };
    const cloud = await cloudOf({
      seed,
      faults: [{ method: 'DELETE', nth: 1, times: 2, action: { kind: 'respond', status: 400, body: violation } }],
    });
    const child = { urn: 'child', resourceType: 'folder', lastDesired: {}, resourceId: 'folders/11' };
    const recentChanges = () => [{ ...child, isDeletion: true, ageMs: 0 }];
    expect(await apply(cloud, remove('media'), { recentChanges })).toMatchObject({ kind: 'done' });
    expect(cloud.sleeps).toEqual([1_000, 2_000]);
  });

  it('succeeds despite lost responses', async () => {
    const cloud = await cloudOf({ seed, faults: [{ method: 'DELETE', action: { kind: 'resetAfter' } }] });
    expect(await apply(cloud, remove('media'))).toMatchObject({ kind: 'done' });
  });

  it('can be undone on request', async () => {
    const cloud = await cloudOf({
      seed: { folders: [{ id: '10', displayName: 'media', parent: ORG, state: 'DELETE_REQUESTED' as const }] },
    });
    const step = ensure('media', { undelete: true });
    expect(await apply(cloud, step, {}, { resourceId: 'folders/10' })).toMatchObject({
      kind: 'done',
      id: 'folders/10',
      resource: { state: 'ACTIVE' },
    });
  });
});
