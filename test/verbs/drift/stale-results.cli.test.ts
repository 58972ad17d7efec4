import { describe, expect, it } from 'vitest';
import { fieldName } from '../../../src/views/model/values.ts';
import { expectExit } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';
import { flat, respond } from '../../support/cloud/responses.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { openStacks } from '../../support/cloud/stacks.ts';
import { declareServices, EVERYTHING, edited, only, openServices } from '../../support/yandex-services/steps.ts';

describe('drift', () => {
  const SOURCE = 'projects/acme-dev/topics/source';
  const TAKEN = '{{ steps.source.resource.labels.ip }}';
  const user = (value: string) => ({
    step: 'user',
    action: 'google.pubsub.topics.ensure',
    input: { name: 'projects/acme-dev/topics/user', labels: { to: value } },
  });
  const open = rewinding(async () => {
    const stacks = await openStacks();
    const { cloud } = stacks;
    await cloud.outOfBand('PUT', `/v1/${SOURCE}`, { labels: { ip: 'a1' } }, 'pubsub');
    cloud.writeText(
      'infra.yaml',
      'stacks:\n  base: { playbooks: [app.yaml] }\n  shop: { playbooks: [app.yaml], needs: [base] }\n',
    );
    const write = (value: string) =>
      stacks.writeWorkflow(
        [{ step: 'source', action: 'google.pubsub.topics.ensure', input: { name: SOURCE } }, user(value)],
        {
          outputs: { ip: TAKEN },
        },
      );
    write(`at-${TAKEN}`);
    await stacks.confirmFlat('apply --stack base');
    const relabel = (id: string, labels: object) =>
      cloud.outOfBand(
        'PATCH',
        `/v1/projects/acme-dev/topics/${id}`,
        { topic: { labels }, updateMask: 'labels' },
        'pubsub',
      );
    return { cloud, stacks, write, relabel };
  });

  it('finds a field and an output whose result has changed, until the next apply', async () => {
    const { stacks, relabel } = await open();
    await relabel('source', { ip: 'a12' });
    const { resources } = await stacks.cloud.json('drift --stack base');
    expect(resources).toMatchObject([
      { drift: 'modified', why: expect.stringContaining('The output ip was published with resource.labels.ip') },
      {
        drift: 'modified',
        why: expect.stringContaining('labels was applied with resource.labels.ip of the step source'),
      },
    ]);
    await stacks.confirmFlat('apply --stack base');
    expect((await stacks.runFlat('drift --stack base')).code).toBe(0);
  });

  it('takes no edit of a condition or a filter for a changed result, and finds a new result behind a filter', async () => {
    const { stacks, write, relabel } = await open();
    const chosen = (team: string) => `{{ '${team}' if steps.source.resource.labels.ip else 'nobody' }}`;
    const filtered = (prefix: string) => `${prefix}-{{ steps.source.resource.labels.ip | replace('_', '-') }}`;
    await relabel('source', { ip: 'a_1' });
    for (const template of [chosen, filtered]) {
      write(template('first'));
      await stacks.confirmFlat('apply --stack base');
      write(template('second'));
      const { summary, not_checked } = await stacks.cloud.json('drift --stack base');
      expect(summary.modified).toBe(0);
      expect(not_checked).toContainEqual(expect.objectContaining({ reason: 'unread_results' }));
    }
    await relabel('source', { ip: 'a_2' });
    expect((await stacks.cloud.json('drift --stack base')).summary.modified).toBe(2);
  });

  it("takes no value that another playbook has applied for this one's changed result", async () => {
    const { stacks, cloud, relabel } = await open();
    const other = 'projects/acme-dev/topics/other';
    await cloud.outOfBand('PUT', `/v1/${other}`, { labels: { ip: 'b1' } }, 'pubsub');
    const source = { step: 'source', action: 'google.pubsub.topics.describe', input: { name: other } };
    stacks.writeWorkflow([source, user(`at-${TAKEN}`)], {}, 'more.yaml');
    const { summary, not_checked } = await cloud.json('drift more.yaml --stack base');
    expect(summary.modified).toBe(0);
    expect(not_checked).toContainEqual(expect.objectContaining({ reason: 'unread_results' }));
    await relabel('source', { ip: 'a2' });
    expect((await cloud.json('drift app.yaml --stack base')).summary.modified).toBe(2);
  });

  it('finds a result that is gone', async () => {
    const { stacks, relabel } = await open();
    await relabel('source', {});
    expect((await stacks.cloud.json('drift --stack base')).summary.modified).toBe(2);
  });

  it('finds a result whose new value the field has in another place', async () => {
    const { stacks, relabel } = await open();
    const source = { step: 'source', action: 'google.pubsub.topics.ensure', input: { name: SOURCE } };
    const { input, ...step } = user(TAKEN);
    stacks.writeWorkflow([source, { ...step, input: { ...input, labels: { ...input.labels, standby: 'b1' } } }]);
    await stacks.confirmFlat('apply --stack base');
    await relabel('source', { ip: 'b1' });
    expect((await stacks.cloud.json('drift --stack base')).summary.modified).toBe(1);
  });

  it('finds a result that has changed beside a secret', async () => {
    const { stacks, relabel } = await open();
    const attributes = { host: TAKEN, password: 'not-a-real-one' };
    const input = {
      name: 'projects/acme-dev/subscriptions/push',
      topic: SOURCE,
      pushConfig: { pushEndpoint: 'https://shop.example/', attributes },
    };
    stacks.writeWorkflow([
      { step: 'source', action: 'google.pubsub.topics.ensure', input: { name: SOURCE } },
      user('fixed'),
      { step: 'push', action: 'google.pubsub.subscriptions.ensure', input },
    ]);
    await stacks.confirmFlat('apply --stack base');
    expect((await stacks.cloud.json('drift --stack base')).summary.modified).toBe(0);
    await relabel('source', { ip: 'b1' });
    expect((await stacks.cloud.json('drift --stack base')).summary.modified).toBe(1);
  });

  it('finds a published output that has only a read, whose result has changed', async () => {
    const { stacks, relabel } = await open();
    const read = { step: 'found', action: 'google.pubsub.topics.describe', input: { name: SOURCE } };
    stacks.writeWorkflow([read, user('fixed')], { outputs: { ip: '{{ steps.found.resource.labels.ip }}' } });
    await stacks.confirmFlat('forget source --stack base');
    await stacks.confirmFlat('apply --stack base');
    await relabel('source', { ip: 'b1' });
    const { code, output } = await stacks.runFlat('drift --stack base --grants --who');
    expect([code, flat(output)]).toEqual([
      2,
      expect.stringContaining('output:base/ip The output ip was published with resource.labels.ip of the step found'),
    ]);
    await stacks.confirmFlat('apply --stack base');
    expect((await stacks.runFlat('drift --stack base --grants')).output).toContain('No drift:');
  });

  /** Applies the steps as the stack shop. Then base publishes `ip` anew, with b1 for a1. */
  async function republishFor(steps: readonly object[], { isRead = false } = {}) {
    const { cloud, stacks, relabel } = await open();
    if (isRead) {
      const read = { step: 'found', action: 'google.pubsub.topics.describe', input: { name: SOURCE } };
      stacks.writeWorkflow([read], { outputs: { ip: TAKEN.replace('source', 'found') } });
      await stacks.confirmFlat('forget source --stack base');
      await stacks.confirmFlat('apply --stack base --prune');
    }
    const base = cloud.readText('app.yaml');
    stacks.writeWorkflow(steps);
    cloud.writeText('shop.yaml', cloud.readText('app.yaml'));
    cloud.writeText('app.yaml', base);
    cloud.writeText('infra.yaml', cloud.readText('infra.yaml').replace('[app.yaml], needs', '[shop.yaml], needs'));
    await stacks.confirmFlat('apply --stack shop');
    await relabel('source', { ip: 'b1' });
    await stacks.confirmFlat('apply --stack base');
    return stacks;
  }
  const shopTopic = (step: string, to: string) => ({
    ...user(to),
    step,
    input: { name: `projects/acme-dev/topics/${step}`, labels: { to } },
  });

  it('finds the resources that were applied with an earlier value of an output, until the next apply', async () => {
    const stacks = await republishFor([
      shopTopic('taker', "{{ needs.base.outputs.ip | replace('1', 'x') }}"),
      shopTopic('namesake', 'a1'),
    ]);
    for (const selection of ['--all', '--stack shop', '--stack shop --target taker']) {
      const { resources } = await stacks.cloud.json(`drift ${selection}`);
      expect(resources.filter(({ drift }: { drift: string }) => drift !== 'in_sync')).toMatchObject([
        {
          urn: expect.stringContaining('topics/taker'),
          drift: 'modified',
          why: 'labels was applied with the output ip of the stack base, which has changed since.',
        },
      ]);
    }
    expect((await stacks.cloud.json('drift')).not_checked[0]).toMatchObject({ reason: 'unread_results', count: 1 });
    await stacks.confirmFlat('apply --stack shop --target taker');
    expect((await stacks.runFlat('drift --all --grants')).output).toContain('No drift:');
  });

  it('finds a resource that was applied with the earlier result of a read step of another stack', async () => {
    const stacks = await republishFor([shopTopic('taker', '{{ needs.base.outputs.ip }}')], { isRead: true });
    expect((await stacks.cloud.json('drift --stack shop')).resources).toMatchObject([{ drift: 'modified' }]);
  });

  it('finds an output whose new value adds a step', async () => {
    const added = { ...shopTopic('added', 'fixed'), when: "{{ needs.base.outputs.ip == 'b1' }}" };
    const stacks = await republishFor([shopTopic('kept', 'fixed'), added]);
    expect((await stacks.cloud.json('drift --stack shop')).resources).toMatchObject([
      { drift: 'in_sync' },
      { urn: 'infra:stacks:output:base/ip', stack: 'shop', drift: 'modified' },
    ]);
  });

  it('stays quiet if the new value of an output changes nothing', async () => {
    const stacks = await republishFor([shopTopic('kept', '{{ needs.base.outputs.ip | length }}x')]);
    expect((await stacks.runFlat('drift --stack shop --grants')).output).toContain('No drift:');
  });

  it('does not take an edit around a result for drift', async () => {
    const { stacks, write } = await open();
    write(`near-${TAKEN}`);
    expect(await stacks.cloud.json('drift --stack base --grants')).toMatchObject({
      summary: { in_sync: 2 },
      not_checked: [],
    });
  });

  it('doubts an address without a playbook, if the source has only another one', async () => {
    const cloud = await openProject();
    const [zone, address] = [`${PROJECT}/managedZones/shop`, `${PROJECT}/global/addresses/web`];
    const record = {
      name: `${zone}/rrsets/www.shop.example./A`,
      rrdatas: ['{{ steps.web.resource.address }}'],
      ttl: 60,
    };
    await applySteps(cloud, [
      google('web', 'compute.addresses.ensure', { name: address }),
      google('zone', 'dns.managedZones.ensure', { name: zone, dnsName: 'shop.example.', description: 'shop' }),
      google('www', 'dns.managedZones.rrsets.ensure', record),
    ]);
    cloud.writeText(
      '.config/infra/config.yaml',
      'credentials: { reader: { type: bearer, token_env: INFRA_TEST_TOKEN } }',
    );
    const line = `drift --stack prod --grants --credential reader --endpoint ${cloud.emulator.url}`;
    expect((await cloud.report(line)).not_checked).toEqual([]);
    const live = (await cloud.outOfBand('GET', `/compute/v1/${address}`)) as object;
    respond(cloud, '/addresses/web', 200, { ...live, address: '203.0.113.99' });
    expect((await cloud.report(line)).not_checked).toMatchObject([{ reason: 'unread_results', count: 1 }]);
  });

  it('says what its undo does not cover', async () => {
    const { cloud, stacks, relabel } = await open();
    await relabel('user', { to: 'elsewhere' });
    expect((await stacks.runFlat('drift --stack base --grants')).output).not.toMatch(/undo leaves|No step enforces/);
    const policy = { bindings: [{ role: 'roles/pubsub.admin', members: ['user:bo@acme.example'] }] };
    await cloud.outOfBand('POST', '/v1/projects/acme-dev/topics/user:setIamPolicy', { policy }, 'pubsub');
    cloud.writeText('app.yaml', cloud.readText('app.yaml').replace('enforce', 'report'));
    expect((await stacks.runFlat('drift --stack base --grants')).output).toMatch(
      /No step enforces \S*user, so no plan undoes that\. The undo leaves 1 unmanaged grant\./,
    );
  });

  it("names an instance group's members as not checked", async () => {
    const cloud = await openProject();
    const name = `${PROJECT}/zones/europe-west1-b/instanceGroups/front`;
    await applySteps(cloud, [google('front', 'compute.instanceGroups.ensure', { name })]);
    const ended = await cloud.run(['drift', 'playbook.yaml']);
    expectExit(ended, 0);
    expect(flat(ended.stdout)).toMatch(/Not checked: .*1 undeclared list/);
  });
});

describe("a secret's new revision that is not applied yet is no drift of its user", () => {
  it('on Yandex Cloud', async () => {
    const steps = edited(only(EVERYTHING, 'kms', 'secret', 'password', 'account'), {
      account: { description: '{{ steps.password.resource.version_id }}' },
    });
    const cloud = await openServices(steps);
    declareServices(cloud, edited(steps, { password: { revision: 2 } }));
    expect(await cloud.report('drift playbook.yaml --strict')).toMatchObject({ code: 0 });
  });

  it('on Google', async () => {
    const cloud = await openProject();
    const secret = (name: string, more = {}) =>
      google(name, 'secretmanager.secrets.ensure', {
        name: `${PROJECT}/secrets/${name}`,
        replication: { automatic: {} },
        ...more,
      });
    const steps = (revision: number) => [
      secret('key'),
      google('value', 'secretmanager.secrets.versions.ensure', {
        secret: `${PROJECT}/secrets/key`,
        generate: {},
        revision,
      }),
      secret('user', { annotations: { uses: '{{ steps.value.resource.name }}' } }),
    ];
    await applySteps(cloud, steps(1));
    cloud.declare(steps(2));
    expect(await cloud.report('drift playbook.yaml --strict')).toMatchObject({ code: 0 });
  });
});

it("no report has the log's own key for the sources of a secret", async () => {
  const cloud = await openProject();
  const topic = (more = {}) => google('source', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/source`, ...more });
  const env = [{ name: 'DB_PASSWORD', value: '{{ steps.password.value }}@{{ steps.source.resource.labels.host }}' }];
  const app = google('app', 'run.services.ensure', {
    name: `${PROJECT}/locations/europe-west1/services/app`,
    template: { containers: [{ image: 'gcr.io/acme/web:1', env }] },
  });
  const secret = `${PROJECT}/secrets/db`;
  const stored = [
    google('db', 'secretmanager.secrets.ensure', { name: secret, replication: { automatic: {} } }),
    google('password', 'secretmanager.secrets.versions.ensure', { secret, generate: { length: 20 } }),
  ];
  const run = async (line: string) => (await cloud.run(line.split(' '))).stdout;
  const apply = (host: string, ...flags: readonly string[]) => {
    cloud.declare([...stored, topic({ labels: { host } }), app]);
    return cloud.applied(...flags);
  };
  await apply('one');
  await apply('two', '--target', 'source');
  const drift = await run('drift playbook.yaml');
  await apply('two');
  const history = await run('history');
  expect(drift).toContain('A secret was applied with resource.labels.host');
  expect(fieldName('@sources[env[DB].value].from[0]')).toBe('the source of the secret in env[DB].value');
  expect(drift + history + (await run('why app'))).not.toMatch(/@sources|option sources/);
});

describe('an unapplied edit of a list that has a result', () => {
  const SOURCE = `${PROJECT}/topics/source`;
  const variable = (name: string, value: string) => ({ name, value });
  const FILTERED = variable('TOPIC', '{{ steps.source.resource.name | basename }}');
  const TAKEN = variable('IP', '{{ steps.source.resource.labels.ip }}');
  const [LEVEL, POOL] = [variable('LEVEL', 'info'), variable('POOL', 'topics')];
  const steps = (...env: readonly object[]) => [
    google('source', 'pubsub.topics.ensure', { name: SOURCE }),
    google('web', 'run.services.ensure', {
      name: `${PROJECT}/locations/europe-west1/services/web`,
      template: { containers: [{ image: 'web', env }] },
    }),
  ];
  const open = rewinding(async () => {
    const cloud = await openProject();
    await cloud.outOfBand('PUT', `/v1/${SOURCE}`, { labels: { ip: 'a1', zone: 'b' } }, 'pubsub');
    await applySteps(cloud, steps(FILTERED, TAKEN, LEVEL));
    return { cloud };
  });
  const ZONE = variable('ZONE', '{{ steps.source.resource.labels.zone }}');

  it.each([
    ['adds a variable', [POOL, FILTERED, TAKEN, LEVEL]],
    ['removes one', [FILTERED, TAKEN]],
    ['adds one with a result', [FILTERED, TAKEN, LEVEL, ZONE]],
    ['sorts them, and changes one', [TAKEN, variable('LEVEL', 'debug'), FILTERED]],
  ])('is no drift if it %s', async (_, env) => {
    const { cloud } = await open();
    cloud.declare(steps(...env));
    expect(await cloud.report('drift playbook.yaml')).toMatchObject({ code: 0, not_checked: [{ reason: 'grants' }] });
  });

  it('hides no result that has changed', async () => {
    const { cloud } = await open();
    cloud.declare(steps(POOL, FILTERED, TAKEN, LEVEL));
    const edit = { topic: { labels: { ip: 'a2' } }, updateMask: 'labels' };
    await cloud.outOfBand('PATCH', `/v1/${SOURCE}`, edit, 'pubsub');
    const { resources } = await cloud.report('drift playbook.yaml --target web');
    expect(resources).toMatchObject([{ why: expect.stringContaining('resource.labels.ip of the step source') }]);
  });
});
