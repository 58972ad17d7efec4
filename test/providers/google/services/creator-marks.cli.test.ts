import { expect, test } from 'vitest';
import { become, firstRun, openOn } from '../inventory/support/lived-in/first-run.ts';
import { addDbt, withPart } from '../inventory/support/lived-in/tools.ts';

test("a dataset's tables are counted, until a stack has one of them", async () => {
  const { cloud, imported } = await firstRun(await openOn(withPart(addDbt, 0)));
  expect(imported.playbook).toContain('Left out: tables of datasets (2)');
  await become(cloud, withPart(addDbt, 1));
  const orphans = await cloud.report('orphans playbook.yaml --unmanaged');
  expect(orphans.unmanaged).toEqual([]);
  expect(JSON.stringify(orphans)).toContain('tables of datasets');

  await become(cloud, withPart(addDbt, 0));
  const { claimed } = await firstRun(cloud, '--kind all --no-short');
  expect(claimed.filter((key) => key.includes('/tables/'))).toHaveLength(2);
  await become(cloud, withPart(addDbt, 1));
  const { unmanaged } = await cloud.report('orphans playbook.yaml --unmanaged');
  expect(unmanaged).toMatchObject([{ name: expect.stringContaining('tables/refunds') }]);
});
