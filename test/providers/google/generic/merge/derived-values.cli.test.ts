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

const JOB = `/v1/${PROJECT}/${IN_REGION}/jobs/nightly`;
const secret = (key: string) => `{{ '${OLD}?k=${key}' | secret }}`;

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
    const keep = { dropped_fields: 'keep' };
    await apply(calling(OLD, { audience: OLD }));
    await apply({ ...calling(OLD), description: 'later' }, keep);
    expect((await apply(calling(NEW), keep)).bodies).toMatchObject(sentWith(OLD));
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

  it('follows back if somebody has changed it together with the address', async () => {
    const { cloud, apply } = await open();
    await cloud.outOfBand('PATCH', `${JOB}?updateMask=httpTarget`, calling(NEW), 'cloudscheduler');
    expect((await apply(calling(OLD))).bodies).toMatchObject([{ httpTarget: { oidcToken: { audience: OLD } } }]);
    await expectNoDrift(cloud);
  });

  it('follows in a job that the stack has found', async () => {
    const { cloud, apply } = await open();
    await cloud.outOfBand(
      'POST',
      `/v1/${PROJECT}/${IN_REGION}/jobs`,
      { name: `${JOB.slice(4)}-2`, ...calling(OLD) },
      'cloudscheduler',
    );
    const name = `${JOB.slice(4)}-2`;
    await applySteps(cloud, [google('it', 'cloudscheduler.jobs.ensure', { name, ...calling(OLD) })]);
    expect((await apply({ name, ...calling(NEW) })).bodies).toMatchObject(sentWith(NEW));
  });

  it('is hidden if the old address was secret', async () => {
    const { cloud, plan, apply } = await open();
    await apply(calling(secret('first')));
    const step = await plan(calling(NEW));
    expect(said(step)).toEqual([expect.stringContaining(`"***redacted***" → ${NEW}`)]);
    expect(JSON.stringify(step)).not.toContain('?k=');
    await apply(calling(NEW));
    expect((await cloud.run(['show', 'it', '--stack', 'prod'])).stdout).toContain(`audience: ${NEW}`);
  });

  it("is Google's own under null", async () => {
    const { plan, apply } = await open();
    expect(await plan(calling(OLD, { audience: null }))).toMatchObject({ change: 'none', diagnostics: [] });
    expect(JSON.stringify((await apply(calling(NEW, { audience: null }))).bodies)).not.toContain(OLD);
  });
});

const pushing = (pushEndpoint: string, token = {}) => ({
  topic: 'projects/acme-logs/topics/orders',
  pushConfig: { pushEndpoint, oidcToken: { serviceAccountEmail, ...token } },
});

it('never shows an audience that a secret endpoint has left behind', async () => {
  const { cloud, apply } = await openWorkload('pubsub.subscriptions', 'subscriptions/push', pushing(secret('first')));
  const audience = `${OLD}?k=first`;
  const edit = { subscription: pushing(audience, { audience }), updateMask: 'pushConfig' };
  await cloud.outOfBand('PATCH', `/v1/${PROJECT}/subscriptions/push`, edit, 'pubsub');
  for (const endpoint of [secret('second'), NEW, OLD]) {
    await apply(pushing(endpoint));
    const { stdout } = await cloud.run(['drift', 'playbook.yaml', '--strict', '--format', 'json']);
    expect(stdout).toContain('oidcToken.audience');
    expect(stdout).not.toContain('?k=');
  }
});

it("keeps a subscription's audience, which only a person sets, and warns", async () => {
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

describe("a service's concurrency", () => {
  const name = `${IN_REGION}/services/web`;
  const withCpu = (cpu: string) => container({ resources: { limits: { cpu } } });
  const open = rewinding(() => openWorkload('run.services', name, withCpu('1')));
  async function setByHand(cloud: Cloud, maxInstanceRequestConcurrency: number) {
    const path = `/v2/${PROJECT}/${name}`;
    const live = (await cloud.outOfBand('GET', path, undefined, 'run')) as { template: object };
    await cloud.outOfBand(
      'PATCH',
      path,
      { ...live, template: { ...live.template, maxInstanceRequestConcurrency } },
      'run',
    );
  }

  it('follows there and back, and --brief names it', async () => {
    const { cloud, plan, apply } = await open();
    await apply(withCpu('0.5'));
    await plan(withCpu('1'));
    expect((await cloud.run(['plan', 'playbook.yaml', '--brief'])).stdout).toContain('maxInstanceRequestConcurrency');
    expect((await apply(withCpu('1'))).bodies).toMatchObject([{ template: { maxInstanceRequestConcurrency: 80 } }]);
    await expectNoDrift(cloud);
  });

  it('makes a plan stale once it would no longer follow as shown', async () => {
    const { cloud, plan } = await open();
    const following = await plan(withCpu('0.5'));
    await setByHand(cloud, 1);
    const refused = await cloud.run(['apply', 'playbook.yaml', '--confirm', following.digest ?? '']);
    expectExit(refused, 5);
    expect(refused.stdout + refused.stderr).toMatch(/follows +\S*template.maxInstanceRequestConcurrency/);
  });

  it.each([false, true])('stays as somebody has set it, there and back (accepted: %s)', async (isAccepted) => {
    const { cloud, plan, apply } = await open();
    await setByHand(cloud, 1);
    if (isAccepted) {
      const adopt = ['adopt', 'playbook.yaml', '--format', 'json'];
      const { digest } = JSON.parse((await cloud.run(adopt)).stdout);
      expectExit(await cloud.run([...adopt, '--confirm', digest]), 0);
      await expectNoDrift(cloud);
    }
    await apply(withCpu('0.5'));
    expect(said(await plan(withCpu('1')))).toEqual([expect.stringContaining('the update keeps it')]);
    expect((await apply(withCpu('1'))).bodies).toMatchObject([{ template: { maxInstanceRequestConcurrency: 1 } }]);
  });
});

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
    kind: 'run.services',
    name: `${IN_REGION}/services/web`,
    first: container({ name: 'app' }),
    edit: container({ name: 'app', ports: [{ containerPort: 4000 }] }),
    sent: container({ startupProbe: { tcpSocket: { port: 4000 } } }),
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

describe("a service's concurrency of 0, which asks for the default", () => {
  const limited = (cpu: string, maxInstanceRequestConcurrency: number) => ({
    template: {
      maxInstanceRequestConcurrency,
      containers: [{ image: 'gcr.io/acme-logs/web', resources: { limits: { cpu } } }],
    },
  });
  const open = (fields: ReturnType<typeof limited>) =>
    openWorkload('run.services', `${IN_REGION}/services/web`, fields);

  it.each(['1', '2'])('is in effect after a create and after an update, with %s processors', async (cpu) => {
    const { cloud, apply } = await open(limited(cpu, 0));
    await expectNoDrift(cloud);
    expect((await apply(limited(cpu, 10))).bodies).toHaveLength(1);
    expect((await apply(limited(cpu, 0))).bodies).toHaveLength(1);
    await expectNoDrift(cloud);
  });

  it('follows the processors', async () => {
    const { apply } = await open(limited('1', 0));
    expect((await apply(limited('500m', 0))).bodies).toMatchObject([
      { template: { maxInstanceRequestConcurrency: 1 } },
    ]);
  });
});
