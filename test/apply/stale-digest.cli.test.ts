import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ended, openPull } from '../support/ci/pull.ts';
import type { Cloud } from '../support/cloud/google.ts';
import { google } from '../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../support/cloud/resources.ts';

const topic = (name: string, more = {}, beside = {}) =>
  google(name, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${name}`, ...more }, {}, beside);

function editStored(cloud: Cloud, digest: string, edit: (stored: Record<string, unknown>) => object): void {
  const file = `.infra/plans/${digest}.json`;
  cloud.writeText(file, JSON.stringify(edit(JSON.parse(cloud.readText(file)))));
}

async function refusalOf(cloud: Cloud, ...words: readonly string[]) {
  const { code, failure } = await cloud.fail(['apply', ...words]);
  expect([code, failure.diagnostics[0]?.code]).toEqual([5, 'DIGEST_STALE']);
  return { ...failure.diagnostics[0], differences: failure.differences ?? [] };
}

test.each([
  [undefined, /^An earlier release of infra made the reviewed plan, and this is 0\.\d+/],
  ['9.1.0', /^Release 9\.1\.0 of infra made the reviewed plan/],
])('a stale plan of the release %s says so first, and one that holds is applied', async (infra, start) => {
  const cloud = await openProjectWith([topic('old')]);
  cloud.declare([topic('old'), topic('new')]);
  const digest = await cloud.digestOf('apply playbook.yaml');
  cloud.declare([topic('old'), topic('newer')]);
  const own = await refusalOf(cloud, 'playbook.yaml', '--confirm', digest);
  expect([own.detail, own.differences.length]).toEqual([expect.stringMatching(/^the confirmed digest/), 2]);

  editStored(cloud, digest, (stored) => ({ ...stored, infra }));
  const other = await refusalOf(cloud, 'playbook.yaml', '--confirm', digest);
  expect([other.detail, other.differences]).toEqual([expect.stringMatching(start), []]);
  cloud.declare([topic('old'), topic('new')]);
  expect(await cloud.report('apply --confirm', digest)).toMatchObject({ code: 0, summary: { changed: 1 } });
});

test("the refusal of another release's plan names that release first if its playbook no longer loads", async () => {
  const cloud = await openProjectWith([topic('old')]);
  const digest = await cloud.digestOf('apply playbook.yaml');
  editStored(cloud, digest, (stored) => ({ ...stored, infra: undefined }));
  cloud.writeText('playbook.yaml', 'workflow: 1');
  expect((await refusalOf(cloud, '--confirm', digest)).detail).toMatch(/^An earlier release(?!.*damaged)/);
});

test('a refused resume says how many steps are done, and to leave out a --replace that is done', async () => {
  const cloud = await openProjectWith([topic('done'), topic('waiting')]);
  const steps = (labels: object) => [
    topic('done'),
    topic('new', { labels }, { depends_on: ['done'] }),
    topic('waiting', {}, { depends_on: ['new'] }),
  ];
  const flags = ['--replace', 'done', '--replace', 'waiting'];
  cloud.declare(steps({ team: 'a' }));
  const digest = await cloud.digestOf('apply playbook.yaml', ...flags);
  const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'no' } };
  cloud.emulator.addFault({
    method: 'PUT',
    path: 'topics/new',
    times: 1,
    action: { kind: 'respond', status: 400, body },
  });
  expect((await cloud.apply(digest, ...flags)).report.summary).toMatchObject({ changed: 1, failed: 1 });

  cloud.declare(steps({ team: 'b' }));
  expect(await refusalOf(cloud, 'playbook.yaml', '--confirm', digest, ...flags)).toMatchObject({
    detail: expect.stringMatching(/Nothing was sent\. An earlier apply of this plan has done 1 of its 3 steps\.$/),
    hint: expect.stringContaining('Leave out --replace for done, or'),
  });
  expect((await refusalOf(cloud, 'playbook.yaml', '--confirm', digest)).hint).toContain(
    'Leave out --replace for done,',
  );
  rmSync(join(cloud.folder, '.infra/plans'), { recursive: true });
  expect((await refusalOf(cloud, 'playbook.yaml', '--confirm', digest)).detail).toMatch(
    /infra's release.*has done 1 step\.$/,
  );
  cloud.resetRequests();
  await cloud.applied('--replace', 'waiting');
  expect(cloud.writes.filter((line) => line.includes('topics/done'))).toEqual([]);
});

test('a comment names its release, and a job says first if another one made a stale plan', async () => {
  const { forge, pull, ci, change } = await openPull('github');
  await ci('plan');
  const [comment = { body: '' }] = pull.comments;
  expect(comment.body).toMatch(/\n\nPlanned by infra `0\.[\w.-]+`\.\n\nMerging commit/);
  comment.body = comment.body.replace(/Planned by.*\n\n/, '');
  change();
  const inQueue = await ci('plan', { name: 'merge_group', pull });
  expect(inQueue).toMatchObject(ended(5, 'An earlier release of infra made the reviewed plan'));
  expect(await ci('apply', forge.merge(pull))).toMatchObject(ended(5, 'An earlier release of infra made'));
  expect(pull.comments[1]?.body).toMatch(/\n\nAn earlier release of infra made the reviewed plan(?!.*shows no cause)/s);
});
