import { expect, test } from 'vitest';
import { expectExit } from '../../support/cloud/google.ts';
import { FOLDER } from '../../support/cloud/yandex.ts';
import { census, declareServices, destroy, openYcWithKnobs, type Steps } from '../../support/yandex-services/steps.ts';

const grantIn = (stack: string): Steps => ({
  viewer: ['iam.grant', { role: 'viewer', subject: 'userAccount:ajecolleague00000001', folder_id: FOLDER }, { stack }],
});

test("a lost create that is settled after another stack's claim is given up, and its grant stays", async () => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, grantIn('shop'));
  await cloud.applied();
  const [intent] = cloud.readText('.infra/eventlog.jsonl').split('\n');
  cloud.writeText('.infra/eventlog.jsonl', `${intent}\n`);
  declareServices(cloud, grantIn('prod'));
  cloud.writeText('playbook.yaml', cloud.readText('playbook.yaml').replace('"stack": "shop"', '"stack": "prod"'));
  await cloud.applied();
  declareServices(cloud, { net: ['vpc.network', { name: 'net' }] });
  expectExit(await cloud.recover('playbook.yaml'), 0);

  expectExit(await destroy(cloud, '--prune'), 0);
  expect((await cloud.run(['log', 'owned', '--stack', 'shop', '-v'])).stdout).not.toContain('iam:grant');
  expect(census(cloud)['grants']).toBe(1);
});
