import { describe, expect, test } from 'vitest';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import { CHANGES } from './support/couriers/changes.ts';
import { couriers } from './support/couriers/company.ts';
import { become, findings, firstRun, openOn } from './support/lived-in/first-run.ts';
import { LOCATION, NUMBER, PROJECT, ZONE } from './support/lived-in/project.ts';

/** Only the asset search finds these kinds. */
const NOT_LISTED = /^\/\/(dataproc|notebooks)\//;

describe.each([
  ['with', true],
  ['without', false],
])('%s the asset search', (_, hasSearch) => {
  const adopted = rewinding(async () => firstRun(await openOn(couriers(0), hasSearch)));

  test("the first run adopts people's resources, whatever their names, and none of a manager", async () => {
    const { claimed, review } = await adopted();
    const { resources } = couriers(0);
    const wanted = [...resources]
      .flatMap(([key, { maker }]) => (maker === 'person' || maker === 'safeguard' ? key : []))
      .filter((key) => hasSearch || !NOT_LISTED.test(key));
    expect(claimed.filter((key) => resources.has(key)).sort()).toEqual(wanted.sort());
    const withoutDangers = review.replace(/^Public access \(\d\):.*?\n\n/ms, '');
    expect(withoutDangers.split('\n').length, review).toBeLessThan(claimed.length * 1.25);
  });

  test('drift names the managed resources that the import has left out', async () => {
    const { cloud } = await adopted();
    const unchecked = JSON.stringify((await cloud.report('drift playbook.yaml')).not_checked);
    for (const group of ['Composer', 'Dataproc', 'Dataflow', 'Workbench', 'connectors', 'Firebase', 'backups'])
      expect(unchecked).toContain(group);
  });

  test("Google's week is no finding, and changes no plan", async () => {
    const { cloud } = await adopted();
    await become(cloud, couriers(7), hasSearch);
    expect(await findings(cloud, '--unmanaged --grants')).toEqual([]);
    expect((await cloud.plan()).plan.steps.filter(({ change }) => change !== 'none')).toEqual([]);
  });

  test('of twenty changes by people, nineteen are findings, and drift names the other one', async () => {
    const { cloud } = await adopted();
    const project = couriers(7);
    for (const change of Object.values(CHANGES)) change(project);
    await become(cloud, project, hasSearch);
    const found = (await findings(cloud, '--unmanaged --grants')).join('\n');
    const missed = Object.keys(CHANGES).filter((pattern) => !new RegExp(pattern).test(found));
    expect(missed, found).toEqual(['service-990011223344']);
    const { stdout } = await cloud.run(['drift', 'playbook.yaml', '--grants', '-v']);
    expect(stdout).toContain('service-990011223344');
    expect(stdout).toMatch(/Not checked: .*Firebase's accounts/);
  });
});

describe('the import of one resource', () => {
  const opened = rewinding(() => openOn(couriers(0)));
  const importOne = async (operand: string) => {
    const cloud = await opened();
    return cloud.report(`import ${operand} --stack shop --credential me --endpoint ${cloud.emulator.url}`);
  };

  test.each([
    [`${LOCATION}/services/dispatch`, 'run.services'],
    [`${LOCATION}/functions/expireOffers`, 'cloudfunctions.functions'],
    [`${LOCATION}/instances/offers`, 'redis.instances'],
    [`${PROJECT}/instances/ledger`, 'sqladmin.instances'],
    [`${PROJECT}/${ZONE}/instances/sftp`, 'compute.instances'],
    [`projects/${NUMBER}/secrets/maps`, 'secretmanager.secrets'],
    [`gs://gcf-sources-backup/ --from ${PROJECT}`, 'storage.buckets'],
  ])('takes %s', async (operand, kind) => {
    const { playbook, diagnostics } = await importOne(operand);
    expect(diagnostics).toEqual([]);
    expect(playbook.match(/(?<=action: google\.).+/g)).toEqual([`${kind}.ensure`]);
  });

  test('refuses an id that a machine shares with its disk', async () => {
    const { diagnostics } = await importOne(`sftp --from ${PROJECT}`);
    expect(diagnostics).toMatchObject([{ code: 'USAGE', detail: expect.stringContaining('2 resources') }]);
  });
});
