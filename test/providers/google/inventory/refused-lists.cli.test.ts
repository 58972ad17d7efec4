import { describe, expect, it } from 'vitest';
import type { Cloud } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../support/cloud/resources.ts';
import { disable, flat, respond } from '../../../support/cloud/responses.ts';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import { atEndpoint } from '../../../support/program/quoted-output.ts';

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
    cloud.writeText('imported.yaml', (await list(cloud, 'import --stack prod')).playbook);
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
        hint: atEndpoint(
          'gcloud services enable cloudasset.googleapis.com compute.googleapis.com pubsub.googleapis.com --project=sandbox',
        ),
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

  it.each([400, 403, 404, 501])('ask each location if the wildcard gets a %i, or else name the kind', async (code) => {
    const cloud = await open();
    const message = "Permission denied on 'locations/-' (or it may not exist).";
    respond(cloud, '/locations/-/queues', code, { error: { code, message } });
    expect((await list(cloud, 'inventory --kind cloudtasks.queues')).not_searched).toContain('cloudtasks.queues');
    respond(cloud, '/locations$', 200, { locations: [{ name: `${PROJECT}/locations/europe-west1` }] });
    expect(await list(cloud, 'inventory --kind cloudtasks.queues')).toMatchObject({
      resources: [{ name: 'mail' }],
      diagnostics: [],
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
