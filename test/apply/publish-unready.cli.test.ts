import { expect, test } from 'vitest';
import { EVENTS, OUTPUTS, openNeeds, published, topicNamed, writeBase } from '../support/scenes/needs.ts';
import { refuse } from '../support/scenes/several-stacks.ts';

const FORMER = { team: 'blue', topic: 'projects/acme-dev/topics/events' };
const UNREADY = topicNamed('events', 'news', {}, { until: "{{ resource.name == 'other' }}", timeout: 1 });

test('a failed step publishes no output, even one that is known without it', async () => {
  const stacks = await openNeeds('base');
  const outputs = { ...OUTPUTS, again: OUTPUTS.topic };
  writeBase(stacks, outputs, [{ ...EVENTS, input: { ...EVENTS.input, labels: { team: 'red' } } }]);
  expect((await stacks.cloud.json('plan --stack base')).output_changes).toMatchObject([
    { name: 'again', unknown: false },
  ]);
  refuse(stacks, 'PATCH', '/v1/projects/acme-dev/topics/events');
  await stacks.confirmFlat('apply --stack base', 6);
  expect(published(stacks)).toEqual(FORMER);
});

test.each(['--stack base', '--all'])('a false until holds an output back in each apply %s', async (selection) => {
  const stacks = await openNeeds();
  const users = ['one', 'two'].map((name) => topicNamed(name, name, { labels: '{{ workload.labels }}' }));
  stacks.writeWorkflow(users, {
    workload: { labels: { peer: "{{ needs.shared.outputs.topic | replace('/', '-') }}" } },
  });
  await stacks.confirmFlat('apply --all');
  writeBase(stacks, OUTPUTS, [UNREADY]);
  stacks.cloud.resetRequests();
  for (const change of ['create', 'none']) {
    const { digest, steps } = await stacks.cloud.json(`plan ${selection}`);
    expect(steps[0].change).toBe(change);
    const report = await stacks.cloud.json(`apply ${selection} --confirm ${digest}`);
    expect(report.output_changes).toMatchObject([{ name: 'topic', outcome: 'kept' }]);
  }
  expect(published(stacks)).toEqual(FORMER);
  expect(stacks.cloud.writes).toEqual(['PUT /v1/projects/acme-dev/topics/news']);

  writeBase(stacks, OUTPUTS, [topicNamed('events', 'news')]);
  // The old topic is held until the other stack has followed.
  await stacks.confirmFlat(`apply ${selection}`, selection === '--all' ? 0 : 2);
  expect(published(stacks)).toMatchObject({ topic: 'projects/acme-dev/topics/news' });
});

test('an unchanged step that is in progress publishes no output', async () => {
  const stacks = await openNeeds();
  const name = 'projects/acme-dev/zones/europe-west1-b/disks/data';
  const steps = [EVENTS, { step: 'disk', action: 'google.compute.disks.ensure', input: { name, sizeGb: 10 } }];
  writeBase(stacks, OUTPUTS, steps);
  const { digest } = await stacks.cloud.json('plan --stack base');
  const report = await stacks.cloud.json(`apply --confirm ${digest}`);
  const { resource } = report.steps.find(({ address }: { address: string }) => address === 'disk');
  const action = { kind: 'respond', status: 200, body: { ...resource, status: 'CREATING' } } as const;
  stacks.cloud.emulator.addFault({ method: 'GET', path: `/compute/v1/${name}`, action });
  writeBase(stacks, { ...OUTPUTS, disk: '{{ steps.disk.resource.name }}' }, steps);
  expect(await stacks.confirmFlat('apply --stack base')).toContain('1 output not published');
  expect(published(stacks)).toEqual(FORMER);
});
