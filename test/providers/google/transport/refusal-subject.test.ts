import type { HttpResponseResolver } from 'msw';
import { expect, it } from 'vitest';
import { hintText } from '../../../../src/core/command-hints.ts';
import { allServicesAt } from '../../../../src/core/steps/service-short-names.ts';
import type { ApiCall } from '../../../../src/providers/google/transport/client.ts';
import { clientFor, errorInfo, json, READ, refuse, serve } from './loopback.ts';

const inApi = (api: string, path = 'v1/projects/shop/things'): ApiCall => ({
  ...READ,
  service: `${api}.googleapis.com`,
  path,
});
const RUN = inApi('run');
const SHOP = json(200, { name: 'projects/111', projectId: 'shop' });

const denied = (reason: string, project?: string) =>
  refuse(403, 'PERMISSION_DENIED', 'No.', errorInfo(reason, project ? { consumer: `projects/${project}` } : {}));
/** The older form of Cloud Storage, Compute and BigQuery. */
const deniedAs = (reason: string, message = 'No.') =>
  json(403, { error: { code: 403, message, errors: [{ reason }] } });
const NO_USE = 'ann@acme.example does not have serviceusage.services.use access to the Google Cloud project.';
const NO_CALLER = 'Caller does not have required permission to use project sandbox.';
const NO_SCOPE = 'Request had insufficient authentication scopes.';
const off = (project: string) => denied('SERVICE_DISABLED', project);

async function open(quotaProject: string | null, ...script: readonly HttpResponseResolver[]) {
  const server = await serve(...script);
  const client = clientFor(server, { quotaProject, endpoints: allServicesAt(server.origin) });
  const failureOf = async (call: ApiCall) => {
    const result = await client.call(call);
    if (result.kind !== 'refused') throw new Error(`The call was ${result.kind}.`);
    return result.failure;
  };
  return { client, failureOf, seen: server.seen };
}

it.each([
  ['a missing resource', RUN, null, refuse(404, 'NOT_FOUND', 'No.'), 'resource'],
  ['a missing permission', RUN, null, denied('IAM_PERMISSION_DENIED'), 'resource'],
  ['a 403 without a reason', RUN, null, refuse(403, 'PERMISSION_DENIED', 'No.'), 'resource'],
  ['an API that is off in its project', RUN, 'sandbox', off('shop'), 'resource'],
  ['a project that does not exist', RUN, null, denied('CONSUMER_INVALID', 'shop'), 'resource'],
  ['a denial in the older form', RUN, null, deniedAs('forbidden'), 'resource'],
  ["BigQuery's denial", RUN, null, deniedAs('accessDenied'), 'resource'],
  ["Cloud SQL's denial", RUN, null, deniedAs('notAuthorized'), 'resource'],
  ['an unknown reason in the older form', RUN, null, deniedAs('countryBlocked'), 'caller'],
  ['a missing scope without a reason', RUN, null, refuse(403, 'PERMISSION_DENIED', NO_SCOPE), 'caller'],
  ["Cloud Storage's forbidden quota project", RUN, 'sandbox', deniedAs('forbidden', NO_USE), 'quota project'],
  ['a forbidden quota project in words', RUN, 'sandbox', refuse(403, 'PERMISSION_DENIED', NO_CALLER), 'quota project'],
  ['a missing scope', RUN, null, denied('ACCESS_TOKEN_SCOPE_INSUFFICIENT'), 'caller'],
  ['a perimeter', RUN, null, denied('SECURITY_POLICY_VIOLATED'), 'caller'],
  ['an unknown reason', RUN, null, denied('USER_BLOCKED_BY_ADMIN'), 'caller'],
  ['an API that is off in another project', RUN, null, off('sandbox'), 'quota project'],
  ['Resource Manager, off in the project that is read', READ, null, off('p1'), 'quota project'],
  ['IAM, whose accounts exist while it is off', inApi('iam'), null, off('shop'), 'quota project'],
  ["Cloud SQL, off in a person's own project", inApi('sqladmin'), 'shop', off('shop'), 'quota project'],
  ['an API that is off, for a folder', inApi('run', 'v1/folders/1/things'), null, off('shop'), 'quota project'],
  ['a read of a project that asks for billing', READ, null, denied('BILLING_DISABLED', '222'), 'quota project'],
  ['a forbidden quota project', RUN, 'shop', denied('USER_PROJECT_DENIED', 'shop'), 'quota project'],
  ['a deleted quota project', RUN, 'sandbox', denied('CONSUMER_INVALID', 'sandbox'), 'quota project'],
  ['a quota project without billing', RUN, 'sandbox', denied('BILLING_DISABLED', 'sandbox'), 'quota project'],
])('knows whom a refusal concerns: %s', async (_, call, quotaProject, refusal, concerns) => {
  const { failureOf, seen } = await open(quotaProject, refusal);
  expect((await failureOf(call)).concerns).toBe(concerns);
  expect(seen).toHaveLength(1);
});

it('reads the number of the project once, to tell it from the one that a refusal names', async () => {
  const { failureOf, seen } = await open(null, off('111'), SHOP, off('222'));
  expect((await failureOf(RUN)).concerns).toBe('resource');
  expect(await failureOf(RUN)).toMatchObject({
    concerns: 'quota project',
    diagnostic: { detail: expect.stringContaining('222, which is the quota project') },
  });
  expect(seen.map(({ url }) => url)).toEqual([`/${RUN.path}`, '/v3/projects/shop', `/${RUN.path}`]);
});

it.each([
  ['crm', 'projects/shop', SHOP],
  ['serviceusage', 'projects/shop/services', json(200, { services: [{ name: 'projects/111/services/a.com' }] })],
])('takes the number from an earlier response of %s', async (service, path, response) => {
  const { client, failureOf, seen } = await open('sandbox', response, off('111'));
  await client.call({ ...READ, service, path });
  expect((await failureOf(RUN)).concerns).toBe('resource');
  expect(seen).toHaveLength(2);
});

it.each([
  [null, 'resource'],
  ['sandbox', 'quota project'],
])("goes by the quota project (%s) if the number can't be read", async (quotaProject, concerns) => {
  const { failureOf } = await open(quotaProject, off('111'));
  expect((await failureOf(RUN)).concerns).toBe(concerns);
});

it('names the API that is off, if only the call tells which', async () => {
  const { failureOf } = await open('sandbox', deniedAs('accessNotConfigured'));
  expect(hintText((await failureOf(RUN)).diagnostic.hint ?? '')).toBe(
    'gcloud services enable run.googleapis.com --project=sandbox',
  );
});

it('does not call a misspelt project the quota project', async () => {
  const { failureOf } = await open(null, denied('CONSUMER_INVALID', 'shop'));
  expect((await failureOf(RUN)).diagnostic.detail).toMatch(/^The project shop does not exist/);
});
