import { HttpResponse, http } from 'msw';
import { expect, it } from 'vitest';
import { Reads } from '../../../../../src/providers/google/read-kit/cached-reads.ts';
import { readLink } from '../../../../../src/providers/google/services/cloudbilling/billing-link.ts';
import { clientFor, serveHandlers } from '../../transport/loopback.ts';

const ACCOUNT = 'billingAccounts/A';
const link = (projectId: string) => ({ projectId, billingAccountName: ACCOUNT, billingEnabled: true });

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
