import { HttpResponse, http } from 'msw';
import { expect, it } from 'vitest';
import { Reads } from '../../../../src/providers/google/reads/reads.ts';
import { readLink } from '../../../../src/providers/google/services/cloudbilling/billing-link.ts';
import { clientFor, json, refuse, serve, serveHandlers } from './loopback.ts';

const ORG = 'organizations/1';
const ACCOUNT = 'billingAccounts/A';
const folder = (id: number) => ({ name: `folders/${id}`, parent: ORG, displayName: `folder ${id}` });
const link = (projectId: string) => ({ projectId, billingAccountName: ACCOUNT, billingEnabled: true });
const FIRST_PAGE = json(200, { folders: [folder(1)], nextPageToken: 'a' });

it('follows page tokens past an empty page, and retries only the page that failed', async () => {
  const server = await serve(
    FIRST_PAGE,
    json(200, { nextPageToken: 'b' }),
    refuse(503, 'UNAVAILABLE', 'later'),
    json(200, { folders: [folder(2)], nextPageToken: '' }),
  );
  expect(await new Reads(clientFor(server)).foldersIn(ORG)).toEqual({ kind: 'ok', value: [folder(1), folder(2)] });
  expect(server.seen.map(({ url }) => /pageToken=(\w)/.exec(url)?.[1])).toEqual([undefined, 'a', 'b', 'b']);
});

it('fails the whole list when a later page is refused', async () => {
  const server = await serve(FIRST_PAGE, refuse(400, 'INVALID_ARGUMENT', 'expired token'));
  expect(await new Reads(clientFor(server)).foldersIn(ORG)).toMatchObject({ kind: 'failed', status: 400 });
});

it.each([
  ['name', { name: 'projects/1' }],
  ['parent', { ...folder(1), parent: null }],
])('says that "%s" is the malformed member of an answer', async (member, body) => {
  const answer = await new Reads(clientFor(await serve(json(200, body)))).folder('folders/1');
  expect(answer).toMatchObject({ why: { code: 'INVALID_RESPONSE', detail: expect.stringContaining(`"${member}"`) } });
});

it.each([
  { first: 4999, count: 1, requests: 1 },
  { first: 4990, count: 3, requests: 4 },
  { first: 0, count: 300, requests: 3 },
])("reads $count of an account's 5,000 links in $requests requests", async ({ first, count, requests }) => {
  const links = (from: number, length: number) => Array.from({ length }, (_, index) => link(`p${from + index}`));
  const server = await serveHandlers(
    http.get('*/v1/projects/:id/billingInfo', ({ params }) => HttpResponse.json(link(String(params['id'])))),
    http.get(`*/v1/${ACCOUNT}/projects`, ({ request }) => {
      const from = Number(new URL(request.url).searchParams.get('pageToken'));
      return HttpResponse.json({
        projectBillingInfo: links(from, 100),
        nextPageToken: from < 4900 ? `${from + 100}` : '',
      });
    }),
  );
  const reads = new Reads(clientFor(server));
  const wanted = links(first, count);
  const answers = await Promise.all(wanted.map(({ projectId }) => readLink(projectId, ACCOUNT, reads)));
  expect(answers).toEqual(wanted.map((value) => ({ kind: 'ok', value })));
  expect(server.seen).toHaveLength(requests);
});
