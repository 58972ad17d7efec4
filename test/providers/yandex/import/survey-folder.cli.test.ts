import { expect, test } from 'vitest';
import { FOLDER } from '../../../support/cloud/yandex.ts';
import { EVERYTHING, only, openServices } from '../../../support/yandex-services/steps.ts';
import { IN_FOLDER, WATCHED } from '../support/services.ts';

test("a zone's own records are left out as parts of it", async () => {
  const cloud = await openServices(only(EVERYTHING, 'net', 'zone'));
  const { stdout, stderr } = await cloud.run([
    'import',
    '--provider',
    'yandex',
    '--credential',
    'sandbox',
    '--folder',
    FOLDER,
    '--kind',
    'dns.record_set',
  ]);
  expect(stdout + stderr).toMatch(/machine\s+or\s+a\s+DNS\s+zone \(4\)/);
});

test('inventory and import say that they are partial, and --kind all has the parts of resources too', async () => {
  const cloud = await openServices(WATCHED);
  for (const verb of ['inventory', 'import'])
    expect((await cloud.json(`${verb} ${IN_FOLDER}`)).not_searched).toEqual([expect.stringContaining('all kinds but')]);
  const { resources } = await cloud.json(`inventory ${IN_FOLDER} --kind all`);
  expect(resources.map(({ kind }: { kind: string }) => kind)).toEqual(
    expect.arrayContaining(['dns_zone', 'dns_record_set', 'grant', 'postgresql_user', 'postgresql_database']),
  );
});
