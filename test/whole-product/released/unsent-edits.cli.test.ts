// Edits that a log has, and that were never sent. Neither the upgrade nor an unrelated edit sends them.
import { describe, expect, test } from 'vitest';
import type { PlanDocument } from '../../support/cloud/contract.ts';
import { openLeft } from './left-folder.ts';

const FIXTURE = '0.17.0/reverted';
const LABEL = '{"labels":{"note":"new"}}';

const besideZeros = (stack: string) => [
  `PATCH b/acme-${stack}-files ${LABEL}`,
  'PATCH backendServices/web {"description":"new"}',
  'PATCH firewalls/inside {"description":"new"}',
  `PUT nodePools/work {"labels":${LABEL}}`,
];

/** Google reads nothing outside the mask. */
const PATH_ALONE = expect.stringMatching(/^PATCH uptimeCheckConfigs\/\d+ updateMask=httpCheck\.path .*"path":"\/new"/);

/** By stack, what 0.17.0 sent for `--set note=new`, which edits another field of each step in question. */
const UNRELATED_WRITES = {
  nulls: besideZeros('nulls'),
  removed: besideZeros('removed'),
  declared: [
    `PATCH b/acme-declared-files ${LABEL}`,
    'PATCH backendServices/pay {"description":"new"}',
    `PATCH topics/orders {"topic":${LABEL},"updateMask":"labels"}`,
  ],
  uncleared: [
    'PATCH instances/cache updateMask=displayName {"displayName":"new"}',
    'POST clusters/main:setResourceLabels {"resourceLabels":{"note":"new"}}',
    `POST data/setLabels ${LABEL}`,
    `POST web/setLabels ${LABEL}`,
  ],
  masked: [PATH_ALONE, PATH_ALONE],
  options: [
    `PATCH b/acme-options-files predefinedAcl=private ${LABEL}`,
    expect.stringMatching(/^PATCH transferConfigs\/\d+ .*updateMask=params {"params":{"query":"SELECT 'new'"}}$/),
  ],
  yc: [
    expect.stringMatching(/^yc managed-postgresql user update ann --cluster-id \w+ --conn-limit 20$/),
    'yc storage bucket update --name acme-files --tags note=new',
  ],
};

describe.each(Object.entries(UNRELATED_WRITES))('the stack %s', (stack, unrelatedWrites) => {
  test.each([
    ['as the first run', false],
    ['after an apply', true],
  ])('an unrelated edit sends only itself, %s', async (_, appliesFirst) => {
    const { run, carryOut } = await openLeft(FIXTURE);
    const edited = `--stack ${stack} --set note=new`;
    if (appliesFirst) expect(await carryOut(`plan --stack ${stack}`)).toMatchObject({ code: 0, writes: [] });
    expect(await carryOut(`plan ${edited}`)).toMatchObject({ code: 0, writes: unrelatedWrites });
    for (const line of [`plan ${edited} --detailed-exitcode`, `drift ${edited} --strict`])
      expect((await run(line)).code, line).toBe(0);
  });
});

const LEFTOVERS = [
  'google:pubsub:topics:projects/acme-app/topics/retired: NOT_PRUNED',
  'google:storage:buckets:b/acme-app-retired: NOT_PRUNED',
];

describe.each(['0.18.0/kept', '0.18.0/team'])('%s', (fixture) => {
  test.each([
    ['open', ['downloads: EDIT_OPEN', 'site: EDIT_OPEN']],
    ['app', ['events: OTHER_STACK', 'files: EDIT_OPEN', ...LEFTOVERS, 'worker: EDIT_OPEN']],
    ['cleared', ['archive: EDIT_OPEN']],
  ])('the plan of the stack %s names what its apply kept', async (stack, warnings) => {
    const { steps }: PlanDocument = (await (await openLeft(fixture)).run(`plan --stack ${stack}`)).document;
    const named = steps.flatMap(({ address, diagnostics }) => diagnostics.map(({ code }) => `${address}: ${code}`));
    expect(named.sort()).toEqual(warnings);
  });
});

test('an update keeps the variable that a pipeline has set', async () => {
  const { writes } = await (await openLeft('0.17.0/committed')).carryOut('plan --stack app --set team=media');
  expect(writes).toContainEqual(expect.stringMatching(/^PATCH services\/shop .*"value":"media".*"value":"deployed"/));
});
