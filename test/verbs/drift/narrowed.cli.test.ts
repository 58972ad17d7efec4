import { expect, it } from 'vitest';
import { codesOf, expectExit, openCloudInside } from '../../support/cloud/google.ts';
import { driftDocument, orphans, owned, verdicts } from '../../support/cloud/ownership.ts';
import { urn, withOrphan } from '../support/orphaned-folder.ts';

it('drift can target any owned resource, declared or not, and omits excluded ones', async () => {
  const cloud = await withOrphan();
  expect(verdicts(await driftDocument(cloud, 'playbook.yaml', '--target', urn('two')))).toEqual({
    [urn('two')]: 'in_sync',
  });
  expect(verdicts(await driftDocument(cloud, 'playbook.yaml', '--exclude', 'one'))).toEqual({
    [urn('two')]: 'in_sync',
  });
  const unknown = await cloud.fail(['drift', 'playbook.yaml', '--target', urn('three')]);
  expectExit(unknown, 3);
  expect(codesOf(unknown.failure.diagnostics)).toEqual(['UNKNOWN_STEP']);
});

it('offline nothing is sent: drift checks nothing and says why, orphans goes by the log', async () => {
  const cloud = await withOrphan();
  const seen = await driftDocument(cloud, 'playbook.yaml', '--offline');
  expectExit(seen, 2);
  expect(Object.values(verdicts(seen))).toEqual(['unchecked', 'unchecked']);
  expect(seen.document.resources[0]?.why).toContain('offline');
  const left = await orphans(cloud, 'playbook.yaml', '--offline');
  expect(left.document.orphans.map((orphan) => orphan.urn)).toEqual([urn('two')]);
  expect(cloud.requests).toEqual([]);
});

it('warns when the stack owns nothing, and lists the stacks that do', async () => {
  const cloud = await withOrphan();
  for (const { document } of [
    await driftDocument(cloud, '--stack', 'pord', '--endpoint', cloud.emulator.url),
    await owned(cloud, '--stack', 'pord'),
    await orphans(cloud, 'playbook.yaml', '--stack', 'pord'),
  ]) {
    expect(codesOf(document.diagnostics)).toContain('UNKNOWN_STACK');
    expect(document.diagnostics[0]?.detail).toContain('prod');
  }
});

it('says when a common flag does not apply to the verb', async () => {
  const cloud = await openCloudInside();
  for (const argv of [
    ['why', 'x', '--offline'],
    ['drift', '--take-over', 'prod'],
    ['unlock', 'x', '--stack', 'prod'],
  ]) {
    const refused = await cloud.run(argv);
    expectExit(refused, 3);
    expect(refused.stderr).toContain(`has no meaning for infra ${argv[0]}`);
  }
});
