import { describe, expect, it } from 'vitest';
import { type Cloud, expectExit, isWrite, ORG } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { applyAsAdmin, openAs, PROJECT, preflight, refuse, topic } from './support/preflight.ts';

const NAME = `${PROJECT}/locations/europe-west1/services/web`;
const service = (container = {}, tool = {}) =>
  google(
    'web',
    'run.services.ensure',
    { name: NAME, template: { containers: [{ image: 'gcr.io/acme-web/web', ...container }] } },
    tool,
  );
const writesOf = ({ emulator }: Cloud) => emulator.requests.filter(({ method, path }) => isWrite(`${method} ${path}`));
const VALIDATED = { answer: 'yes', validated: true };

describe('validateOnly', () => {
  it.each([
    ['create', [], [service()], []],
    ['update', [service()], [service({ image: 'gcr.io/acme-web/next' })], []],
    ['delete', [service()], [topic('kept')], ['--prune']],
  ])('sends the very request of a %s, and changes nothing', async (change, before, after, flags) => {
    const cloud = await openAs();
    await applyAsAdmin(cloud, [topic('kept'), ...before]);
    const { plan } = await preflight(cloud, change === 'delete' ? after : [topic('kept'), ...after], ...flags);
    expect(plan.steps.at(-1)).toMatchObject({ change, preflight: VALIDATED });
    const trials = writesOf(cloud);
    cloud.resetRequests();
    expectExit(await cloud.apply(plan.digest, ...flags), 0);
    const real = writesOf(cloud).map((one) => ({ ...one, query: { ...one.query, validateOnly: ['true'] } }));
    expect(trials).toEqual(real);
    expect(trials).toHaveLength(1);
  });

  it('is not sent to a method that lacks the parameter', async () => {
    const cloud = await openAs();
    const { first } = await preflight(cloud, [topic('audit')]);
    expect(first).toMatchObject({ answer: 'yes', validated: false });
    expect(cloud.writes).toEqual([]);
  });

  it('catches an organisation policy', async () => {
    const cloud = await openAs();
    refuse(cloud, 'validateOnly', 400, 'Constraint constraints/run.allowedIngress violated.');
    const found = await preflight(cloud, [service()]);
    expectExit(found, 4);
    expect(found.first).toMatchObject({ answer: 'no', missing: [], role: null });
    expect(found.reasons).toEqual([expect.stringContaining('An organisation policy (constraints/run.allowedIngress)')]);
  });

  it('hides an undeclared live value that a refusal quotes', async () => {
    const cloud = await openAs();
    const containers = [{ image: 'gcr.io/acme-web/old', env: [{ name: 'UPSTREAM', value: 'set-by-hand-4711' }] }];
    await fetch(`${cloud.emulator.url}/v2/${NAME.replace(/\/web$/, '?serviceId=web')}`, {
      method: 'POST',
      headers: { authorization: 'Bearer someone-else', 'x-forwarded-host': 'run.googleapis.com' },
      body: JSON.stringify({ template: { containers } }),
    });
    refuse(cloud, 'validateOnly', 400, 'The value set-by-hand-4711 is not valid.');
    const { reasons } = await preflight(cloud, [service()]);
    expect(reasons).toEqual([expect.stringMatching(/^(?!.*4711).*The value .* is not valid/)]);
  });

  it('reads a refusal in the operation', async () => {
    const cloud = await openAs();
    cloud.emulator.addFault({
      path: 'validateOnly',
      action: { kind: 'lroError', error: { code: 3, message: 'fixed field' } },
    });
    expect((await preflight(cloud, [service()])).reasons).toEqual([
      expect.stringMatching(/^Google refuses the request\. .*fixed field/),
    ]);
  });

  it.each([
    [404, 'no such method'],
    [501, 'not implemented'],
    [409, 'another operation is running'],
    [400, 'Unknown name "validateOnly": Cannot bind query parameter.'],
  ])("is can't tell after %i %s", async (status, message) => {
    const cloud = await openAs();
    refuse(cloud, 'validateOnly', status, message);
    expect((await preflight(cloud, [service()])).answers).toEqual({ web: 'unknown' });
  });

  it("is can't tell if an earlier step may cure the refusal", async () => {
    const cloud = await openAs();
    refuse(cloud, 'validateOnly', 400, 'The topic does not exist.');
    const { answers } = await preflight(cloud, [topic('first'), { ...service(), depends_on: ['first'] }]);
    expect(answers).toEqual({ first: 'yes', web: 'unknown' });
  });

  it('validates only the delete of a replacement', async () => {
    const cloud = await openAs();
    await applyAsAdmin(cloud, [service()]);
    expect((await preflight(cloud, [service()], '--replace', 'web')).answers).toEqual({ web: 'yes' });
    expect(cloud.writes).toEqual([`DELETE /v2/${NAME}`]);
  });

  it('leaves out a request with a value that is known only after apply', async () => {
    const cloud = await openAs();
    const key = google('key', 'cloudresourcemanager.tagKeys.ensure', { parent: ORG, shortName: 'env' });
    const value = google('value', 'cloudresourcemanager.tagValues.ensure', {
      parent: '{{ steps.key.resource.name }}',
      shortName: 'prod',
    });
    const { plan } = await preflight(cloud, [key, value]);
    expect(plan.steps.map((step) => step.preflight)).toMatchObject([VALIDATED, { answer: 'yes', validated: false }]);
    expect(cloud.writes).toEqual(['POST /v3/tagKeys']);
  });

  it('reads and sends no secret', async () => {
    const cloud = await openAs();
    const secret = google('secret', 'secretmanager.secrets.ensure', {
      name: `${PROJECT}/secrets/key`,
      replication: { automatic: {} },
    });
    const version = google('version', 'secretmanager.secrets.versions.ensure', {
      parent: `${PROJECT}/secrets/key`,
      generate: { length: 32 },
    });
    await applyAsAdmin(cloud, [secret, version]);
    const using = service({ env: [{ name: 'KEY', value: '{{ steps.version.value }}' }] });
    const { plan } = await preflight(cloud, [secret, version, using]);
    expect(plan.steps.at(-1)?.preflight).toMatchObject({ answer: 'yes', validated: false });
    expect([...cloud.writes, ...cloud.requests.filter((request) => request.endsWith(':access'))]).toEqual([]);
  });

  it('does not send back a secret of the live resource', async () => {
    const cloud = await openAs();
    await applyAsAdmin(cloud, [service()]);
    const containers = [{ image: 'gcr.io/acme-web/web', env: [{ name: 'DB_PASSWORD', value: 'set-by-someone-else' }] }];
    const headers = { authorization: 'Bearer someone-else', 'x-forwarded-host': 'run.googleapis.com' };
    const body = JSON.stringify({ template: { containers } });
    expect((await fetch(`${cloud.emulator.url}/v2/${NAME}`, { method: 'PATCH', headers, body })).status).toBe(200);
    await preflight(cloud, [service({ image: 'gcr.io/acme-web/next' })]);
    expect(JSON.stringify(cloud.emulator.requests)).not.toContain('set-by-someone-else');
  });

  it('is not sent by an apply with a wrong digest', async () => {
    const cloud = await openAs();
    cloud.declare([service()]);
    expectExit(await cloud.run(['apply', 'playbook.yaml', '--confirm', 'a'.repeat(64), '--preflight']), 5);
    expect(cloud.writes).toEqual([]);
  });

  it.each(['--untrusted', '--offline'])("is never sent under %s, where the answer is can't tell", async (flag) => {
    const cloud = await openAs();
    const found = await preflight(cloud, [service()], flag);
    expectExit(found, 0);
    expect([found.answers, found.reasons]).toEqual([
      { web: 'unknown' },
      ['The plan is offline, so nothing was asked.'],
    ]);
    expect(cloud.requests).toEqual([]);
  });
});
