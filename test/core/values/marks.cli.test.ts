import { describe, expect, test } from 'vitest';
import { openStacks, type Stacks } from '../../support/cloud/stacks.ts';
import { NEEDS, published, topicNamed, writeBase } from '../../support/scenes/needs.ts';

const CANARY = 'canary7Hq2x9Zk41Lm';
const SERVICES = 'projects/acme-dev/locations/europe-west1/services';

const service = (step: string, image: string, env: readonly object[] = [], keys: object = {}) => ({
  step,
  action: 'google.run.services.ensure',
  input: { name: `${SERVICES}/${step}`, template: { containers: [{ image, env }] } },
  ...keys,
});

const services = (keys: readonly string[]) => ({
  ...service('sites', 'web:1', [], { loop: { in: keys, iterator: 'site' } }),
  input: { name: `${SERVICES}/{{ iter.site }}`, template: { containers: [{ image: 'web:1' }] } },
});

const BUCKET = {
  step: 'code',
  action: 'google.storage.buckets.ensure',
  input: { project: 'acme-dev', name: 'acme-code', location: 'EU' },
};

async function open(): Promise<Stacks> {
  const stacks = await openStacks();
  stacks.cloud.writeText('infra.yaml', NEEDS);
  stacks.writeWorkflow([topicNamed('own', 'own')]);
  return stacks;
}

type Planned = { address: string; change: string; desired: Record<string, unknown>; depends_on: string[] };
const stepsOf = ({ steps }: { steps: Planned[] }) => Object.fromEntries(steps.map((one) => [one.address, one]));

describe('an unknown value', () => {
  test('makes the whole resource unknown, so an update publishes all of it', async () => {
    const stacks = await open();
    const outputs = { site: '{{ steps.site.resource }}', all: '{{ steps.site }}' };
    writeBase(stacks, outputs, [service('site', 'web:1')]);
    await stacks.confirmFlat('apply --stack base');
    writeBase(stacks, outputs, [service('site', 'web:2')]);
    await stacks.confirmFlat('apply --stack base');
    const site = { template: { containers: [{ image: 'web:2' }] } };
    expect(published(stacks)).toMatchObject({ site, all: { resource: site } });
    expect((await stacks.cloud.json('plan --stack base')).output_changes).toEqual([]);
  });

  test('leaves the other entries of a list known', async () => {
    const stacks = await open();
    const pairs = (...keys: string[]) => keys.map((key) => ({ key, value: `{{ steps.${key}.resource.uri }}` }));
    stacks.writeWorkflow([
      service('proxy', 'proxy:1', [{ name: 'A', value: '{{ (needs.shared.outputs.all | items2dict).a }}' }]),
    ]);
    writeBase(stacks, { all: pairs('a') }, [service('a', 'web:1')]);
    await stacks.confirmFlat('apply --all');
    writeBase(stacks, { all: pairs('a', 'b') }, [service('a', 'web:1'), service('b', 'web:1')]);
    expect((await stacks.cloud.json('plan --all')).summary).toMatchObject({ create: 1, update: 0 });
  });
});

describe("a loop's results", () => {
  test('are a map, whose entries wait for their own steps', async () => {
    const stacks = await open();
    const proxies = {
      ...service('proxies', '', [], { loop: { in: '{{ steps.sites }}', iterator: 'site' } }),
      input: {
        name: `${SERVICES}/to-{{ iter.site.key }}`,
        template: {
          containers: [{ image: 'proxy:1', env: [{ name: 'TO', value: '{{ iter.site.value.resource.uri }}' }] }],
        },
      },
    };
    const uris = "steps.sites | dict2items | map(attribute='value.resource.uri')";
    const outputs = {
      keys: '{{ steps.sites | list }}',
      uris: `{{ ${uris} }}`,
      first: `{{ ${uris} | first | upper }}`,
      text: `{{ ${uris} | join(' ') }}`,
      byKey: `{{ dict(steps.sites | list | zip(${uris})) }}`,
    };
    writeBase(stacks, outputs, [services(['a']), proxies]);
    await stacks.confirmFlat('apply --stack base');
    const { uris: [a] = [] } = published(stacks) as { uris: string[] };
    expect(a).toMatch(/^https:/);

    writeBase(stacks, outputs, [services(['a', 'b']), proxies]);
    const plan = await stacks.cloud.json('plan --stack base');
    expect(stepsOf(plan)).toMatchObject({
      'proxies[a]': { change: 'none', depends_on: ['sites[a]'] },
      'proxies[b]': { change: 'create', depends_on: ['sites[b]'] },
    });
    const b = '(known after apply: sites[b].resource.uri)';
    expect(plan.outputs).toMatchObject({ keys: ['a', 'b'], uris: [a, b], first: a?.toUpperCase(), byKey: { a, b } });
    await stacks.confirmFlat('apply --stack base');
    expect(published(stacks)).toMatchObject({ text: expect.stringMatching(/^https:\S+ https:\S+$/) });
  });

  test('pass to another stack, which reads one of them', async () => {
    const stacks = await open();
    writeBase(stacks, { sites: '{{ steps.sites }}' }, [services(['a', 'b'])]);
    stacks.writeWorkflow([
      service('proxy', 'proxy:1', [{ name: 'A', value: '{{ needs.shared.outputs.sites.a.resource.uri }}' }]),
    ]);
    const plan = await stacks.cloud.json('plan --all');
    expect(JSON.stringify(stepsOf(plan)['app:proxy']?.desired)).toContain('after apply: base:sites[a].resource.uri)');
    await stacks.confirmFlat('apply --all');
    expect((await stacks.cloud.json('plan --stack app')).summary).toMatchObject({ none: 1, update: 0 });
  });
});

describe('a declared name', () => {
  test('defers no stack', async () => {
    const stacks = await open();
    writeBase(stacks, { buckets: [{ key: 'code', value: '{{ steps.code.resource.name }}' }] }, [BUCKET]);
    const name = '(needs.shared.outputs.buckets | items2dict).code';
    stacks.writeWorkflow([
      topicNamed('news', `{{ ${name} }}`),
      topicNamed('plain', '{{ needs.shared.outputs.buckets[0].value }}-2'),
    ]);
    const plan = await stacks.cloud.json('plan --all');
    expect(plan.deferred ?? []).toEqual([]);
    expect(stepsOf(plan)['app:news']).toMatchObject({
      urn: expect.stringMatching(/acme-code$/),
      depends_on: ['base:code'],
    });
    await stacks.confirmFlat('apply --all');
    expect((await stacks.cloud.json('plan --all')).summary).toMatchObject({ none: 3 });
  });

  test('can decide a name, a condition and a loop', async () => {
    const stacks = await open();
    const last = "{{ steps.first.resource.name | split('/') | last }}";
    stacks.writeWorkflow([
      BUCKET,
      topicNamed('first', 'first'),
      topicNamed('second', `${last}-2`),
      topicNamed('never', 'never', {}, { when: "steps.code.resource.name == 'other'" }),
      topicNamed('each', '{{ iter.name }}', {}, { loop: { in: ['{{ steps.code.resource.name }}'], iterator: 'name' } }),
    ]);
    await stacks.confirmFlat('apply --stack app');
    const topics = stacks.cloud.writes.flatMap((write) => /topics\/(.*)/.exec(write)?.[1] ?? []);
    expect(topics.sort()).toEqual(['acme-code', 'first', 'first-2']);
  });
});

describe('a hidden value', () => {
  const env = [
    { name: 'UPSTREAM', value: CANARY },
    { name: 'DB_PASSWORD', value: `${CANARY}-2` },
  ];
  const OLD = { step: 'old', action: 'google.run.services.describe', input: { name: `${SERVICES}/old` } };

  async function withOld(): Promise<Stacks> {
    const stacks = await open();
    const body = { template: { containers: [{ image: 'web:1', env }] } };
    await stacks.cloud.outOfBand('POST', `/v2/${SERVICES}?serviceId=old`, body, 'run');
    return stacks;
  }

  test('keeps each output secret that is made of it, and no other', async () => {
    const stacks = await withOld();
    const containers = 'steps.old.resource.template.containers';
    const outputs = {
      whole: '{{ steps.old.resource }}',
      json: '{{ steps.old.resource | tojson }}',
      coded: `{{ ${containers} | tojson | b64encode }}`,
      joined: 'service {{ steps.old.resource }}',
      one: `{{ ${containers}[0].env[0].value }}`,
      images: `{{ ${containers} | map(attribute='image') | join(',') }}`,
      lookAlike: 'logs have ***redacted*** and (known after apply: x)',
      exact: '***redacted***',
    };
    writeBase(stacks, outputs, [OLD]);
    const report = await stacks.confirmFlat('apply --stack base');
    expect(published(stacks)).toEqual({ images: 'web:1', lookAlike: outputs.lookAlike, exact: outputs.exact });
    const printed = await stacks.runFlat('output --stack base');
    expect(report + printed.output + stacks.cloud.readText('.infra/eventlog.jsonl')).not.toContain(CANARY);
    expect((await stacks.runFlat('output json --stack base')).output).toContain('SECRET_MISPLACED');
    expect((await stacks.runFlat('output exact --stack base')).code).toBe(0);
  });

  test.each(['{{ steps.old.resource | tojson }}', 'of {{ steps.old.resource }}'])(
    'blocks the input %s',
    async (value) => {
      const stacks = await withOld();
      stacks.writeWorkflow([OLD, service('copy', 'web:1', [{ name: 'OLD', value }])]);
      expect(stepsOf(await stacks.cloud.json('plan --stack app'))['copy']).toMatchObject({
        change: 'blocked',
        diagnostics: [{ code: 'SECRET_MISPLACED' }],
      });
    },
  );
});

test("a looped module's outputs are a map too", async () => {
  const stacks = await open();
  const workflow = [topicNamed('topic', '{{ workload.id }}')];
  const outputs = { name: '{{ steps.topic.resource.name }}' };
  const module = {
    apiVersion: 'infra/v1',
    metadata: { name: 'queue' },
    inputs: { id: { type: 'string' } },
    workflow,
    outputs,
  };
  stacks.cloud.writeText('queue.yaml', JSON.stringify(module));
  const queues = {
    step: 'queues',
    use: './queue.yaml',
    loop: { in: ['a', 'b'], iterator: 'id' },
    with: { id: 'q-{{ iter.id }}' },
  };
  writeBase(stacks, { names: "{{ steps.queues | dict2items | map(attribute='value.outputs.name') }}" }, [queues]);
  await stacks.confirmFlat('apply --stack base');
  expect(published(stacks)).toEqual({ names: ['projects/acme-dev/topics/q-a', 'projects/acme-dev/topics/q-b'] });
});
