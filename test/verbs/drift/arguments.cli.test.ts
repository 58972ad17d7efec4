import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { merging } from '../../providers/google/support/merging.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { byHand, openShop, SHOP } from '../../support/scenes/watching.ts';

const SERVICE = `${SHOP}/locations/us-east1/services/app`;
const CANARY = 'canary';
const APP = { name: 'app', image: 'app:1', args: ['serve', '--port=80'] };
const FORMATS = ['human', 'ndjson', 'markdown', 'html', 'sarif', 'junit', 'github'];

test.each([
  ['a named container', APP],
  ['a container without a name', { image: APP.image }],
])('the arguments of a sidecar beside %s are in no output, log or stored plan', async (_, declared) => {
  const cloud = await openShop([
    google('app', 'run.services.ensure', { name: SERVICE, template: { containers: [declared] } }),
  ]);
  const containers = [
    { name: 'side', image: 'side:1', command: [CANARY], args: ['--token', CANARY, `--pw=${CANARY}`] },
    { ...APP, args: [...APP.args, CANARY] },
  ];
  await byHand(cloud, 'ann', `PATCH run v2/${SERVICE}`, { template: { containers } });
  const outs = FORMATS.map((format) => `--out ${format}=.infra/out-${format}`).join(' ');
  const stored = () =>
    readdirSync(`${cloud.folder}/.infra`, { recursive: true, encoding: 'utf8' })
      .filter((name) => /\.jsonl?$|^out-/.test(name))
      .map((name) => cloud.readText(`.infra/${name}`));
  const run = async (line: string) => {
    const result = await cloud.report(`${line} -v ${outs}`);
    expect(JSON.stringify([result, stored()]), line).not.toContain(CANARY);
    return result;
  };
  expect(JSON.stringify(await run('drift playbook.yaml'))).toContain('--token');
  await run('plan playbook.yaml');
  const { digest } = await run('adopt playbook.yaml');
  expect((await run(`adopt playbook.yaml --confirm ${digest}`)).code).toBe(0);
  // The log can't hold them, so they stay drift.
  expect((await run('drift playbook.yaml')).code).toBe(2);
});

test('the script of an added element is hidden too', async () => {
  const running = (...scripts: string[]) => ({
    build: { steps: [{ name: 'builder' }, ...scripts.map((script) => ({ name: 'shell', script }))] },
  });
  const { leaves } = await merging('cloudbuild.triggers', running(), running(CANARY));
  expect(leaves).toHaveLength(1);
  expect(JSON.stringify(leaves)).not.toContain(CANARY);
});
