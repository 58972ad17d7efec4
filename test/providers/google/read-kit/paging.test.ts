import { expect, it } from 'vitest';
import { Reads } from '../../../../src/providers/google/read-kit/cached-reads.ts';
import { clientFor, json, refuse, serve } from '../transport/loopback.ts';

const ORG = 'organizations/1';
const folder = (id: number) => ({ name: `folders/${id}`, parent: ORG, displayName: `folder ${id}` });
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
