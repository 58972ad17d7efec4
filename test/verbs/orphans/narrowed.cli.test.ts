import { expect, it } from 'vitest';
import { expectExit } from '../../support/cloud/google.ts';
import { orphans } from '../../support/cloud/ownership.ts';
import { urn, withOrphan } from '../support/orphaned-folder.ts';

it('orphans omits excluded resources', async () => {
  const cloud = await withOrphan();
  const left = await orphans(cloud, 'playbook.yaml', '--exclude', urn('two'));
  expectExit(left, 0);
  expect(left.document.orphans).toEqual([]);
  expectExit(await cloud.fail(['orphans', 'playbook.yaml', '--target', urn('three')]), 3);
});
