// A repository with modules, loops, data files and two stacks.
import { expect, it } from 'vitest';
import { type Cloud, expectExit, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';

const FILES = {
  'infra.yaml': `playbooks: [shop.yaml]
stacks:
  dev: { workload: [envs/all.yaml, envs/dev.yaml] }
  prod: { workload: [envs/all.yaml, envs/prod.yaml] }
`,
  'envs/all.yaml': `labels: { company: acme }  # on every bucket
audit: { class: STANDARD, keep: 86400s }
`,
  'envs/dev.yaml': `# The developers' playground.
project: acme-dev
`,
  'envs/prod.yaml': `project: acme-prod
`,
  'data/stores/dev.yaml': `# One entry for each bucket.
- name: images
  class: STANDARD # read all day
  labels: { team: web }
- name: exports
  labels:
    team: data
    temporary: "yes"
- name: reports
`,
  'data/stores/prod.yaml': '- { name: images, class: STANDARD }\n',
  'data/queues.json': `{
  "dev": { "orders": { "keep": 3600 }, "mail": { "keep": 3600 } },
  "prod": { "orders": { "keep": 3600 } }
}
`,
  'modules/store.yaml': `apiVersion: infra/v1
metadata: { name: store }
inputs:
  name: { type: string }
  class: { type: string, default: NEARLINE }
  labels: { type: object, default: {} }
workflow:
  - step: bucket
    action: google.storage.buckets.ensure
    input:
      name: "{{ workload.name }}"
      project: acme-shop
      location: EU
      storageClass: "{{ workload.class }}"
      labels: "{{ workload.labels }}"
`,
  'shop.yaml': `apiVersion: infra/v1
metadata: { name: shop }
defaults: { DEFAULTS }
data: { stores: data/stores/*.yaml, queues: data/queues.json }
workload:
  jobs:
    - { name: export, keep: 600s }
    - { name: cleanup, keep: 600s }
workflow:
  - step: stores
    loop: { in: "{{ data.stores[infra.stack] }}", iterator: store }
    use: ./modules/store.yaml
    with:
      name: "{{ workload.project }}-{{ iter.store.name }}"
      class: "{{ iter.store.class | default(omit) }}"
      labels: "{{ {'managed': 'infra'} | combine(iter.store.labels | default({})) }}"
  - step: audit
    use: ./modules/store.yaml
    with: { name: "{{ workload.project }}-audit", class: "{{ workload.audit.class }}", labels: "{{ workload.labels }}" }
  - step: audit_topic
    action: google.pubsub.topics.ensure
    input:
      name: projects/acme-shop/topics/{{ workload.project }}-audit
      messageRetentionDuration: "{{ workload.audit.keep }}"
      labels: { owner: "{{ workload.owner | default('nobody') }}" }
  - step: queues
    loop: { in: "{{ data.queues[infra.stack] }}", iterator: queue }
    action: google.pubsub.topics.ensure
    input:
      name: projects/acme-shop/topics/{{ workload.project }}-{{ iter.queue.key }}
      messageRetentionDuration: "{{ iter.queue.value.keep }}s"
  - step: jobs
    loop: { in: "{{ workload.jobs }}", iterator: job }
    action: google.pubsub.topics.ensure
    input:
      name: projects/acme-shop/topics/{{ workload.project }}-{{ iter.job.name }}
      messageRetentionDuration: "{{ iter.job.keep }}"
`,
};

async function jsonOfStack(cloud: Cloud, stack: string, ...argv: string[]) {
  return JSON.parse((await cloud.run([...argv, '--stack', stack, '--format=json'])).stdout);
}

const withRepository = rewinding(async () => {
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: 'acme-shop', parent: ORG }] } });
  const defaults = JSON.stringify(cloud.defaults).slice(1, -1);
  for (const [path, text] of Object.entries(FILES)) cloud.writeText(path, text.replace('DEFAULTS', defaults));
  for (const stack of ['dev', 'prod']) {
    const { digest } = await jsonOfStack(cloud, stack, 'plan');
    expectExit(await cloud.run(['apply', '--stack', stack, '--confirm', digest]), 0);
  }
  return cloud;
});

const editBucket = (cloud: Cloud, name: string, fields: object) =>
  cloud.outOfBand('PATCH', `/storage/v1/b/acme-dev-${name}`, { ...fields });
const editTopic = (cloud: Cloud, name: string, topic: object) =>
  cloud.outOfBand('PATCH', `/v1/projects/acme-shop/topics/acme-dev-${name}`, {
    topic: { ...topic },
    updateMask: Object.keys(topic).join(),
  });

/** Confirms `adopt --write` for dev, and gives the files that it changed. */
async function accepted(cloud: Cloud) {
  const before = Object.keys(FILES).map((path) => [path, cloud.readText(path)] as const);
  const { digest } = await jsonOfStack(cloud, 'dev', 'adopt', '--write');
  const { write } = await jsonOfStack(cloud, 'dev', 'adopt', '--write', '--confirm', digest);
  const changed = before.flatMap(([path, text]) =>
    cloud.readText(path) === text ? [] : [[path, cloud.readText(path)]],
  );
  expectExit(await cloud.run(['plan', '--stack=prod', '--detailed-exitcode']), 0);
  return { values: write.values, changed: Object.fromEntries(changed) };
}

it("edits each value where it is written, and overrides those that prod reads in dev's workload file", async () => {
  const cloud = await withRepository();
  await editBucket(cloud, 'images', { storageClass: 'COLDLINE', labels: { team: 'design' } });
  await editBucket(cloud, 'exports', { labels: { temporary: null } });
  await editBucket(cloud, 'audit', { storageClass: 'ARCHIVE', labels: { company: 'acme-labs' } });
  await editTopic(cloud, 'audit', { messageRetentionDuration: '7200s', labels: { owner: 'ann' } });
  await editTopic(cloud, 'export', { messageRetentionDuration: '700s' });
  await editTopic(cloud, 'cleanup', { messageRetentionDuration: '800s' });
  const { values, changed } = await accepted(cloud);
  expect(values.map(({ left_alone }: { left_alone: string | null }) => left_alone)).toEqual(Array(9).fill(null));
  expect(changed).toEqual({
    'data/stores/dev.yaml': FILES['data/stores/dev.yaml']
      .replace('STANDARD', 'COLDLINE')
      .replace('web', 'design')
      .replace('    temporary: "yes"\n', ''),
    'envs/dev.yaml': `${FILES['envs/dev.yaml']}audit:
  class: ARCHIVE
  keep: 7200s
labels:
  company: acme-labs
owner: ann
jobs:
  - { name: export, keep: 700s }
  - { name: cleanup, keep: 800s }
`,
  });
  expectExit(await cloud.run(['plan', '--stack=dev', '--detailed-exitcode']), 0);
});

it('names the line of each value that it leaves alone', async () => {
  const cloud = await withRepository();
  await editBucket(cloud, 'exports', { storageClass: 'COLDLINE' });
  await editBucket(cloud, 'reports', { labels: { managed: 'hand' } });
  await editTopic(cloud, 'mail', { messageRetentionDuration: '900s' });
  const { values, changed } = await accepted(cloud);
  expect(changed).toEqual({});
  expect(values).toMatchObject([
    { left_alone: 'template', source: { file: 'data/queues.json', line: 2 } },
    { left_alone: 'shared', shared_with: [], source: { file: 'modules/store.yaml', line: 5 } },
    { left_alone: 'shared', shared_with: ['prod'], source: { file: 'shop.yaml', line: 16 } },
  ]);
});

it('refuses a data file that changed since the review', async () => {
  const cloud = await withRepository();
  await editBucket(cloud, 'images', { storageClass: 'COLDLINE' });
  const { digest } = await jsonOfStack(cloud, 'dev', 'adopt', '--write');
  cloud.writeText('data/stores/dev.yaml', `${FILES['data/stores/dev.yaml']}# a remark\n`);
  expectExit(await cloud.run(['adopt', '--write', '--stack=dev', '--confirm', digest]), 5);
});

it('lists a field that no step declares as left alone', async () => {
  const cloud = await withRepository();
  await editBucket(cloud, 'images', { defaultEventBasedHold: true });
  const { stdout } = await cloud.run(['adopt', '--write', '--stack=dev']);
  expect(stdout).toMatch(/Left alone.*defaultEventBasedHold is true live, and not declared here/s);
  expect(stdout).not.toContain('reverts');
  const { values, changed } = await accepted(cloud);
  expect(values).toMatchObject([{ path: 'defaultEventBasedHold', declared: null, left_alone: 'not_written' }]);
  expect(changed).toEqual({});
});
