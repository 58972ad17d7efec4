import { beforeAll, expect, it } from 'vitest';
import { expectExit, openCloudInside } from '../support/cloud/google.ts';
import { driftDocument, founded } from '../support/cloud/ownership.ts';
import { ensureBuilt } from '../support/program/cli-process.ts';
import { changesBetween, treeOf } from '../support/safety/tree.ts';

beforeAll(ensureBuilt);

const openFounded = async () => founded(await openCloudInside());

it("another process reads an apply's log, finds everything in sync, and writes nothing", async () => {
  const cloud = await openFounded();
  const before = treeOf(cloud.folder);
  const found = await driftDocument(cloud, 'playbook.yaml');
  expectExit(found, 0);
  expect(found.document.summary).toMatchObject({ in_sync: 5, modified: 0, unchecked: 0 });
  expect(cloud.writes).toEqual([]);
  expect(cloud.reads.length).toBeGreaterThan(0);
  expect(changesBetween(before, treeOf(cloud.folder))).toEqual([]);
});

it('takes its log from stdin', async () => {
  const cloud = await openFounded();
  const log = cloud.readText('.infra/eventlog.jsonl');
  const { ended } = cloud.start(['drift', 'playbook.yaml', '--eventlog', '-', '--format', 'json'], {}, log);
  const done = await ended;
  expectExit(done, 0);
  expect(JSON.parse(done.stdout).summary.in_sync).toBe(5);
  const empty = await cloud.start(['drift', 'playbook.yaml', '--eventlog', '-', '--format', 'json']).ended;
  expect(JSON.parse(empty.stdout).summary).toMatchObject({ in_sync: 0, untracked: 5 });
});
