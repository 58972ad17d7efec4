import { rmSync } from 'node:fs';
import { describe, expect, it, test } from 'vitest';
import { stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProjectWith } from '../../../../support/cloud/resources.ts';
import { openIn, openInPlan } from '../../../../support/scenes/open-edits.ts';
import { adopt, revert, unmanagedPaths } from '../../../../support/scenes/watching.ts';
import { backendWith, CLEAR, codesIn, KINDS, Scene } from './support/clearing.ts';

const RESTART = { allow_restart: true };
const ORIGINS = ['created', 'adopted'];
const endpoints = (ipEndpointsConfig: object) => ({ controlPlaneEndpointsConfig: { ipEndpointsConfig } });
const container = (members: object) => ({ template: { containers: [{ image: 'web', ...members }] } });
const network = (ipConfiguration: object) => ({ settings: { tier: 'db-f1-micro', ipConfiguration } });
const PRIVATE = { privateNetwork: 'projects/acme-logs/global/networks/default' };
const peered = (members: object) => ({
  privatePoolV1Config: { networkConfig: { peeredNetwork: PRIVATE.privateNetwork, ...members } },
});
const exported = (...options: object[]) => {
  const nfsExportOptions = options.map((members, at) => ({ ipRanges: [`10.${at}.0.0/16`], ...members }));
  return { fileShares: [{ name: 'home', capacityGb: 1024, nfsExportOptions }] };
};

test.each([
  ['firewall', 'priority', { priority: 0 }],
  ['backend', 'backends', backendWith({ capacityScaler: 0 })],
  ['cdn', 'cdnPolicy', { cdnPolicy: { defaultTtl: 0, requestCoalescing: false } }],
  ['machine', 'scheduling', { scheduling: { automaticRestart: false } }],
  ['machine', 'shieldedInstanceConfig', { shieldedInstanceConfig: { enableSecureBoot: true, enableVtpm: false } }],
  ['bucket', 'softDeletePolicy.retentionDurationSeconds', { softDeletePolicy: { retentionDurationSeconds: 0 } }],
  ['pool', 'management', { management: { autoRepair: false, autoUpgrade: false } }],
  ['cluster', 'releaseChannel', { releaseChannel: { channel: 'RAPID' } }],
  ['cluster', 'loggingService', { loggingService: 'none' }],
  ['cluster', 'shieldedNodes', { shieldedNodes: { enabled: false } }],
  ['cluster', 'addonsConfig.httpLoadBalancing.disabled', { addonsConfig: { httpLoadBalancing: { disabled: true } } }],
  ['service', 'template.containers', container({ resources: { cpuIdle: false, limits: { memory: '1Gi' } } })],
  ['subscription', 'retryPolicy', { retryPolicy: { minimumBackoff: '0s' } }],
] as const)('a reverted edit leaves a %s with the %s of a new one', async (kind, path, edit) => {
  const scene = await Scene.open(kind);
  const fresh = await scene.live(path);
  await scene.apply(edit, kind === 'machine' ? RESTART : {});
  expect(await scene.live(path)).not.toEqual(fresh);
  await scene.apply({}, kind === 'machine' ? RESTART : {});
  expect(await scene.live(path)).toEqual(fresh);
  expect((await scene.plan({})).diagnostics.filter(({ severity }) => severity === 'warning')).toEqual([]);
  expect((await scene.cloud.drift('--strict')).code).toBe(0);
});

test('the plan shows the default, and the request has it', async () => {
  const scene = await Scene.open('firewall', { priority: 0 });
  expect(await scene.plan({})).toMatchObject({ leaves: [{ path: 'priority', actual: 0, desired: 1000 }] });
  const { stdout } = await scene.cloud.run(['plan', 'playbook.yaml']);
  expect(stdout).toMatch(/priority.*0 (→|->) 1000/);
  expect(stdout).not.toContain('stays');
  expect(await scene.apply({})).toEqual([{ priority: 1000 }]);
});

test('a zero that is dropped and not cleared is a dropped field, also where Google omits it', async () => {
  const scene = await Scene.open('pool', { management: { autoRepair: false, autoUpgrade: true } });
  const keep = { dropped_fields: 'keep' };
  expect(await scene.apply({}, keep)).toEqual([]);
  expect(await scene.plan({}, keep)).toMatchObject({ change: 'none', dropped: [{ path: 'management.autoRepair' }] });
  await scene.apply({});
  expect(await scene.live('management')).toEqual({ autoRepair: true, autoUpgrade: true });
});

test.each([
  ['firewall', { priority: 1000, disabled: false }],
  ['network', { autoCreateSubnetworks: false }],
  ['pool', { management: { autoRepair: true, autoUpgrade: true } }],
  ['network', { routingConfig: { routingMode: 'REGIONAL' } }],
  ['pool', { config: { kubeletConfig: { cpuCfsQuota: true, cpuManagerPolicy: 'none' } } }],
  ['pool', { config: { loggingConfig: { variantConfig: { variant: 'DEFAULT' } } } }],
  ['cluster', { releaseChannel: { channel: 'REGULAR' } }],
  ['cluster', { binaryAuthorization: { evaluationMode: 'DISABLED' }, autoscaling: { autoscalingProfile: 'BALANCED' } }],
  ['bucket', { iamConfiguration: { publicAccessPrevention: 'inherited' } }],
  ['machine', { minCpuPlatform: 'Automatic', reservationAffinity: { consumeReservationType: 'ANY_RESERVATION' } }],
  ['machine', { scheduling: { automaticRestart: true, onHostMaintenance: 'MIGRATE' } }],
  ['service', container({ resources: { cpuIdle: true, limits: { cpu: '1', memory: '512Mi' } } })],
  ['subscription', { expirationPolicy: { ttl: '2678400s' } }],
] as const)('a removed line that spelt out the defaults of a %s sends and says nothing', async (kind, fields) => {
  const scene = await Scene.open(kind, fields);
  const { change, diagnostics } = await scene.plan({});
  expect([change, diagnostics.filter(({ severity }) => severity === 'warning')]).toEqual(['none', []]);
});

test('a removed object that does something with its defaults alone is cleared', async () => {
  const scene = await Scene.open('subscription', { retryPolicy: { minimumBackoff: '10s', maximumBackoff: '600s' } });
  await scene.apply({});
  expect(await scene.live('retryPolicy')).toBeUndefined();
});

test('a dropped map gets the defaults of its entries', async () => {
  const scene = await Scene.open('service', container({ resources: { cpuIdle: true, limits: { memory: '1Gi' } } }));
  await scene.apply(container({ resources: { cpuIdle: true } }));
  expect(await scene.live('template.containers')).toMatchObject([{ resources: { limits: { memory: '512Mi' } } }]);
});

test("a free-form map's false is sent when it comes, and removed when it goes", async () => {
  const [bare, flagged] = [{ params: { query: 'SELECT 1' } }, { params: { query: 'SELECT 1', append: false } }];
  const scene = await Scene.open('transfer', bare);
  expect(await scene.apply(flagged)).toEqual([flagged]);
  expect(await scene.apply(bare)).toEqual([bare]);
});

test("a Spot machine's default is not a usual one's", async () => {
  const spot = { provisioningModel: 'SPOT', onHostMaintenance: 'TERMINATE' };
  const scene = await Scene.open('machine', { scheduling: { ...spot, automaticRestart: false } });
  expect(await scene.apply({ scheduling: spot })).toEqual([]);
});

test("somebody else's zero stays when the object around it is dropped", async () => {
  const scene = await Scene.open('cdn', { cdnPolicy: { maxTtl: 7200 } });
  await scene.byHand({ cdnPolicy: { requestCoalescing: false } });
  await scene.apply({});
  expect(await scene.live('cdnPolicy')).toMatchObject({ maxTtl: 86400, requestCoalescing: false });
});

test("an object's content type goes back to that of its extension", async () => {
  const bucket = google('bucket', 'storage.buckets.ensure', KINDS.bucket.input);
  const page = (fields: object) => [
    bucket,
    google('it', 'storage.buckets.objects.ensure', { bucket: 'acme-files', name: 'a.html', content: 'x', ...fields }),
  ];
  const cloud = await openProjectWith(page({ contentType: 'text/plain' }), CLEAR);
  const { writes } = await applySteps(cloud, page({}), CLEAR);
  expect(writes).toMatchObject([{ body: { contentType: expect.stringContaining('text/html') } }]);
});

describe.each(ORIGINS)('of a resource that was %s', (origin) => {
  it.each([
    ['cluster', endpoints({ enabled: true, enablePublicEndpoint: false }), endpoints({ enabled: true })],
    ['cluster', endpoints({ enabled: true, enablePublicEndpoint: false }), {}],
    ['cluster', endpoints({ enabled: false }), {}],
    ['sql', network({ ...PRIVATE, ipv4Enabled: false }), network(PRIVATE)],
  ] as const)('a dropped false whose default opens a %s stays', async (kind, fields, rest) => {
    const scene = await Scene.open(kind, fields, origin);
    expect(await scene.applyOpen(rest)).toEqual([]);
    expect(codesIn(await scene.plan(rest))).toContain('EDIT_OPEN');
  });

  it('a null that opens access is a danger', async () => {
    const scene = await Scene.open('cluster', endpoints({ enablePublicEndpoint: false }), origin);
    expect(await scene.plan(endpoints({ enablePublicEndpoint: null }))).toMatchObject({
      leaves: [{ desired: true }],
      dangers: expect.arrayContaining(['public-access']),
    });
  });

  it.each([
    ['cluster', endpoints({ enabled: false }), endpoints({ enabled: null })],
    ['cluster', endpoints({ enabled: false }), { controlPlaneEndpointsConfig: null }],
    ['firewall', { sourceRanges: ['0.0.0.0/0'], priority: 65000 }, { sourceRanges: ['0.0.0.0/0'] }],
  ] as const)('a clear that opens a %s is a danger', async (kind, fields, rest) => {
    const scene = await Scene.open(kind, fields, origin);
    expect((await scene.plan(rest)).dangers).toContain('public-access');
  });

  it.each([
    ['share', exported({}, { accessMode: 'READ_ONLY' }), exported({}, {}), 'role-gained'],
    ['share', exported({ squashMode: 'ROOT_SQUASH' }), exported({}), 'role-gained'],
    ['workers', peered({ egressOption: 'NO_PUBLIC_EGRESS' }), peered({}), 'protection-off'],
  ] as const)('a clear that loosens a %s is a danger', async (kind, fields, rest, danger) => {
    const scene = await Scene.open(kind, fields, origin);
    expect((await scene.plan(rest)).dangers).toContain(danger);
  });

  it('no expiry is sent, and one that Google starts is a danger', async () => {
    const scene = await Scene.open('subscription', { expirationPolicy: { ttl: '864000s' } }, origin);
    expect(await scene.apply({ expirationPolicy: { ttl: null } })).toMatchObject([
      { subscription: { expirationPolicy: {} } },
    ]);
    expect(await scene.live('expirationPolicy')).toEqual({});
    await scene.apply({ expirationPolicy: {} });
    expect((await scene.plan({})).dangers).toContain('data-expiry');
    expect((await scene.plan({ expirationPolicy: null })).dangers).toContain('data-expiry');
    expect(JSON.stringify(await scene.apply({ expirationPolicy: null }))).not.toContain('2678400');
  });

  it('a revert that needs a restart is blocked until the step allows one', async () => {
    const scene = await Scene.open('machine', { shieldedInstanceConfig: { enableVtpm: false } }, origin);
    expect((await scene.plan({})).change).toBe('blocked');
    expect(codesIn(await scene.plan({}, RESTART))).toContain('RESTARTS');
  });

  it('a revert restarts nothing for the members that nobody edited', async () => {
    const scene = await Scene.open('machine', { scheduling: { automaticRestart: false } }, origin);
    expect(await scene.apply({})).toMatchObject([{ automaticRestart: true }]);
  });

  it('a dropped zero of an immutable field stays, and replaces nothing', async () => {
    const scene = await Scene.open('route', { priority: 0 }, origin);
    expect(await scene.plan({}, { replace: true })).toMatchObject({ change: 'none', dropped: [{ path: 'priority' }] });
  });

  it('the members that a declared object left off come back only if its own create did that', async () => {
    const pool = await Scene.open('pool', { management: { autoUpgrade: false } }, origin);
    await pool.apply({});
    expect(await pool.live('management')).toEqual({
      autoUpgrade: true,
      ...(origin === 'created' && { autoRepair: true }),
    });
  });
});

test('soft delete comes back only with the edit that removes its zero', async () => {
  const scene = await Scene.open('bucket', { softDeletePolicy: { retentionDurationSeconds: 0 } });
  await scene.apply({}, { dropped_fields: 'keep' });
  expect(await scene.applyOpen({})).toEqual([]);
  expect((await scene.plan({})).diagnostics).toMatchObject([
    { code: 'EDIT_OPEN', hint: expect.stringMatching(/^An apply has kept it, so only null/) },
  ]);
  await scene.apply({ softDeletePolicy: null });
  expect(await scene.live('softDeletePolicy.retentionDurationSeconds')).toBe('604800');
});

test('--revert turns off what the baseline lacks, although a new resource has it on', async () => {
  const scene = await Scene.open('pool', { management: { autoRepair: false, autoUpgrade: false } });
  await scene.apply({}, { create_only: ['management'] });
  await scene.apply({});
  await scene.byHand({ management: { autoRepair: true, autoUpgrade: true } }, ':setManagement', 'POST');
  expect(await unmanagedPaths(scene.cloud)).not.toEqual([]);
  await revert(scene.cloud);
  expect(await scene.live('management')).toEqual({});
});

test('--revert puts back a zero that the baseline lacks, and not the default', async () => {
  const scene = await Scene.open('bucket');
  await scene.byHand({ softDeletePolicy: { retentionDurationSeconds: '0' } });
  rmSync(scene.cloud.logFile);
  await adopt(scene.cloud);
  await scene.byHand({ softDeletePolicy: { retentionDurationSeconds: '7776000' } });
  await revert(scene.cloud);
  expect(Number(await scene.live('softDeletePolicy.retentionDurationSeconds'))).toBe(0);
  expect((await scene.cloud.drift('--strict')).code).toBe(0);
});

describe('a request that clears', () => {
  it('names the switch in a merge patch', async () => {
    const scene = await Scene.open('subnet', { logConfig: { enable: true } });
    expect(await scene.apply({})).toMatchObject([{ logConfig: { enable: false } }]);
  });

  it('frees a static address, which an update of the access config would keep', async () => {
    const nic = (access: object) => ({
      networkInterfaces: [{ network: 'global/networks/default', accessConfigs: [access] }],
    });
    const scene = await Scene.open('machine', nic({ natIP: '203.0.113.7' }));
    await scene.apply(nic({}));
    expect(JSON.stringify(await scene.live('networkInterfaces'))).toMatch(/"natIP":"(?!203\.0\.113\.7")/);
  });

  it('names the switch for a method that keeps what it is not given', async () => {
    const open = { controlPlaneEndpointsConfig: { dnsEndpointConfig: { allowExternalTraffic: true } } };
    const scene = await Scene.open('cluster', open);
    expect(await scene.apply({})).toMatchObject([
      { update: { desiredControlPlaneEndpointsConfig: { dnsEndpointConfig: { allowExternalTraffic: false } } } },
    ]);
  });

  it('names such a switch at any depth', async () => {
    const scene = await Scene.open('cluster', endpoints({ authorizedNetworksConfig: { enabled: true } }));
    await scene.apply({});
    const path = 'controlPlaneEndpointsConfig.ipEndpointsConfig.authorizedNetworksConfig.enabled';
    expect(await scene.live(path)).not.toBe(true);
  });

  it('blocks no step if its method has no empty value', async () => {
    const scene = await Scene.open('pool', { config: { maxRunDuration: '3600s' } });
    expect(await scene.plan({ config: {} })).toMatchObject({
      change: 'none',
      dropped: [{ path: 'config.maxRunDuration' }],
    });
  });

  it('is not sent where it would mean something else than the default', async () => {
    const monitoringConfig = { componentConfig: { enableComponents: ['SYSTEM_COMPONENTS'] } };
    const scene = await Scene.open('cluster', { monitoringConfig });
    expect(await scene.apply({})).toEqual([]);
    expect(codesIn(await scene.plan({}))).toEqual(['FIELD_DROPPED']);
  });
});

describe.each([
  ['a dropped value that is not the default', { priority: 0 }, {}, 'priority'],
  ['a null', { priority: 900 }, { priority: null }, 'priority'],
  ['a dropped list', { targetTags: ['web'] }, {}, 'targetTags'],
])('%s that Google keeps', (_, before, after, path) => {
  async function openIgnored() {
    const scene = await Scene.open('firewall', before);
    await scene.ignoreNextUpdate();
    scene.edit(after);
    const { report } = await scene.cloud.converge();
    expect([stepAt(report, 'it').outcome, openIn(report)]).toEqual(['changed', [path]]);
    expect(codesIn(stepAt(report, 'it'))).toEqual(['EDIT_OPEN']);
    return scene;
  }

  it('leaves its edit open, and is not sent with another edit', async () => {
    const scene = await openIgnored();
    expect(await scene.plan(after)).toMatchObject({ change: 'none' });
    scene.edit({ ...after, description: 'new' });
    scene.cloud.resetRequests();
    await scene.cloud.converge();
    const writes = scene.cloud.emulator.requests.filter(({ method }) => method === 'PATCH');
    expect(writes.map(({ body }) => body)).toEqual([{ description: 'new' }]);
    expect(await openInPlan(scene.cloud)).toEqual([path]);
  });

  it('is sent again by a new revision', async () => {
    const scene = await openIgnored();
    expect(await scene.apply(after, { revision: 2 })).toEqual([{ [path]: path === 'priority' ? 1000 : null }]);
    expect(await openInPlan(scene.cloud)).toEqual([]);
  });
});

test('a removed secret that Google keeps stays hidden, and is not cleared again', async () => {
  const scene = await Scene.open('firewall');
  const env = { NOTE_PASSWORD: 'canary-secret' };
  scene.cloud.writeText('.config/infra/config.yaml', 'expose_env: [NOTE_PASSWORD]');
  const run = (...argv: string[]) => scene.cloud.run([...argv, 'playbook.yaml', '--format', 'json'], env);
  const applyWithSecret = async () => run('apply', '--confirm', JSON.parse((await run('plan')).stdout).digest);
  scene.edit({ description: '{{ env.NOTE_PASSWORD }}' });
  expect((await applyWithSecret()).code).toBe(0);
  await scene.ignoreNextUpdate();
  scene.edit({});
  await applyWithSecret();
  expect(await scene.live('description')).toBe('canary-secret');
  expect(await scene.apply({ disabled: true })).toEqual([{ disabled: true }]);
  const { stdout } = await scene.cloud.run(['plan', 'playbook.yaml', '-v', '--format', 'json']);
  scene.edit({ disabled: true, description: 'plain' });
  const overwriting = await scene.cloud.run(['plan', 'playbook.yaml']);
  expect(overwriting.stdout).toContain('description');
  expect(stdout + overwriting.stdout + scene.cloud.readText('.infra/eventlog.jsonl')).not.toContain('canary');
});
