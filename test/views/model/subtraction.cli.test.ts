// A report names what it was asked for and has not read. test/whole-product/safety/refused-reads.slow.test.ts refuses every read in turn.
import { describe, expect, it } from 'vitest';
import { type Cloud, expectExit, stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { openStacks, topic } from '../../support/cloud/stacks.ts';

const flat = (text: string) => text.replace(/\s+/g, ' ');

function respond(cloud: Cloud, path: string, status: number, body: object): void {
  cloud.emulator.addFault({ method: 'GET', path, action: { kind: 'respond', status, body } });
}

function disable(cloud: Cloud, path: string, service: string, project: string): void {
  const metadata = { service, consumer: `projects/${project}` };
  const details = [{ '@type': 'type.googleapis.com/google.rpc.ErrorInfo', reason: 'SERVICE_DISABLED', metadata }];
  respond(cloud, path, 403, { error: { code: 403, message: 'Off.', details } });
}

it('names a lasting stack that owns something and has left infra.yaml', async () => {
  const stacks = await openStacks();
  stacks.write([topic('of-{{ infra.stack }}')]);
  await stacks.confirm('apply --all');
  await stacks.confirm('apply --stack pr-1');
  expect((await stacks.json('drift --all --grants')).not_checked).toEqual([]);

  stacks.cloud.writeText('infra.yaml', stacks.cloud.readText('infra.yaml').replace(/ {2}dev: .*\n/, ''));
  for (const line of ['plan --all --detailed-exitcode', 'drift --all --grants', 'orphans --all']) {
    const { code, output } = await stacks.run(line);
    expect([code, output]).toEqual([
      0,
      expect.stringContaining('Not checked: 1 stack that infra.yaml does not list (dev;'),
    ]);
  }
  expect((await stacks.run('drift --all --strict')).code).toBe(2);
  expect((await stacks.json('drift --stacks prod --grants --strict')).not_checked).toEqual([]);
});

it("does not take the pipeline's bootstrap for a stack that has left infra.yaml", async () => {
  const stacks = await openStacks();
  stacks.write([topic('of-{{ infra.stack }}')]);
  await stacks.confirm('apply --all');
  const gapsWith = async (pool: string) => {
    const name = `projects/acme-dev/locations/global/workloadIdentityPools/${pool}`;
    const defaults = { ...stacks.cloud.defaults, stack: 'bootstrap' };
    stacks.write(
      [google(pool.replace('-', '_'), 'iam.workloadIdentityPools.ensure', { name })],
      { defaults },
      'own.yaml',
    );
    await stacks.confirm('apply own.yaml');
    return (await stacks.json('orphans --all')).not_checked;
  };
  expect(await gapsWith('ours-42')).toMatchObject([{ reason: 'unlisted_stacks' }]);
  expect(await gapsWith('infra-42')).toEqual([]);
});

it("warns of an unread key in a module's loop", async () => {
  const stacks = await openStacks();
  const loop = { in: [{ name: 'one', labels: { team: 'shop' } }], iterator: 'x' };
  const input = { name: 'projects/acme-dev/topics/{{ iter.x.name }}' };
  const workflow = [{ step: 'topic', loop, action: 'google.pubsub.topics.ensure', input }];
  stacks.cloud.writeText('part.yaml', JSON.stringify({ apiVersion: 'infra/v1', metadata: { name: 'part' }, workflow }));
  stacks.write([{ step: 'part', use: './part.yaml' }]);
  expect((await stacks.json('plan --stack dev')).diagnostics).toContainEqual(
    expect.objectContaining({ code: 'UNUSED_KEY', source: expect.objectContaining({ file: 'part.yaml' }) }),
  );
});

describe('an inventory and an import', () => {
  const network = `${PROJECT}/global/networks/main`;
  const open = rewinding(async () => {
    const cloud = await openProject();
    await applySteps(cloud, [
      google('network', 'compute.networks.ensure', { name: network, autoCreateSubnetworks: false }),
      google('range', 'compute.addresses.ensure', {
        name: `${PROJECT}/global/addresses/services`,
        purpose: 'VPC_PEERING',
        addressType: 'INTERNAL',
        prefixLength: 16,
        network,
      }),
      google('connection', 'servicenetworking.services.connections.ensure', {
        network,
        reservedPeeringRanges: ['services'],
      }),
      google('queue', 'cloudtasks.queues.ensure', { name: `${PROJECT}/locations/europe-west1/queues/mail` }),
    ]);
    cloud.writeText(
      '.config/infra/config.yaml',
      'credentials: { reader: { type: bearer, token_env: INFRA_TEST_TOKEN } }',
    );
    return cloud;
  });
  const list = (cloud: Cloud, verb: string) =>
    cloud.report(`${verb} --from ${PROJECT} --credential reader --endpoint ${cloud.emulator.url}`);

  it('have the private services connection of a network', async () => {
    const cloud = await open();
    cloud.writeText('imported.yaml', (await list(cloud, 'import')).playbook);
    const { steps } = (await cloud.planOf('imported.yaml')).plan;
    expect(steps.filter(({ action }) => action.includes('connections'))).toMatchObject([{ change: 'none' }]);
  });

  it('name the kinds of an API that is off in the quota project, and those inside them, with one warning', async () => {
    const cloud = await open();
    disable(cloud, '^/compute/', 'compute.googleapis.com', 'sandbox');
    const { not_searched, diagnostics } = await list(cloud, 'inventory');
    expect(not_searched).toEqual(
      expect.arrayContaining(['compute.networks', 'servicenetworking.services.connections']),
    );
    expect(diagnostics).toMatchObject([{ code: 'API_DISABLED', hint: expect.stringContaining('--project=sandbox') }]);
    const shown = await cloud.run([
      'inventory',
      '--from',
      PROJECT,
      '--credential',
      'reader',
      '--endpoint',
      cloud.emulator.url,
    ]);
    expect(flat(shown.stdout)).toContain('disabled in the project sandbox');
  });

  it('name all APIs that are off in one warning, with one command', async () => {
    const cloud = await open();
    for (const [api, path] of Object.entries({ compute: '^/compute/', pubsub: '/topics', cloudasset: 'searchAll' }))
      disable(cloud, path, `${api}.googleapis.com`, 'sandbox');
    expect((await list(cloud, 'inventory --kind all')).diagnostics).toMatchObject([
      { code: 'PARTIAL_SEARCH', hint: null },
      {
        code: 'API_DISABLED',
        hint: 'gcloud services enable cloudasset.googleapis.com compute.googleapis.com pubsub.googleapis.com --project=sandbox',
      },
    ]);
  });

  it('name all missing permissions in one warning', async () => {
    const cloud = await open();
    for (const kind of ['topics', 'subscriptions']) {
      const message = `Permission 'pubsub.${kind}.list' denied on resource '${PROJECT}' (or it may not exist).`;
      respond(cloud, `/${kind}`, 403, { error: { code: 403, message } });
    }
    expect((await list(cloud, 'inventory')).diagnostics).toMatchObject([
      { detail: expect.stringContaining('Google denies pubsub.subscriptions.list, pubsub.topics.list.') },
    ]);
  });

  it('keep the other locations if one is refused', async () => {
    const cloud = await open();
    const locations = ['europe-west1', 'me-central2'].map((id) => ({ name: `${PROJECT}/locations/${id}` }));
    respond(cloud, '/locations/-/queues', 400, { error: { code: 400, message: 'Name a location.' } });
    respond(cloud, '/locations$', 200, { locations });
    cloud.deny('/me-central2/');
    expect(await list(cloud, 'inventory --kind cloudtasks.queues')).toMatchObject({
      resources: [{ name: 'mail' }],
      not_searched: expect.arrayContaining(['cloudtasks.queues']),
      diagnostics: [{ detail: expect.stringContaining('locations/me-central2 are not listed') }],
    });
  });

  it('name a location that Google could not reach', async () => {
    const cloud = await open();
    respond(cloud, '/locations/-/queues', 200, { unreachable: ['us-east1'] });
    expect(await list(cloud, 'inventory --kind cloudtasks.queues')).toMatchObject({
      not_searched: expect.arrayContaining(['cloudtasks.queues']),
      diagnostics: [{ detail: expect.stringContaining('could not reach us-east1') }],
    });
  });

  it('go on by lists if the asset search is off in the quota project', async () => {
    const cloud = await open();
    disable(cloud, 'searchAllResources', 'cloudasset.googleapis.com', 'sandbox');
    expect(await list(cloud, 'inventory --kind all')).toMatchObject({
      code: 0,
      not_searched: expect.arrayContaining(['compute.projects.metadata']),
      diagnostics: [{ code: 'PARTIAL_SEARCH' }],
    });
  });
});

it.each([
  ['their-project', 'create'],
  ['acme-logs', 'blocked'],
])('a plan that enables an API in %s, which is off in the quota project, says %s', async (project_id, change) => {
  const cloud = await openProject();
  const enable = google('api', 'serviceusage.services.enable', { project_id, service: 'pubsub.googleapis.com' });
  const orders = google('orders', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/orders` });
  cloud.write({ steps: [enable, { ...orders, depends_on: ['api'] }] });
  disable(cloud, '/topics', 'pubsub.googleapis.com', cloud.projectOf('their-project').name.replace('projects/', ''));
  expect(stepAt((await cloud.plan()).plan, 'orders').change).toBe(change);
});

it('doctor fails if Google denies every read, and only warns if the scope answers', async () => {
  const cloud = await openProject();
  cloud.writeText(
    '.config/infra/config.yaml',
    'credentials: { reader: { type: bearer, token_env: INFRA_TEST_TOKEN } }',
  );
  cloud.deny('organizations:search');
  const line = `doctor --provider google --credential reader --endpoint ${cloud.emulator.url}`;
  const identity = (status: string) =>
    expect.arrayContaining([expect.objectContaining({ name: 'google identity', status })]);
  expect(await cloud.report(line)).toMatchObject({ code: 4, checks: identity('fail') });
  expect(await cloud.report(`${line} --from ${PROJECT}`)).toMatchObject({ code: 0, checks: identity('warn') });
});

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
      stacks.write([{ step: 'source', action: 'google.pubsub.topics.ensure', input: { name: SOURCE } }, user(value)], {
        outputs: { ip: TAKEN },
      });
    write(`at-${TAKEN}`);
    await stacks.confirm('apply --stack base');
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
    const { resources } = await stacks.json('drift --stack base');
    expect(resources).toMatchObject([
      { drift: 'modified', why: expect.stringContaining('The output ip was published with resource.labels.ip') },
      {
        drift: 'modified',
        why: expect.stringContaining('labels was applied with resource.labels.ip of the step source'),
      },
    ]);
    await stacks.confirm('apply --stack base');
    expect((await stacks.run('drift --stack base')).code).toBe(0);
  });

  it('takes no edit of a condition or a filter for a changed result, and finds a new result behind a filter', async () => {
    const { stacks, write, relabel } = await open();
    const chosen = (team: string) => `{{ '${team}' if steps.source.resource.labels.ip else 'nobody' }}`;
    const filtered = (prefix: string) => `${prefix}-{{ steps.source.resource.labels.ip | replace('_', '-') }}`;
    await relabel('source', { ip: 'a_1' });
    for (const template of [chosen, filtered]) {
      write(template('first'));
      await stacks.confirm('apply --stack base');
      write(template('second'));
      const { summary, not_checked } = await stacks.json('drift --stack base');
      expect(summary.modified).toBe(0);
      expect(not_checked).toContainEqual(expect.objectContaining({ reason: 'unread_results' }));
    }
    await relabel('source', { ip: 'a_2' });
    expect((await stacks.json('drift --stack base')).summary.modified).toBe(2);
  });

  it('finds a result that is gone', async () => {
    const { stacks, relabel } = await open();
    await relabel('source', {});
    expect((await stacks.json('drift --stack base')).summary.modified).toBe(2);
  });

  it('finds a result whose new value the field has in another place', async () => {
    const { stacks, relabel } = await open();
    const source = { step: 'source', action: 'google.pubsub.topics.ensure', input: { name: SOURCE } };
    const { input, ...step } = user(TAKEN);
    stacks.write([source, { ...step, input: { ...input, labels: { ...input.labels, standby: 'b1' } } }]);
    await stacks.confirm('apply --stack base');
    await relabel('source', { ip: 'b1' });
    expect((await stacks.json('drift --stack base')).summary.modified).toBe(1);
  });

  it('finds a result that has changed beside a secret', async () => {
    const { stacks, relabel } = await open();
    const attributes = { host: TAKEN, password: 'not-a-real-one' };
    const input = {
      name: 'projects/acme-dev/subscriptions/push',
      topic: SOURCE,
      pushConfig: { pushEndpoint: 'https://shop.example/', attributes },
    };
    stacks.write([
      { step: 'source', action: 'google.pubsub.topics.ensure', input: { name: SOURCE } },
      user('fixed'),
      { step: 'push', action: 'google.pubsub.subscriptions.ensure', input },
    ]);
    await stacks.confirm('apply --stack base');
    expect((await stacks.json('drift --stack base')).summary.modified).toBe(0);
    await relabel('source', { ip: 'b1' });
    expect((await stacks.json('drift --stack base')).summary.modified).toBe(1);
  });

  it('finds a published output that has only a read, whose result has changed', async () => {
    const { stacks, relabel } = await open();
    const read = { step: 'found', action: 'google.pubsub.topics.describe', input: { name: SOURCE } };
    stacks.write([read, user('fixed')], { outputs: { ip: '{{ steps.found.resource.labels.ip }}' } });
    await stacks.confirm('apply --stack base');
    await relabel('source', { ip: 'b1' });
    const { code, output } = await stacks.run('drift --stack base --grants --who');
    expect([code, flat(output)]).toEqual([
      2,
      expect.stringContaining('output:base/ip The output ip was published with resource.labels.ip of the step found'),
    ]);
    await stacks.confirm('apply --stack base');
    expect((await stacks.run('drift --stack base --grants')).output).toContain('No drift:');
  });

  /** Applies the steps as the stack shop. Then base publishes `ip` anew, with b1 for a1. */
  async function republishFor(steps: readonly object[], { isRead = false } = {}) {
    const { cloud, stacks, relabel } = await open();
    if (isRead) {
      const read = { step: 'found', action: 'google.pubsub.topics.describe', input: { name: SOURCE } };
      stacks.write([read], { outputs: { ip: TAKEN.replace('source', 'found') } });
      await stacks.confirm('apply --stack base');
    }
    const base = cloud.readText('app.yaml');
    stacks.write(steps);
    cloud.writeText('shop.yaml', cloud.readText('app.yaml'));
    cloud.writeText('app.yaml', base);
    cloud.writeText('infra.yaml', cloud.readText('infra.yaml').replace('[app.yaml], needs', '[shop.yaml], needs'));
    await stacks.confirm('apply --stack shop');
    await relabel('source', { ip: 'b1' });
    await stacks.confirm('apply --stack base');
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
      const { resources } = await stacks.json(`drift ${selection}`);
      expect(resources.filter(({ drift }: { drift: string }) => drift !== 'in_sync')).toMatchObject([
        {
          urn: expect.stringContaining('topics/taker'),
          drift: 'modified',
          why: 'labels was applied with the output ip of the stack base, which has changed since.',
        },
      ]);
    }
    expect((await stacks.json('drift')).not_checked[0]).toMatchObject({ reason: 'unread_results', count: 1 });
    await stacks.confirm('apply --stack shop --target taker');
    expect((await stacks.run('drift --all --grants')).output).toContain('No drift:');
  });

  it('finds a resource that was applied with the earlier result of a read step of another stack', async () => {
    const stacks = await republishFor([shopTopic('taker', '{{ needs.base.outputs.ip }}')], { isRead: true });
    expect((await stacks.json('drift --stack shop')).resources).toMatchObject([{ drift: 'modified' }]);
  });

  it('finds an output whose new value adds a step', async () => {
    const added = { ...shopTopic('added', 'fixed'), when: "{{ needs.base.outputs.ip == 'b1' }}" };
    const stacks = await republishFor([shopTopic('kept', 'fixed'), added]);
    expect((await stacks.json('drift --stack shop')).resources).toMatchObject([
      { drift: 'in_sync' },
      { urn: 'infra:stacks:output:base/ip', stack: 'shop', drift: 'modified' },
    ]);
  });

  it('stays quiet if the new value of an output changes nothing', async () => {
    const stacks = await republishFor([shopTopic('kept', '{{ needs.base.outputs.ip | length }}x')]);
    expect((await stacks.run('drift --stack shop --grants')).output).toContain('No drift:');
  });

  it('does not take an edit around a result for drift', async () => {
    const { stacks, write } = await open();
    write(`near-${TAKEN}`);
    expect(await stacks.json('drift --stack base --grants')).toMatchObject({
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
    expect((await stacks.run('drift --stack base --grants')).output).not.toContain('does not cover');
    const policy = { bindings: [{ role: 'roles/pubsub.admin', members: ['user:bo@acme.example'] }] };
    await cloud.outOfBand('POST', '/v1/projects/acme-dev/topics/user:setIamPolicy', { policy }, 'pubsub');
    cloud.writeText('app.yaml', cloud.readText('app.yaml').replace('enforce', 'report'));
    expect((await stacks.run('drift --stack base --grants')).output).toMatch(
      /does not cover 1 unrecorded grant \(.*\), nor 1 resource that no step enforces\./,
    );
  });

  it("names an instance group's members as not checked", async () => {
    const cloud = await openProject();
    const name = `${PROJECT}/zones/europe-west1-b/instanceGroups/front`;
    await applySteps(cloud, [google('front', 'compute.instanceGroups.ensure', { name })]);
    const ended = await cloud.run(['drift', 'playbook.yaml']);
    expectExit(ended, 0);
    expect(flat(ended.stdout)).toContain('Not checked: 1 list of members');
  });
});
