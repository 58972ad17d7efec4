// A state that the real Terraform wrote has a canary in each sort of place. No command that reads it shows or stores one.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { formatsOf } from '../../../../src/cli/formats.ts';
import { asShown } from '../../../../src/providers/kit/terraform/raw-state.ts';
import type { Cloud } from '../../../support/cloud/google.ts';
import { filesBelow, leaksOf } from '../../../support/safety/canary.ts';
import { fixture } from '../../../support/scenes/terraform.ts';
import { beside, openBackOffice } from '../../../support/scenes/terraform-states.ts';
import { byHand, SHOP } from '../../../support/scenes/watching.ts';

const STATE = String(fixture('back-office/terraform.tfstate'));
const CANARIES = [...new Set(STATE.match(/canary-[a-z-]+/g))];
const HERE = `${SHOP}/locations/europe-west1`;
const LINES = [
  'drift --who --grants --strict',
  'orphans --unmanaged --who --grants',
  `import --unmanaged --from ${SHOP}`,
];

/** People edit or delete each resource that has a secret, so that the reports have reason to print its values. */
async function withEdits(): Promise<Cloud> {
  const cloud = await openBackOffice();
  const machine = `${SHOP}/zones/europe-west1-b/instances/bastion`;
  const { metadata } = Object(cloud.state.resources[`//compute/${machine}`]);
  const items = [
    { key: 'join', value: 'other' },
    { key: 'copy', value: 'canary-in-the-metadata' },
  ];
  await byHand(cloud, 'ann', `POST compute compute/v1/${machine}/setMetadata`, { ...metadata, items });
  const containers = [{ image: 'other', args: ['--partner=canary-in-a-variable-of-run'] }];
  await byHand(cloud, 'ann', `PATCH run v2/${HERE}/services/office?updateMask=template.containers`, {
    template: { containers },
  });
  await byHand(cloud, 'ann', `DELETE cloudscheduler v1/${HERE}/jobs/nightly`);
  await byHand(cloud, 'ann', `DELETE sqladmin v1/${SHOP}/instances/db/users?name=app`);
  await byHand(cloud, 'ann', `DELETE secretmanager v1/${SHOP}/secrets/signing`);
  const labels = { team: 'canary-of-an-output-alone' };
  await byHand(cloud, 'ann', `PATCH pubsub v1/${SHOP}/topics/stock`, { topic: { labels }, updateMask: 'labels' });
  await byHand(cloud, 'ann', `PUT pubsub v1/${SHOP}/topics/stray`);
  await byHand(cloud, 'ann', `PUT pubsub v1/${SHOP}/topics/of-canary-of-an-output-alone`);
  await byHand(cloud, 'ann', `PUT pubsub v1/${SHOP}/topics/copy`, { labels });
  rmSync(join(cloud.folder, 'tf.json'));
  return cloud;
}

let opened: Promise<Cloud> | undefined;

/** Runs a line on a state on stdin, with `-v` and in each format. */
async function leaksOfRun(line: string, state: string, isInEachFormat = true) {
  opened ??= withEdits();
  const cloud = await opened;
  const [verb = ''] = line.split(' ');
  const formats = isInEachFormat && verb !== 'import' ? formatsOf(verb) : [];
  const outs = formats.map((format) => ` --out ${format}=report.${format}`).join('');
  const { code, stdout, stderr } = await beside(cloud, `${line} --from-terraform - -v${outs}`, state);
  return { code, stdout, leaks: leaksOf(CANARIES, { stdout, stderr, ...filesBelow(cloud.folder) }) };
}

test('the state has its six canaries', () => {
  expect(CANARIES).toHaveLength(6);
});

test.each([...LINES, `${LINES.at(-1)} --no-short --format json`])(
  '%s shows no secret of a state, in any format',
  async (line) => {
    const { code, stdout, leaks } = await leaksOfRun(line, STATE);
    expect([code, leaks], stdout).toEqual([line.startsWith('import') ? 0 : 2, []]);
    for (const name of line.startsWith('drift') ? ['bastion', 'office', 'nightly', 'user.app', 'stock'] : ['stray'])
      expect(stdout).toContain(name);
  },
);

test('nor of the same state as terraform show prints it', async () => {
  const shown = JSON.stringify({ format_version: '1.0', ...asShown(JSON.parse(STATE)) });
  expect(await leaksOfRun('drift --strict', shown)).toMatchObject({ code: 2, leaks: [] });
});

/** Node's own message for bad JSON quotes the text around the fault. */
const BROKEN = CANARIES.flatMap((canary) => [
  STATE.slice(0, STATE.indexOf(canary) + canary.length),
  STATE.replace(canary, `"${canary}`),
]).concat(
  STATE.replace('"version":4', '"version":5'),
  STATE.replace('"resources":[', `"resources":["${CANARIES[0]}",`),
  STATE.replace('"type":"google_sql_user"', '"type":""'),
  JSON.stringify({ format_version: '1.2', planned_values: JSON.parse(STATE) }),
  CANARIES.join('\n'),
);

test.each(LINES)('%s quotes nothing of a truncated or damaged state', async (line) => {
  for (const [at, state] of BROKEN.entries()) {
    expect(await leaksOfRun(line, state, at === 0)).toMatchObject({ code: 3, leaks: [] });
    expect(await leaksOfRun(`${line} --format json --log-format json`, state, false)).toMatchObject({
      code: 3,
      leaks: [],
    });
  }
});

test("nor does a refusal of the cloud that repeats a resource's values", async () => {
  const cloud = await openBackOffice();
  const body = {
    error: { code: 400, status: 'INVALID_ARGUMENT', message: `Bad: ${STATE.match(/[^"]*canary-[a-z-]+/g)}` },
  };
  cloud.emulator.addFault({ method: 'GET', path: 'jobs/nightly', action: { kind: 'respond', status: 400, body } });
  for (const format of ['human', 'ndjson']) {
    const { stdout, stderr } = await beside(cloud, `drift --from-terraform tf.json -v --format ${format}`);
    expect(stdout + stderr).toContain('Bad:');
    expect(leaksOf(CANARIES, { stdout, stderr })).toEqual([]);
  }
});

test('nor a part of a sensitive output, nor a copy in a URL, in JSON or in base64', async () => {
  const cloud = await openBackOffice();
  const password = 'p&"/hush-hush';
  const value = { host: 'office.acme.example', logins: [{ password }] };
  cloud.writeText('tf.json', JSON.stringify({ ...JSON.parse(STATE), outputs: { db: { sensitive: true, value } } }));
  const encoded = Buffer.from(password).toString('base64');
  const description = [value.host, password, encodeURIComponent(password), JSON.stringify(password), encoded].join(' ');
  await byHand(cloud, 'ann', `PATCH compute compute/v1/${SHOP}/global/firewalls/web`, { description });
  const { stdout } = await beside(cloud, 'drift --from-terraform tf.json --format json');
  // Resources have the host in clear, so it is no secret.
  expect(stdout).toContain('office.acme.example ***redacted*** ***redacted*** \\"***redacted***\\" ***redacted***"');
  expect(stdout).not.toContain('hush');
});
