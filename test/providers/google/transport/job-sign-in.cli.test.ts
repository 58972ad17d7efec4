import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { IdentityPoolClient } from 'google-auth-library';
import { assert, expect, onTestFinished, test } from 'vitest';
import { jobIdentity } from '../../../../src/forge/job-identity.ts';
import { HttpClient } from '../../../../src/http/client.ts';
import { signInJob } from '../../../../src/library/wiring/job-sign-in.ts';
import { readDefaultCredentials } from '../../../../src/providers/google/transport/credential-files.ts';
import { FakeForge, FORGES } from '../../../support/ci/forge.ts';
import { ended, openPull } from '../../../support/ci/pull.ts';
import { initialised } from '../../../support/ci/repository.ts';
import { jobFor } from '../../../support/ci/runner.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const AUDIENCE =
  '//iam.googleapis.com/projects/1234567890/locations/global/workloadIdentityPools/infra-4711/providers/apply-prod';
const APPLIER = 'infra-apply-prod-4711@acme-shop.iam.gserviceaccount.com';

/** GitHub's ID tokens and Google's two token services. Null refuses the request. */
function tokenFor({ pathname, searchParams }: URL, bearer: unknown, form: URLSearchParams): object | null {
  if (pathname === '/id' && searchParams.get('audience') === `https:${AUDIENCE}` && bearer === 'Bearer token-for-id')
    return { value: 'token-for-id' };
  if (pathname === '/v1/token' && form.get('audience') === AUDIENCE && form.get('subject_token') === 'token-for-id')
    return { access_token: 'federated', expires_in: 3600 };
  if (pathname.endsWith(`/${APPLIER}:generateAccessToken`) && bearer === 'Bearer federated')
    return { accessToken: 'of-the-applier', expireTime: '2099-01-01T00:00:00Z' };
  return null;
}

test.each(FORGES)("%s: the apply job trades its ID token for the applier's token", async (kind) => {
  const forge = new FakeForge(kind);
  const server = createServer(async (request, response) => {
    const form = new URLSearchParams(await text(request));
    const token = tokenFor(new URL(request.url ?? '', forge.url), request.headers.authorization, form);
    response.writeHead(token === null ? 403 : 200, { 'content-type': 'application/json' }).end(JSON.stringify(token));
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  forge.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

  const { env } = jobFor((await initialised(kind)).cwd, forge, forge.merge(forge.open()));
  const [http, wait] = [new HttpClient({}, null), async () => undefined];
  const identity = jobIdentity(env, http, { now: Date.now, wait });
  assert(identity);
  const access = await signInJob({ identity, env, folder: temporaryFolder(), http, wait });
  const credential = await readDefaultCredentials(access.env);
  const onLoopback = JSON.stringify(credential).replace(/https:\/\/\w+\.googleapis\.com/g, forge.url);
  expect(await new IdentityPoolClient(JSON.parse(onLoopback)).getAccessToken()).toMatchObject({
    token: 'of-the-applier',
  });
});

test('on GitLab, a project number that did not arrive is put down to its protection', async () => {
  const env = { INFRA_IDENTITY_PROVIDER: 'projects//locations', INFRA_SERVICE_ACCOUNT: 'a@b' };
  expect(await (await openPull('gitlab')).ci('plan', undefined, env)).toMatchObject(ended(3, '"Protect variable" off'));
});
