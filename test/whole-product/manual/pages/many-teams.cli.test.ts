import { expect, vi } from 'vitest';
import { edit } from '../../../support/ci/repository.ts';
import { openPipeline, withoutTerminal } from '../support/pipeline.ts';
import { followPage } from '../support/reader.ts';
import { expectShown } from '../support/shown.ts';

vi.setConfig({ testTimeout: 240_000 });

const TOP = 'Many teams in one repository';
const WORKFLOW = '.github/workflows/infra.yml';
const playbook = (team: string) => `apiVersion: infra/v1
metadata: { name: ${team} }
defaults:
  project: "{{ workload.project }}"
  reconcile: enforce
  auth: { type: gcp_adc }
workflow:
  - { step: topic, action: google.pubsub.topics.ensure, input: { name: ${team}, labels: { release: v1 } } }
`;
const release = (to: string) => (folder: string) => edit(folder, 'cart/main.yaml', /release: v\d/, `release: ${to}`);

type Pipeline = Awaited<ReturnType<typeof openPipeline>>;
let first: { pipeline: Pipeline; merged: Awaited<ReturnType<Pipeline['merge']>> };

followPage('docs/guides/many-teams.md', {
  [TOP]: async (reader) => {
    withoutTerminal(reader);
    for (const team of ['cart', 'pay']) {
      reader.write(`${team}/main.yaml`, playbook(team));
      for (const name of ['dev', 'prod']) reader.write(`${team}/${name}.yaml`, `project: acme-${name}\n`);
    }
    await reader.next();
    await reader.next();
    const pipeline = await openPipeline(reader, ['cart/main.yaml', 'pay/main.yaml']);
    first = { pipeline, merged: await pipeline.merge(release('v2')) };
    expectShown(first.merged.lastComment(), reader.take());
  },
  'Set it up': async (reader) => {
    withoutTerminal(reader);
    await reader.type('infra init --ci github --project acme-ci --repository-id 4711');
    for (const line of ['git init', 'git add .', 'git commit -m pipeline']) await reader.type(line);
    expect(reader.read(WORKFLOW)).not.toContain('--changed-from');
    await reader.rest();
    expect(reader.read(WORKFLOW)).toContain('--changed-from');
  },
  'From day to day': async (reader) => {
    await reader.after(TOP);
    const { pipeline, merged } = first;
    const later = await pipeline.merge(release('v3'));
    await pipeline.run(merged.event, 5);
    expectShown(merged.lastComment(), reader.take());
    expect(await pipeline.run(later.event)).toContain('prod-cart:topic: changed');
  },
});
