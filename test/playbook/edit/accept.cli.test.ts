import { readFileSync, renameSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ACCOUNT, expectExit, openCloudInside } from '../../support/cloud/google.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import {
  adopt,
  BUCKET,
  bucket,
  OTHER_BUCKET,
  openAppliedFiles,
  playbook,
  reviewAndWrite,
} from '../../support/scenes/adopt-write.ts';
import { startCloud } from '../../support/scenes/team.ts';
import { BUCKET as LOG_BUCKET } from '../../support/scenes/team-project.ts';

const CANARY = 'canary-7f3a9c1d';

const withAssets = rewinding(() =>
  openAppliedFiles((own) => ({
    'playbook.yaml': playbook(own, bucket('assets', 'storageClass: STANDARD')),
  })),
);

it('shows the edit as a diff, makes it when confirmed, and the next plan is clean', async () => {
  const steps = bucket('assets', 'storageClass: "STANDARD", labels: { team: web, tier: gold }');
  const cloud = await openAppliedFiles((own) => ({ 'playbook.yaml': playbook(own, steps).replaceAll('\n', '\r\n') }));
  const before = cloud.readText('playbook.yaml');
  await cloud.outOfBand('PATCH', BUCKET, { storageClass: 'NEARLINE', labels: { team: 'data', tier: null } });
  await cloud.outOfBand('PATCH', '/v3/projects/acme-shop?updateMask=displayName', { displayName: "Ann's shop" });

  const review = await cloud.run(['adopt', 'playbook.yaml', '--write']);
  expect(review.stdout).toMatch(/^\+ .*storageClass: "NEARLINE", labels: \{ team: data \} \}$/m);
  expect(cloud.readText('playbook.yaml')).toBe(before);
  const command = /infra (adopt .*--write.* --confirm \w+)/.exec(review.stdout)?.[1] ?? '';
  expectExit(await cloud.run(command.split(' ')), 0);

  expect(cloud.readText('playbook.yaml')).toBe(
    before.replace('STANDARD', 'NEARLINE').replace('web, tier: gold', 'data').replace("The shop' }", "Ann''s shop' }"),
  );
  expect(cloud.writes).toEqual([]);
  expectExit(await cloud.plan('--detailed-exitcode'), 0);
});

it('replaces a variable at its source, in a workload file and through `with`', async () => {
  const module = `apiVersion: infra/v1
metadata: { name: store }
inputs: { class: { type: string } }
workflow:
${bucket('backups', 'storageClass: "{{ workload.class }}"')}`;
  const steps = `${bucket('assets', 'labels: "{{ workload.labels }}"')}  - { step: store, use: ./store.yaml, with: { class: "{{ workload.cold }}" } }\n`;
  const cloud = await openAppliedFiles(
    (own) => ({
      'playbook.yaml': playbook(own, steps, '{ labels: { team: web }, cold: STANDARD }'),
      'store.yaml': module,
      'prod.yaml': 'cold: NEARLINE # for prod\n',
    }),
    '--workload=prod.yaml',
  );
  await cloud.outOfBand('PATCH', BUCKET, { labels: { team: 'data' } });
  await cloud.outOfBand('PATCH', OTHER_BUCKET, { storageClass: 'COLDLINE' });
  const { files } = await reviewAndWrite(cloud, '--workload=prod.yaml');
  expect(files).toEqual(['playbook.yaml', 'prod.yaml']);
  expect(cloud.readText('playbook.yaml')).toBe(playbook(cloud, steps, '{ labels: { team: data }, cold: STANDARD }'));
  expect(cloud.readText('prod.yaml')).toBe('cold: COLDLINE # for prod\n');
  expect(cloud.readText('store.yaml')).toBe(module);
  expectExit(await cloud.plan('--workload=prod.yaml', '--detailed-exitcode'), 0);
});

const LOOP = `  - step: buckets
    loop: { in: [assets, backups], iterator: name }
    action: google.storage.buckets.ensure
    input: { name: "acme-{{ iter.name }}", project: acme-shop, location: EU, storageClass: STANDARD }
`;
const VARIABLE = 'storageClass: "{{ workload.class }}"';

it.each([
  ['a variable that another step reads', bucket('assets', VARIABLE) + bucket('backups', VARIABLE), 'shared', []],
  ['an anchor', bucket('assets', 'storageClass: &c STANDARD') + bucket('backups', 'storageClass: *c'), 'shared', []],
  ['a literal of a loop', LOOP, 'shared', []],
  ['a filtered variable', bucket('assets', 'storageClass: "{{ workload.class | upper }}"'), 'template', []],
  ['a value of --set', bucket('assets', VARIABLE), 'not_in_your_files', ['--set=class=STANDARD']],
])('leaves %s alone, and lists it with the live value', async (_, steps, reason, flags) => {
  const cloud = await openAppliedFiles(
    (own) => ({ 'playbook.yaml': playbook(own, steps, '{ class: STANDARD }') }),
    ...flags,
  );
  const before = cloud.readText('playbook.yaml');
  await cloud.outOfBand('PATCH', BUCKET, { storageClass: 'NEARLINE' });
  await cloud.outOfBand('PATCH', '/v3/projects/acme-shop?updateMask=displayName', { displayName: 'Renamed' });
  const { values } = await reviewAndWrite(cloud, ...flags);
  expect(values).toMatchObject([
    { address: 'project', left_alone: null },
    { path: 'storageClass', accepted: 'NEARLINE', left_alone: reason, source: { file: 'playbook.yaml' } },
  ]);
  expect(cloud.readText('playbook.yaml')).toBe(before.replace("'The shop'", "'Renamed'"));
});

it("edits a loop's literal when all its resources have the same new value", async () => {
  const cloud = await openAppliedFiles((own) => ({ 'playbook.yaml': playbook(own, LOOP) }));
  for (const path of [BUCKET, OTHER_BUCKET]) await cloud.outOfBand('PATCH', path, { storageClass: 'NEARLINE' });
  await reviewAndWrite(cloud);
  expect(cloud.readText('playbook.yaml')).toBe(playbook(cloud, LOOP.replace('STANDARD', 'NEARLINE')));
});

it('writes and shows no credential, and no template that a live value brings', async () => {
  const steps = `  - step: events
    action: google.pubsub.topics.ensure
    input: { name: projects/acme-shop/topics/events }
  - step: push
    action: google.pubsub.subscriptions.ensure
    input:
      name: projects/acme-shop/subscriptions/push
      topic: projects/acme-shop/topics/events
      pushConfig: { pushEndpoint: "https://shop.example/push", attributes: { note: plain } }
`;
  const cloud = await openAppliedFiles((own) => ({ 'playbook.yaml': playbook(own, steps) }));
  const pushConfig = {
    pushEndpoint: `https://ann:${CANARY}@shop.example/push`,
    attributes: { note: '{{ env.HOME }}' },
  };
  const body = { subscription: { pushConfig }, updateMask: 'pushConfig' };
  await cloud.outOfBand('PATCH', '/v1/projects/acme-shop/subscriptions/push', body);
  const write = await reviewAndWrite(cloud);
  expect(write.values).toMatchObject([{ left_alone: 'secret', accepted: null }, { left_alone: 'template' }]);
  expect(JSON.stringify(write)).not.toContain(CANARY);
  expect(cloud.readText('playbook.yaml')).toBe(playbook(cloud, steps));
});

it('marks a dangerous value in the review', async () => {
  const steps = bucket('assets', 'iamConfiguration: { publicAccessPrevention: enforced }');
  const cloud = await openAppliedFiles((own) => ({ 'playbook.yaml': playbook(own, steps) }));
  await cloud.outOfBand('PATCH', BUCKET, { iamConfiguration: { publicAccessPrevention: 'inherited' } });
  expect((await adopt(cloud)).document.write.values[0].dangers).not.toEqual([]);
  expect((await cloud.run(['adopt', 'playbook.yaml', '--write'])).stdout).toMatch(
    /publicAccessPrevention is .*\n +Dangerous: /,
  );
});

it('refuses a file that changed since the review, and a review without --write', async () => {
  const cloud = await withAssets();
  await cloud.outOfBand('PATCH', BUCKET, { storageClass: 'NEARLINE' });
  const withoutEdit = JSON.parse((await cloud.run(['adopt', 'playbook.yaml', '--format=json'])).stdout).digest;
  const { digest } = (await adopt(cloud)).document;
  const [changed, rows] = [`${cloud.readText('playbook.yaml')}# a remark\n`, cloud.rows.length];
  expectExit(await adopt(cloud, '--confirm', withoutEdit), 5);
  cloud.writeText('playbook.yaml', changed);
  const refused = await adopt(cloud, '--confirm', digest);
  expectExit(refused, 5);
  expect(refused.document.diagnostics).toMatchObject([{ code: 'DIGEST_STALE' }]);
  expect([cloud.readText('playbook.yaml'), cloud.rows.length]).toEqual([changed, rows]);
});

it('edits the playbook after an adoption that left it as it was', async () => {
  const cloud = await withAssets();
  await cloud.outOfBand('PATCH', BUCKET, { storageClass: 'NEARLINE' });
  const { digest } = JSON.parse((await cloud.run(['adopt', 'playbook.yaml', '--format=json'])).stdout);
  expectExit(await cloud.run(['adopt', 'playbook.yaml', '--confirm', digest]), 0);
  expect((await cloud.run(['adopt', 'playbook.yaml', '--write'])).stdout).toMatch(/--write.* --confirm \w+/);
  await reviewAndWrite(cloud);
  expectExit(await cloud.plan('--detailed-exitcode'), 0);
});

it('keeps an edit that waits for its apply', async () => {
  const steps = (coldClass: string) =>
    bucket('assets', 'storageClass: STANDARD') + bucket('backups', `storageClass: ${coldClass}`);
  const cloud = await openAppliedFiles((own) => ({ 'playbook.yaml': playbook(own, steps('NEARLINE')) }));
  cloud.writeText('playbook.yaml', playbook(cloud, steps('ARCHIVE')));
  await cloud.outOfBand('PATCH', BUCKET, { storageClass: 'COLDLINE' });
  await reviewAndWrite(cloud);
  expect(cloud.readText('playbook.yaml')).toBe(playbook(cloud, steps('ARCHIVE').replace('STANDARD', 'COLDLINE')));
});

it("writes a new image into a shipped module's `with`, and a new range into a list", async () => {
  const steps = `  - step: app
    use: infra/run-service
    with: { project: acme-shop, region: europe-west1, name: app, image: images.acme.example/shop:v1 }
  - { step: network, use: infra/network, with: { project: acme-shop, region: europe-west1, private_services: false } }
  - step: ssh
    action: google.compute.firewalls.ensure
    input:
      name: projects/acme-shop/global/firewalls/ssh
      network: projects/acme-shop/global/networks/main
      allowed: [{ IPProtocol: tcp, ports: [22] }]
      sourceRanges:
        - 192.0.2.0/24 # the office
  - step: billing
    action: google.cloudbilling.projects.link
    input: { project_id: acme-shop, billing_account: ${ACCOUNT} }
  - step: more_apis
    action: google.serviceusage.services.enable
    input: { project_id: acme-shop, services: [run.googleapis.com, iam.googleapis.com, compute.googleapis.com] }
`;
  const cloud = await openAppliedFiles((own) => ({ 'playbook.yaml': playbook(own, steps) }));
  const url = `${cloud.emulator.url}/v2/projects/acme-shop/locations/europe-west1/services/app`;
  const headers = { authorization: 'Bearer someone-else', 'x-forwarded-host': 'run.googleapis.com' };
  const service = await (await fetch(url, { headers })).text();
  await fetch(url, { method: 'PATCH', headers, body: service.replace('shop:v1', 'shop:v2') });
  const sourceRanges = ['192.0.2.0/24', '0.0.0.0/0'];
  await cloud.outOfBand('PATCH', '/compute/v1/projects/acme-shop/global/firewalls/ssh', { sourceRanges });
  const { values } = await reviewAndWrite(cloud);
  expect(values).toMatchObject([{ path: 'template.containers[app].image' }, { dangers: ['public-access'] }]);
  const edited = steps.replace('shop:v1', 'shop:v2').replace('office\n', 'office\n        - 0.0.0.0/0\n');
  expect(cloud.readText('playbook.yaml')).toBe(playbook(cloud, edited));
  expectExit(await cloud.plan('--detailed-exitcode'), 0);
});

it('moves no line of a set that the cloud answers in another order', async () => {
  const steps = `  - step: ssh
    action: google.compute.firewalls.ensure
    input:
      name: projects/acme-shop/global/firewalls/ssh
      allowed: [{ IPProtocol: tcp }]
      sourceRanges:
        - 192.0.2.0/24 # the office
        - 10.9.0.0/16 # the VPN
`;
  const cloud = await openAppliedFiles((own) => ({ 'playbook.yaml': playbook(own, steps) }));
  const sourceRanges = ['10.9.0.0/16', '192.0.2.0/24', '198.51.100.0/24'];
  await cloud.outOfBand('PATCH', '/compute/v1/projects/acme-shop/global/firewalls/ssh', { sourceRanges });
  await reviewAndWrite(cloud);
  expect(cloud.readText('playbook.yaml')).toBe(playbook(cloud, `${steps}        - 198.51.100.0/24\n`));
});

it('records no adoption if the playbook cannot be replaced', async () => {
  // The copy that replaces a file has a longer name, which no file system takes here. Permissions would not stop root.
  const file = `${'p'.repeat(240)}.yaml`;
  const cloud = await withAssets();
  await cloud.outOfBand('PATCH', BUCKET, { storageClass: 'NEARLINE' });
  const { digest } = (await adopt(cloud)).document;
  renameSync(join(cloud.folder, 'playbook.yaml'), join(cloud.folder, file));
  symlinkSync(file, join(cloud.folder, 'playbook.yaml'));
  const rows = cloud.rows.length;
  const { code, document } = await adopt(cloud, '--confirm', digest);
  expect([code, document.diagnostics]).toMatchObject([
    3,
    [{ detail: expect.stringContaining("playbook.yaml can't be") }],
  ]);
  expect(cloud.rows).toHaveLength(rows);
});

it('edits no playbook if the log does not take the adoption', async () => {
  const [cloud, store] = [await openCloudInside(), await startCloud()];
  const env = { INFRA_EVENTLOG: `gs://${LOG_BUCKET}/team`, STORAGE_EMULATOR_HOST: store.url };
  const run = async (verb: string, ...flags: string[]) =>
    JSON.parse((await cloud.run([verb, 'playbook.yaml', '--format=json', ...flags], env)).stdout);
  const text = playbook(cloud, bucket('assets', 'storageClass: STANDARD'));
  cloud.writeText('playbook.yaml', text);
  await run('apply', '--confirm', (await run('plan')).digest);
  await cloud.outOfBand('PATCH', BUCKET, { storageClass: 'NEARLINE' });
  const { digest, write } = await run('adopt', '--write');
  expect(write.files).toEqual(['playbook.yaml']);
  // The first append takes the lease.
  store.addFault({ method: 'POST', path: 'jsonl', nth: 2, action: { kind: 'respond', status: 403 } });
  const report = await run('adopt', '--write', '--confirm', digest);
  expect(report.steps.at(-1)).toMatchObject({ change: 'adopt', outcome: 'failed' });
  expect([report.write.files, cloud.readText('playbook.yaml')]).toEqual([[], text]);
});

it('keeps a workload file JSON, with its mark, line ends and tabs', async () => {
  const asWindowsSaves = (workload: object) =>
    `\uFEFF${JSON.stringify(workload, null, '\t')}\n`.replaceAll('\n', '\r\n');
  const steps = bucket('assets', 'cors: "{{ workload.cors }}", labels: "{{ workload.labels }}"');
  const cors = (...origin: string[]) => [{ origin, method: ['GET'] }];
  const files = {
    'w.json': asWindowsSaves({ cors: cors('a.example'), labels: { team: 'web', size: 1, tier: 'gold' } }),
  };
  const cloud = await openAppliedFiles(
    (own) => ({ ...files, 'playbook.yaml': playbook(own, steps) }),
    '--workload=w.json',
  );
  await cloud.outOfBand('PATCH', BUCKET, { cors: cors('a.example', 'b.example'), labels: { size: 'big', tier: null } });
  await reviewAndWrite(cloud, '--workload=w.json');
  expect(readFileSync(join(cloud.folder, 'w.json'), 'utf8')).toBe(
    asWindowsSaves({ cors: cors('a.example', 'b.example'), labels: { team: 'web', size: 'big' } }),
  );
});

it('finds each of many values that anchors share, and edits the others', async () => {
  const names = Array.from({ length: 12 }, (_, index) => `n${index}`);
  const steps = (own: string) =>
    names
      .map(
        (name) =>
          bucket(name, `storageClass: ${own}, labels: &${name} { a: x, b: x, c: x, d: x, e: x }`) +
          bucket(`${name}-copy`, `labels: *${name}`),
      )
      .join('');
  const cloud = await openAppliedFiles((own) => ({ 'playbook.yaml': playbook(own, steps('STANDARD')) }));
  const drifted = { storageClass: 'NEARLINE', labels: { a: 'y', b: 'y', c: 'y', d: 'y', e: null } };
  for (const name of names) await cloud.outOfBand('PATCH', `/storage/v1/b/acme-${name}`, drifted);
  await reviewAndWrite(cloud);
  expect(cloud.readText('playbook.yaml')).toBe(playbook(cloud, steps('NEARLINE')));
});

it('numbers the lines of its diff as a unified diff does', async () => {
  const steps = `  - step: assets
    action: google.storage.buckets.ensure
    input:
      name: acme-assets
      project: acme-shop
      labels:
        gone: x
        kept: x
        team: web
        tier: gold
      location: EU
`;
  const cloud = await openAppliedFiles((own) => ({ 'playbook.yaml': playbook(own, steps).replaceAll('\n', '\r\n') }));
  await cloud.outOfBand('PATCH', BUCKET, { labels: { gone: null, team: 'data', tier: 'iron' } });
  expect((await adopt(cloud)).document.write.diff.replace(/^([-+]) +/gm, '$1').split('\n')).toEqual([
    ...['--- playbook.yaml', '+++ playbook.yaml', '@@ -19,1 +18,0 @@', '-gone: x'],
    ...['@@ -21,2 +20,2 @@', '-team: web', '-tier: gold', '+team: data', '+tier: iron', ''],
  ]);
});

const SUBSCRIPTION = 'projects/acme-shop/subscriptions/jobs';
const withSubscription = (fields: string) => `  - step: topic
    action: google.pubsub.topics.ensure
    input: { name: projects/acme-shop/topics/jobs }
  - step: subscription
    action: google.pubsub.subscriptions.ensure
    input:
      name: ${SUBSCRIPTION}
      topic: projects/acme-shop/topics/jobs
${fields}`;

it.each([
  ['retryPolicy', '      retryPolicy: { minimumBackoff: 20s, maximumBackoff: 30s }\n'],
  [
    'pushConfig',
    '      pushConfig:\n        pushEndpoint: https://a.example\n        oidcToken:\n          audience: jobs\n',
  ],
  ['messageRetentionDuration', '      messageRetentionDuration: 600s\n'],
])('removes all of %s if the live resource has none', async (field, text) => {
  const cloud = await openAppliedFiles((own) => ({ 'playbook.yaml': playbook(own, withSubscription(text)) }));
  await cloud.outOfBand('PATCH', `/v1/${SUBSCRIPTION}`, { subscription: {}, updateMask: field });
  await reviewAndWrite(cloud);
  expect(cloud.readText('playbook.yaml')).toBe(playbook(cloud, withSubscription('')));
  expectExit(await cloud.plan('--detailed-exitcode'), 0);
  expectExit(await cloud.run(['drift', 'playbook.yaml']), 0);
});

it('leaves a block that the live resource lacks, if it has a value that was never applied', async () => {
  const text = (most: string) => `      retryPolicy: { minimumBackoff: 20s, maximumBackoff: ${most} }\n`;
  const cloud = await openAppliedFiles((own) => ({ 'playbook.yaml': playbook(own, withSubscription(text('30s'))) }));
  await cloud.outOfBand('PATCH', `/v1/${SUBSCRIPTION}`, { subscription: {}, updateMask: 'retryPolicy' });
  cloud.writeText('playbook.yaml', playbook(cloud, withSubscription(text('40s'))));
  expect((await adopt(cloud)).document.write.values).toMatchObject([{ path: 'retryPolicy', left_alone: 'pending' }]);
});
