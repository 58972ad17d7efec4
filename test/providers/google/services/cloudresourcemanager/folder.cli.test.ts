import { expect, it } from 'vitest';
import { codesOf, expectExit, ORG, ORG_ID, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { folder, google, project } from '../../../../support/cloud/playbooks.ts';
import { FOLDERS, WEB } from './support/seed.ts';

it.concurrent('a folder renamed with was keeps its id; without was a new name is a new folder', async () => {
  const cloud = await openCloudInside({ seed: { folders: FOLDERS } });
  cloud.write({ steps: [folder('f', { parent: ORG, display_name: 'uno', was: { display_name: 'one' } })] });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'f')).toMatchObject({
    change: 'update',
    diff: { display_name: { desired: 'uno', actual: 'one' } },
  });
  expectExit(await cloud.apply(plan.digest), 0);
  expect(cloud.folderNamed('uno').name).toBe('folders/1');
  expect((await cloud.plan('--detailed-exitcode')).code).toBe(0);

  cloud.write({ steps: [folder('g', { parent: ORG, display_name: 'dos' })] });
  expect(stepAt((await cloud.plan()).plan, 'g').change).toBe('create');
});

it.concurrent('a folder whose rename succeeds and whose move is refused exits 7, and the next run moves it', async () => {
  const cloud = await openCloudInside();
  cloud.write({
    steps: [folder('a', { parent: ORG, display_name: 'a' }), folder('f', { parent: ORG, display_name: 'one' })],
  });
  await cloud.applied();
  const was = { parent: ORG, display_name: 'one' };
  cloud.write({
    steps: [
      folder('a', { parent: ORG, display_name: 'a' }),
      folder('f', { parent: '{{ steps.a.resource.name }}', display_name: 'uno', was }),
    ],
  });
  const body = { error: { code: 400, status: 'FAILED_PRECONDITION', message: 'no' } };
  cloud.emulator.addFault({ path: ':move$', nth: 1, action: { kind: 'respond', status: 400, body } });
  const failed = await cloud.converge();
  expectExit(failed, 7);
  expect(codesOf(stepAt(failed.report, 'f').diagnostics)).toContain('PARTLY_DONE');
  // The log identifies the folder. Without the log the user must do so, and no duplicate is created.
  const blind = await cloud.plan('--eventlog', 'other.jsonl');
  expect(codesOf(stepAt(blind.plan, 'f').diagnostics)).toContain('AMBIGUOUS');
  expect(stepAt(blind.plan, 'f').diagnostics[0]?.hint).toContain(`was: { parent: ${ORG}, display_name: "uno" }`);
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'f').change).toBe('move');
  cloud.resetRequests();
  expectExit(await cloud.apply(failed.report.digest), 0);
  expect(cloud.writes).toEqual([expect.stringMatching(/:move$/)]);
  expect((await cloud.plan('--detailed-exitcode')).code).toBe(0);
});

it.concurrent('the next plan recognises a previously unowned folder that was renamed but not yet moved', async () => {
  const cloud = await openCloudInside({ seed: { folders: FOLDERS } });
  const was = { parent: ORG, display_name: 'one' };
  cloud.write({ steps: [folder('f', { parent: 'folders/2', display_name: 'uno', was })] });
  const { plan } = await cloud.plan();
  const body = { error: { code: 403, status: 'PERMISSION_DENIED', message: 'no' } };
  cloud.emulator.addFault({ path: ':move$', nth: 1, action: { kind: 'respond', status: 403, body } });
  expectExit(await cloud.apply(plan.digest), 7);
  const next = await cloud.plan();
  expect(stepAt(next.plan, 'f')).toMatchObject({
    change: 'move',
    resource_id: 'folders/1',
    diff: { parent: { desired: 'folders/2', actual: ORG } },
    recorded: { parent: ORG, display_name: 'uno' },
  });
  cloud.resetRequests();
  const rest = await cloud.apply(plan.digest);
  expectExit(rest, 0);
  expect(cloud.writes).toEqual(['POST /v3/folders/1:move']);
  expect((await cloud.plan('--detailed-exitcode')).code).toBe(0);
});

it.concurrent.each([
  [
    'the new name is taken in the old parent: moved first',
    { displayName: 'uno', parent: ORG },
    [/:move$/, /folders\/1$/],
  ],
  [
    'the old name is taken in the new one: renamed first',
    { displayName: 'one', parent: 'folders/2' },
    [/folders\/1$/, /:move$/],
  ],
])('a folder gets another name and parent where %s', async (_, other, order) => {
  const cloud = await openCloudInside({ seed: { folders: [...FOLDERS, { id: '9', ...other }] } });
  const was = { parent: ORG, display_name: 'one' };
  cloud.write({ steps: [folder('f', { parent: 'folders/2', display_name: 'uno', was })] });
  const { plan } = await cloud.plan();
  expectExit(await cloud.apply(plan.digest), 0);
  expect(cloud.writes).toEqual(order.map((path) => expect.stringMatching(path)));
  expect((await cloud.plan('--detailed-exitcode')).code).toBe(0);
});

it.concurrent('a rename and move that fail in either order are blocked by the two conflicting folders', async () => {
  const cloud = await openCloudInside({
    seed: {
      folders: [
        ...FOLDERS,
        { id: '8', displayName: 'uno', parent: ORG },
        { id: '9', displayName: 'one', parent: 'folders/2' },
      ],
    },
  });
  const was = { parent: ORG, display_name: 'one' };
  cloud.write({ steps: [folder('f', { parent: 'folders/2', display_name: 'uno', was })] });
  const { plan } = await cloud.plan();
  const step = stepAt(plan, 'f');
  expect(step).toMatchObject({ change: 'blocked', diagnostics: [{ code: 'FOLDER_NAME_TAKEN' }] });
  expect(step.diagnostics[0]?.detail).toMatch(/folders\/8.*folders\/9/);
  expect(cloud.writes).toEqual([]);
});

it.concurrent('a folder moved with was: the old parent, one move', async () => {
  const cloud = await openCloudInside({
    seed: { folders: [...FOLDERS, { id: '3', displayName: 'inner', parent: 'folders/1' }] },
  });
  cloud.write({ steps: [folder('f', { parent: 'folders/2', display_name: 'inner', was: { parent: 'folders/1' } })] });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'f').change).toBe('move');
  expectExit(await cloud.apply(plan.digest), 0);
  expect(cloud.writes).toEqual(['POST /v3/folders/3:move']);
  expect(cloud.state.folders['folders/3']?.parent).toBe('folders/2');
});

it.concurrent('renaming an owned folder records both names in the log', async () => {
  const cloud = await openCloudInside({ seed: { folders: FOLDERS } });
  cloud.write({ steps: [folder('f', { parent: ORG, display_name: 'one' })] });
  await cloud.converge();
  cloud.write({ steps: [folder('f', { parent: ORG, display_name: 'uno', was: { display_name: 'one' } })] });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'f')).toMatchObject({ change: 'update' });
  expectExit(await cloud.apply(plan.digest), 0);
  const facts = cloud.rows.flatMap((row) => (row['type'] === 'provider.fact' ? [row['provider_fact']] : []));
  expect(facts.slice(-2)).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ verb: 'delete', outcome: 'absent', renamed_to: expect.stringContaining('/uno') }),
      expect.objectContaining({ verb: 'ensure', outcome: 'changed', renamed_from: expect.stringContaining('/one') }),
    ]),
  );
  expect((await cloud.plan('--detailed-exitcode')).code).toBe(0);
});

it.concurrent('a resource whose parent was renamed is recorded under its new URN without a write', async () => {
  const cloud = await openCloudInside();
  const inner = folder('inner', { parent: '{{ steps.outer.resource.name }}', display_name: 'inner' });
  cloud.write({ steps: [folder('outer', { parent: ORG, display_name: 'outer' }), inner] });
  await cloud.applied();
  const { name } = cloud.folderNamed('inner');
  cloud.write({
    steps: [folder('outer', { parent: ORG, display_name: 'shell', was: { display_name: 'outer' } }), inner],
  });
  const { plan } = await cloud.plan();
  expect(stepAt(plan, 'inner')).toMatchObject({ change: 'none', record: 'rename' });
  cloud.resetRequests();
  expectExit(await cloud.apply(plan.digest), 0);
  expect(cloud.writes).toHaveLength(1);
  expect(cloud.folderNamed('inner').name).toBe(name);
  expect((await cloud.plan('--detailed-exitcode')).code).toBe(0);
});

it.concurrent('plans several levels of new folders that refer to each other by display name', async () => {
  const cloud = await openCloudInside();
  cloud.write({
    defaults: { guard: { require_org: ORG } },
    steps: [
      project('p', { project_id: 'acme-deep', parent: 'folders/by-display-name/outer/inner' }),
      folder('inner', { parent: 'folders/by-display-name/outer', display_name: 'inner' }),
      folder('outer', { parent: ORG, display_name: 'outer' }),
    ],
  });
  const { plan } = await cloud.plan();
  expect(plan.steps.map((step) => step.address)).toEqual(['outer', 'inner', 'p']);
  expect(stepAt(plan, 'inner').urn).toBe(`google:cloudresourcemanager:folder:${ORG}/outer/inner`);
  expectExit(await cloud.apply(plan.digest), 0);
  expect(cloud.projectOf('acme-deep').parent).toBe(cloud.folderNamed('inner').name);
  expect((await cloud.plan('--detailed-exitcode')).code).toBe(0);
});

it.concurrent('resolves display names against live folders; an ambiguous or missing name lists the candidates', async () => {
  const cloud = await openCloudInside({
    seed: {
      folders: [
        ...FOLDERS,
        { id: '3', displayName: 'two', parent: 'folders/1' },
        { id: '4', displayName: 'twin', parent: ORG },
        { id: '5', displayName: 'twin', parent: ORG },
      ],
    },
  });
  const plan = async (parent: string, extra: object = { organization: ORG_ID }) => {
    cloud.write({ steps: [project('p', { project_id: 'acme-new', parent, ...extra })] });
    return (await cloud.plan()).plan;
  };
  expect(stepAt(await plan('folders/by-display-name/one'), 'p')).toMatchObject({
    change: 'create',
    desired: { parent: 'folders/1' },
  });
  expect(stepAt(await plan('folders/by-display-name/one/two'), 'p').desired).toMatchObject({ parent: 'folders/3' });
  const twin = stepAt(await plan('folders/by-display-name/twin'), 'p');
  expect([twin.change, codesOf(twin.diagnostics)]).toEqual(['blocked', ['AMBIGUOUS']]);
  expect(JSON.stringify(twin.diagnostics)).toMatch(/folders\/4.*folders\/5/);
  const missing = stepAt(await plan('folders/by-display-name/tow'), 'p');
  expect(missing.change).toBe('blocked');
  expect(JSON.stringify(missing.diagnostics)).toContain('two');
  cloud.write({ steps: [project('p', { project_id: 'acme-new', parent: 'folders/by-display-name/one' })] });
  const without = await cloud.fail(['plan', 'playbook.yaml']);
  expect(without.code).toBe(3);
  expect(JSON.stringify(without.failure.diagnostics)).toContain('organization');
});

it.concurrent('a folder that is not empty is not deleted: the plan says what is inside, and emptiness is checked again', async () => {
  const cloud = await openCloudInside({ seed: { folders: FOLDERS, projects: [WEB] } });
  cloud.write({
    steps: [
      google('one', 'cloudresourcemanager.folders.delete', { parent: ORG, display_name: 'one' }),
      google('two', 'cloudresourcemanager.folders.delete', { parent: ORG, display_name: 'two' }),
    ],
  });
  const { plan, code } = await cloud.plan('--detailed-exitcode');
  expect(code).toBe(2);
  expect(stepAt(plan, 'one').change).toBe('blocked');
  expect(JSON.stringify(stepAt(plan, 'one').diagnostics)).toContain('acme-web');
  expect(stepAt(plan, 'two').change).toBe('delete');
  // Someone starts to use it in between.
  await cloud.outOfBand('POST', '/v3/projects', { projectId: 'acme-minutes-old', parent: 'folders/2' });
  const refused = await cloud.fail(['apply', 'playbook.yaml', '--confirm', plan.digest ?? '']);
  expect(refused.code).toBe(5);
  expect(codesOf(refused.failure.diagnostics)).toEqual(['DIGEST_STALE']);
  expect(refused.failure.differences).toEqual(
    expect.arrayContaining([{ address: 'two', field: 'change', then: 'delete', now: 'blocked' }]),
  );
  expect(cloud.writes).toEqual([]);
});

it.concurrent('a rename that loses its name to a sibling explains that names are unique, and names the sibling', async () => {
  const cloud = await openCloudInside({ seed: { folders: FOLDERS } });
  cloud.write({ steps: [folder('f', { parent: ORG, display_name: 'three', was: { display_name: 'one' } })] });
  const { plan } = await cloud.plan();
  // Injected faults simulate someone taking the name between the last read and the write.
  cloud.emulator.addFault({
    method: 'PATCH',
    path: '^/v3/folders/1',
    action: {
      kind: 'respond',
      status: 400,
      body: { error: { code: 400, status: 'FAILED_PRECONDITION', message: 'Precondition check failed.' } },
    },
  });
  cloud.emulator.addFault({
    method: 'GET',
    path: '^/v3/folders\\?',
    nth: 3,
    times: 100,
    action: {
      kind: 'respond',
      status: 200,
      body: {
        folders: [
          { name: 'folders/1', parent: ORG, displayName: 'one', state: 'ACTIVE' },
          { name: 'folders/3', parent: ORG, displayName: 'three', state: 'ACTIVE' },
        ],
      },
    },
  });
  const applied = await cloud.apply(plan.digest);
  expectExit(applied, 6);
  const found = stepAt(applied.report, 'f').diagnostics.find(({ code }) => code === 'FOLDER_NAME_TAKEN');
  expect(found?.detail).toContain('unique');
  expect(found?.detail).toContain('folders/3');
});

it.concurrent("a rename to a sibling's name shows both folders before any write", async () => {
  const cloud = await openCloudInside({ seed: { folders: FOLDERS } });
  cloud.write({ steps: [folder('f', { parent: ORG, display_name: 'two', was: { display_name: 'one' } })] });
  expect(stepAt((await cloud.plan()).plan, 'f')).toMatchObject({ change: 'blocked', resource_id: 'folders/1' });
});

it.concurrent('finds an existing folder, and offers one created after the plan for adoption by id', async () => {
  const cloud = await openCloudInside({ seed: { folders: FOLDERS } });
  cloud.write({ steps: [folder('one', { parent: ORG, display_name: 'one' })] });
  expect(stepAt((await cloud.plan()).plan, 'one').change).toBe('none');

  cloud.write({ steps: [folder('new', { parent: ORG, display_name: 'new one' })] });
  const { plan } = await cloud.plan();
  cloud.emulator.addFault({
    method: 'POST',
    path: '^/v3/folders$',
    action: {
      kind: 'lroError',
      error: { code: 9, message: 'The folder operation violates display name uniqueness within the parent.' },
    },
  });
  cloud.emulator.addFault({
    method: 'GET',
    path: '^/v3/folders\\?',
    nth: 2,
    times: 100,
    action: {
      kind: 'respond',
      status: 200,
      body: { folders: [{ name: 'folders/777', parent: ORG, displayName: 'new one', state: 'ACTIVE' }] },
    },
  });
  const applied = await cloud.apply(plan.digest);
  const step = stepAt(applied.report, 'new');
  expect(step.outcome).toBe('failed');
  const found = step.diagnostics.find(({ code }) => code === 'FOLDER_NAME_TAKEN');
  expect(found?.detail).toContain('folders/777');
  expect(found?.hint).toMatch(/adopt/);
  expect(cloud.writes).toEqual(['POST /v3/folders']);
});

it('refuses a rename to the name of a sibling, and names the sibling', async () => {
  const folders = ['old', 'new'].map((displayName, index) => ({ id: `${index + 1}`, displayName, parent: ORG }));
  const cloud = await openCloudInside({ seed: { folders } });
  cloud.write({ steps: [folder('f', { parent: ORG, display_name: 'new', was: { display_name: 'old' } })] });
  expect(stepAt((await cloud.plan()).plan, 'f')).toMatchObject({
    change: 'blocked',
    diagnostics: [{ code: 'FOLDER_NAME_TAKEN', detail: expect.stringContaining('folders/2') }],
  });
});

it('refuses a rename to the name of a sibling that the stack owns too', async () => {
  const cloud = await openCloudInside();
  cloud.write({ steps: ['old', 'new'].map((name) => folder(name, { parent: ORG, display_name: name })) });
  await cloud.converge();
  cloud.write({ steps: [folder('old', { parent: ORG, display_name: 'new', was: { display_name: 'old' } })] });
  expect(stepAt((await cloud.plan()).plan, 'old')).toMatchObject({
    change: 'blocked',
    diagnostics: [{ code: 'FOLDER_NAME_TAKEN' }],
  });
});

it('lets another step reuse the old name after a rename', async () => {
  const cloud = await openCloudInside();
  const old = { parent: ORG, display_name: 'old' };
  const renamed = folder('f', { parent: ORG, display_name: 'new', was: { display_name: 'old' } });
  for (const steps of [[folder('f', old)], [renamed], [renamed, folder('g', old)]]) {
    cloud.write({ steps });
    await cloud.converge();
  }
  expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'none' }, { change: 'none' }]);
});

it('refuses a rename to the name of a sibling in a loop that is keyed by name', async () => {
  const cloud = await openCloudInside();
  const input = { parent: ORG, display_name: '{{ iter.it.name }}', was: { display_name: '{{ iter.it.was }}' } };
  const declareFolders = (...elements: readonly object[]) =>
    cloud.write({ steps: [folder('f', input, {}, { loop: { in: elements, iterator: 'it' } })] });
  const [old, renamed] = [
    { name: 'old', was: 'older' },
    { name: 'new', was: 'old' },
  ];
  declareFolders(old, { name: 'new', was: 'other' });
  await cloud.converge();
  declareFolders(old, renamed);
  expect((await cloud.plan()).plan.steps).toMatchObject([{ change: 'none' }, { change: 'none' }]);
  declareFolders(renamed);
  expect((await cloud.plan()).plan.steps).toMatchObject([
    { change: 'blocked', diagnostics: [{ code: 'FOLDER_NAME_TAKEN' }] },
  ]);
});
