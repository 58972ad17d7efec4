import { describe, expect, test } from 'vitest';
import { expectExit, ORG, openCloudInside } from '../../../../support/cloud/google.ts';
import { enable, google, project } from '../../../../support/cloud/playbooks.ts';
import { applySteps, destroyAll, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

const firebase = (input = {}) => google('firebase', 'firebase.projects.ensure', { name: PROJECT, ...input });
const auth = (input = {}) => google('auth', 'identitytoolkit.config.ensure', { name: `${PROJECT}/config`, ...input });
const DOCUMENT = `${PROJECT}/databases/main/documents/settings/shop`;
const document = (input = {}) => google('doc', 'firestore.databases.documents.ensure', { name: DOCUMENT, ...input });

const lines = (requests: readonly { method: string; path: string }[]) =>
  requests.map(({ method, path }) => `${method} ${path.replace(/^\/?v\w+\//, '')}`);

describe('a missing resource of a kind without a create', () => {
  test('gets its update also if each declared value is empty', async () => {
    const { writes } = await applySteps(await openProject(), [document({ fields: {} })]);
    expect(writes).toMatchObject([{ method: 'PATCH', body: { fields: {} } }]);
  });

  test('fails its step if that declares no field, and nobody owns it then', async () => {
    const cloud = await openProject();
    cloud.declare([document()]);
    const { report, code } = await cloud.converge();
    expect(code).not.toBe(0);
    expect(report.steps).toMatchObject([{ outcome: 'failed', provider_fact: null }]);
    expect(report.steps[0]?.diagnostics).toMatchObject([
      { code: 'NOT_FOUND', detail: expect.stringContaining("infra can't create it") },
    ]);
    expect(cloud.writes).toEqual([]);
  });

  test.each([
    ['google.logging.settings', 'has no create for this kind'],
    ['google_logging_folder_settings', 'has no create for this kind'],
    ['google.firestore.databases.documents', 'The update creates a missing document'],
    ['google_firebase_project', 'Nobody can remove it'],
    ['google.identitytoolkit.config', 'Nobody can turn it off'],
  ])('explain %s says how it comes about', async (name, words) => {
    const { stdout } = await (await openProject()).run(['explain', name]);
    expect(stdout.replace(/\s+/g, ' ')).toContain(words);
  });
});

describe('Firebase and Identity Platform', () => {
  const [ADD, INITIALIZE] = [`POST ${PROJECT}:addFirebase`, `POST ${PROJECT}/identityPlatform:initializeAuth`];

  test.each([
    [firebase(), [ADD]],
    [firebase({ displayName: 'Shop' }), [ADD, `PATCH ${PROJECT}`]],
    [auth(), [INITIALIZE]],
    [auth({ autodeleteAnonymousUsers: false }), [INITIALIZE]],
    [auth({ authorizedDomains: [], signIn: { email: { enabled: true } } }), [INITIALIZE, `PATCH ${PROJECT}/config`]],
  ])('are set up, and then get the fields that differ (%#)', async (step, expected) => {
    const cloud = await openProject(1);
    const { plan, writes } = await applySteps(cloud, [step]);
    expect(JSON.stringify(plan.steps)).toContain(expected[0]?.slice('POST '.length));
    expect(lines(writes)).toEqual(expected);
    expectExit(await cloud.drift(), 0);
  });

  test.each([firebase(), auth()])('$step is not deleted', async (step) => {
    const cloud = await openProject();
    await applySteps(cloud, [step]);
    const refused = await cloud.run(['destroy', 'playbook.yaml']);
    expect(refused.stdout + refused.stderr).toContain('Google has no way to delete this resource');
  });

  test('wait for their project and APIs, come before what needs them, and go with the project', async () => {
    const cloud = await openCloudInside({ operationPolls: 1, knobs: { strictResources: true } });
    const provider = { name: `${PROJECT}/oauthIdpConfigs/oidc.staff`, clientId: 'shop', issuer: 'https://id.example' };
    const { writes } = await applySteps(cloud, [
      google('staff', 'identitytoolkit.oauthIdpConfigs.ensure', provider),
      firebase(),
      auth({ autodeleteAnonymousUsers: true }),
      enable('apis', {
        project_id: 'acme-logs',
        services: ['firebase.googleapis.com', 'identitytoolkit.googleapis.com'],
      }),
      project('logs', { project_id: 'acme-logs', parent: ORG }, { protect: false }),
    ]);
    expect(writes.filter(({ status }) => status !== 200)).toEqual([]);
    const sent = lines(writes);
    expect(sent.indexOf(`POST ${PROJECT}/oauthIdpConfigs`)).toBeGreaterThan(sent.indexOf(`PATCH ${PROJECT}/config`));
    expect(sent).toEqual(expect.arrayContaining([ADD, INITIALIZE]));
    expectExit(await destroyAll(cloud), 0);
  });
});
