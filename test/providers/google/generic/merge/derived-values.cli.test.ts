import { describe, expect, it } from 'vitest';
import type { Cloud } from '../../../../support/cloud/google.ts';
import { expectExit } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, PROJECT } from '../../../../support/cloud/resources.ts';
import { rewinding } from '../../../../support/cloud/shared-set-up.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';

const IN_REGION = 'locations/europe-west1';
const serviceAccountEmail = 'caller@acme-logs.iam.gserviceaccount.com';
const [OLD, NEW] = ['https://api.acme.example/run', 'https://reports.acme.example/run'];

const said = ({ diagnostics }: { diagnostics: readonly { code: string; detail: string }[] }) =>
  diagnostics
    .filter(({ code }) => code === 'FIELD_FOLLOWS' || code === 'FIELD_LEFT_BEHIND')
    .map(({ detail }) => detail);
const expectNoDrift = async (cloud: Cloud) => expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);

describe("a job's audience", () => {
  const calling = (uri: string, token = {}) => ({
    schedule: '0 3 * * *',
    httpTarget: { uri, oidcToken: { serviceAccountEmail, ...token } },
  });
  const open = rewinding(() => openWorkload('cloudscheduler.jobs', `${IN_REGION}/jobs/nightly`, calling(OLD)));
  const sentWith = (audience: string) => [{ httpTarget: { uri: NEW, oidcToken: { audience } } }];

  it('follows its address, and the plan says so', async () => {
    const { cloud, plan, apply } = await open();
    const step = await plan(calling(NEW));
    expect(said(step)).toEqual([`httpTarget.oidcToken.audience follows httpTarget.uri: ${OLD} → ${NEW}`]);
    expect(step.dangers).toEqual([]);
    expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toContain('audience follows');
    expect((await apply(calling(NEW))).bodies).toMatchObject(sentWith(NEW));
    await expectNoDrift(cloud);
  });

  it('follows an address that is unknown until apply', async () => {
    const { cloud } = await open();
    const { plan, writes } = await applySteps(cloud, [
      google('web', 'run.services.ensure', { name: `${PROJECT}/${IN_REGION}/services/web`, ...container({}) }),
      google('it', 'cloudscheduler.jobs.ensure', {
        name: `${PROJECT}/${IN_REGION}/jobs/nightly`,
        ...calling('{{ steps.web.resource.uri }}'),
      }),
    ]);
    expect(plan.steps.flatMap(said)).toEqual([expect.stringContaining('audience follows')]);
    const audience = expect.stringMatching(/^https:.*run\.app$/);
    expect(writes.at(-1)?.body).toMatchObject({ httpTarget: { uri: audience, oidcToken: { audience } } });
  });

  it('stays while the address does', async () => {
    expect(said(await (await open()).plan({ schedule: '0 4 * * *' }))).toEqual([]);
  });

  it('stays if a step has declared it, although it equals the old address', async () => {
    const { apply } = await open();
    await apply(calling(OLD, { audience: OLD }));
    await apply({ ...calling(OLD), description: 'later' });
    expect((await apply(calling(NEW))).bodies).toMatchObject(sentWith(OLD));
  });

  it('stays if it is under create_only', async () => {
    const tool = { create_only: ['httpTarget.oidcToken.audience'] };
    expect((await (await open()).apply(calling(NEW), tool)).bodies).toMatchObject(sentWith(OLD));
  });

  it('stays if it is another value', async () => {
    const { apply } = await open();
    await apply(calling(OLD, { audience: 'reports' }));
    await apply(calling(OLD), { create_only: ['httpTarget.oidcToken.audience'] });
    await apply(calling(OLD));
    expect((await apply(calling(NEW))).bodies).toMatchObject(sentWith('reports'));
  });

  it("is Google's own under null", async () => {
    const { plan, apply } = await open();
    expect(await plan(calling(OLD, { audience: null }))).toMatchObject({ change: 'none' });
    expect(JSON.stringify((await apply(calling(NEW, { audience: null }))).bodies)).not.toContain(OLD);
  });
});

it("keeps a subscription's audience, which only a person sets, and warns", async () => {
  const pushing = (pushEndpoint: string, token = {}) => ({
    topic: 'projects/acme-logs/topics/orders',
    pushConfig: { pushEndpoint, oidcToken: { serviceAccountEmail, ...token } },
  });
  const { plan, apply } = await openWorkload(
    'pubsub.subscriptions',
    'subscriptions/push',
    pushing(OLD, { audience: OLD }),
  );
  await apply(pushing(OLD), { create_only: ['pushConfig.oidcToken.audience'] });
  await apply(pushing(OLD));
  expect(said(await plan(pushing(NEW)))).toEqual([expect.stringContaining('the update keeps it')]);
  expect((await apply(pushing(NEW))).bodies).toMatchObject([
    { subscription: { pushConfig: { oidcToken: { audience: OLD } } } },
  ]);
});

const sized = (serviceConfig: object) => ({ buildConfig: { runtime: 'nodejs22' }, serviceConfig });
const container = (more: object) => ({ template: { containers: [{ image: 'web:1', ...more }] } });

it.each([
  {
    kind: 'cloudfunctions.functions',
    name: `${IN_REGION}/functions/resize`,
    first: sized({ availableMemory: '256M' }),
    edit: sized({ availableMemory: '2Gi' }),
    sent: { serviceConfig: { availableCpu: '1' } },
  },
  {
    kind: 'monitoring.uptimeCheckConfigs',
    name: '',
    first: { name: undefined, parent: 'projects/acme-logs', displayName: 'Shop', httpCheck: { path: '/' } },
    edit: { httpCheck: { path: '/', useSsl: true } },
    sent: { httpCheck: { port: 443 } },
  },
  {
    kind: 'run.services',
    name: `${IN_REGION}/services/web`,
    first: container({}),
    edit: container({ ports: [{ containerPort: 3000 }] }),
    sent: container({ startupProbe: { tcpSocket: { port: 3000 } } }),
  },
  {
    kind: 'run.services',
    name: `${IN_REGION}/services/web`,
    first: container({}),
    edit: container({ resources: { limits: { cpu: '500m' } } }),
    sent: { template: { maxInstanceRequestConcurrency: 1 } },
  },
  {
    kind: 'alloydb.clusters.instances',
    name: `${IN_REGION}/clusters/main/instances/primary`,
    first: { instanceType: 'PRIMARY', machineConfig: { cpuCount: 2 } },
    edit: { machineConfig: { cpuCount: 4 } },
    sent: { machineConfig: { machineType: 'n2-highmem-4' } },
  },
  {
    kind: 'alloydb.clusters.instances',
    name: `${IN_REGION}/clusters/main/instances/primary`,
    first: { instanceType: 'PRIMARY', machineConfig: { machineType: 'n2-highmem-2' } },
    edit: { machineConfig: { machineType: 'c4a-highmem-8-lssd' } },
    sent: { machineConfig: { cpuCount: 8 } },
  },
  {
    kind: 'compute.healthChecks',
    name: 'global/healthChecks/web',
    first: { httpHealthCheck: { requestPath: '/up' } },
    edit: { httpHealthCheck: { requestPath: '/up', portSpecification: 'USE_SERVING_PORT' } },
    sent: { httpHealthCheck: { port: null } },
  },
])('an edit of $kind also sends $sent', async ({ kind, name, first, edit, sent }) => {
  const { cloud, plan, apply } = await openWorkload(kind, name, first);
  expect(said(await plan(edit))).toEqual([expect.stringContaining(' follows ')]);
  expect((await apply(edit)).bodies).toMatchObject([sent]);
  await expectNoDrift(cloud);
});

it("keeps a function's processors that somebody has chosen", async () => {
  const name = `${IN_REGION}/functions/resize`;
  const { cloud, apply } = await openWorkload('cloudfunctions.functions', name, sized({ availableMemory: '256M' }));
  const chosen = { serviceConfig: { availableCpu: '1' } };
  await cloud.outOfBand('PATCH', `/v2/${PROJECT}/${name}?updateMask=serviceConfig.availableCpu`, chosen);
  expect((await apply(sized({ availableMemory: '512M' }))).bodies).toMatchObject([chosen]);
});
