import { describe, expect, it } from 'vitest';
import { ACCOUNT, type Cloud, expectExit, ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { enable, google, project } from '../../support/cloud/playbooks.ts';
import { destroyAll } from '../../support/cloud/resources.ts';

const [DNS, PUBSUB] = ['dns.googleapis.com', 'pubsub.googleapis.com'];
const urnOf = (api: string, id = 'acme-web') => `google:serviceusage:service:${id}/${api}`;
const apis = (...services: readonly string[]) => enable('apis', { project_id: 'acme-web', services });
const TOPIC = google('orders', 'pubsub.topics.ensure', { name: 'projects/acme-web/topics/orders' });

/** The project exists, and has the `enabled` APIs before the stack's first apply. */
async function openWithApis(enabled: readonly string[] = []): Promise<Cloud> {
  const cloud = await openCloudInside({
    seed: { projects: [{ projectId: 'acme-web', parent: ORG, billingAccountName: ACCOUNT, services: [...enabled] }] },
  });
  cloud.declare([apis(DNS, PUBSUB), TOPIC]);
  await cloud.applied();
  cloud.resetRequests();
  return cloud;
}

async function ownedIn(cloud: Cloud): Promise<readonly string[]> {
  return (await cloud.json('log owned')).owned.map(({ urn }: { urn: string }) => urn);
}

const disables = (cloud: Cloud) => cloud.writes.filter((request) => request.endsWith(':disable'));
const textOf = async (cloud: Cloud, line: string) => (await cloud.run(line.split(' '))).stdout.replace(/\s+/g, ' ');

describe.each([
  ['enabled', [], false],
  ['found', [DNS, PUBSUB], false],
  ['adopted', [DNS, PUBSUB], true],
])('an API that the stack has %s', (_, enabled, adopts) => {
  async function opened(): Promise<Cloud> {
    const cloud = await openWithApis(enabled);
    if (adopts) await cloud.confirm('adopt playbook.yaml --include-found');
    return cloud;
  }

  it('stays enabled in a prune, also while a step uses it', async () => {
    const cloud = await opened();
    cloud.declare([TOPIC]);
    const { steps } = await cloud.applied();
    expect(steps.filter(({ record }) => record === 'release').map(({ urn }) => urn)).toEqual([
      urnOf(DNS),
      urnOf(PUBSUB),
    ]);
    expect(cloud.writes).toEqual([]);
    expect(await ownedIn(cloud)).toEqual([expect.stringContaining('topics/orders')]);
    expectExit(await cloud.plan('--detailed-exitcode'), 0);
  });

  it('stays enabled in a destroy, which exits 0 each time', async () => {
    const cloud = await opened();
    expectExit(await destroyAll(cloud), 0);
    expect(await ownedIn(cloud)).toEqual([]);
    expect(await textOf(cloud, 'destroy playbook.yaml')).toContain('2 left alone');
    expectExit(await destroyAll(cloud), 0);
    expect(cloud.writes).toEqual(['DELETE /v1/projects/acme-web/topics/orders']);
    expect(cloud.enabledServices('acme-web')).toEqual(expect.arrayContaining([DNS, PUBSUB]));
  });
});

it('says so in the plan and in the result, and the digest covers the end of the claim', async () => {
  const cloud = await openWithApis();
  cloud.declare([apis(PUBSUB), TOPIC]);
  const { plan } = await cloud.plan();
  const shown = await textOf(cloud, 'plan playbook.yaml');
  expect(shown).toContain(`left enabled, stop managing it: API ${DNS} of project acme-web`);
  expect(shown).not.toMatch(/disabl/i);
  expect((await cloud.plan('--no-prune')).plan.digest).not.toBe(plan.digest);
  expect(await textOf(cloud, `apply playbook.yaml --confirm ${plan.digest}`)).toContain('1 left enabled');
});

it('records an API as gone that somebody has disabled', async () => {
  const cloud = await openWithApis();
  await cloud.outOfBand('POST', `/v1/projects/acme-web/services/${DNS}:disable`, {});
  cloud.declare([apis(PUBSUB), TOPIC]);
  expect(stepAt(await cloud.applied(), urnOf(DNS))).toMatchObject({ outcome: 'absent', record: 'tombstone' });
});

it('ends the claim on a leftover without --prune', async () => {
  const cloud = await openWithApis();
  cloud.declare([apis(PUBSUB), TOPIC]);
  await cloud.applied('--no-prune');
  expect(await ownedIn(cloud)).toContain(urnOf(DNS));
  await cloud.applied();
  expect(await ownedIn(cloud)).not.toContain(urnOf(DNS));
  expectExit(await cloud.plan('--detailed-exitcode'), 0);
});

it('holds the end of the claim in a playbook that only reports', async () => {
  const cloud = await openWithApis();
  cloud.declare([apis(PUBSUB), TOPIC], { reconcile: 'report' });
  for (const flags of ['', ' --prune']) {
    const shown = await textOf(cloud, `plan playbook.yaml${flags}`);
    expect(shown).toContain(`would stop managing API ${DNS}`);
    expect(shown).not.toMatch(/disabl/i);
  }
  expect((await cloud.converge('--prune')).code).toBe(2);
  expect(await ownedIn(cloud)).toContain(urnOf(DNS));
});

it.each(['pr-1', 'retired'])('stays enabled when the stack %s is destroyed from the log', async (stack) => {
  const cloud = await openCloudInside({
    seed: { projects: [{ projectId: 'acme-web', parent: ORG, billingAccountName: ACCOUNT }] },
  });
  const listing = (name: string) => `playbooks: [playbook.yaml]\nstacks: { ${name}: {}, "pr-*": { ephemeral: true } }`;
  cloud.writeText('infra.yaml', listing('retired'));
  cloud.write({ steps: [apis(DNS, PUBSUB), TOPIC] });
  await cloud.applied('--stack', stack);
  cloud.writeText('infra.yaml', listing('prod'));
  await cloud.confirm(`destroy --stack ${stack}`);
  expect(await ownedIn(cloud)).toEqual([]);
  expect(disables(cloud)).toEqual([]);
});

it('stays out of a clean-up, whose hint ends the claim', async () => {
  const cloud = await openWithApis();
  cloud.declare([apis(PUBSUB)]);
  const report = await cloud.json('orphans playbook.yaml --plan-destroy clean-up.yaml');
  await cloud.confirm('apply clean-up.yaml');
  expect(cloud.writes).toEqual(['DELETE /v1/projects/acme-web/topics/orders']);
  const { hint } = report.diagnostics.find(({ code }: { code: string }) => code === 'API_NOT_DISABLED');
  await cloud.confirm(hint.replace(/.*infra /, ''));
  expect(await ownedIn(cloud)).toEqual([urnOf(PUBSUB)]);
});

describe("an API of the stack's own project", () => {
  async function inOwnProject(keys = {}): Promise<Cloud> {
    const cloud = await openCloudInside();
    cloud.declare([project('web', { project_id: 'acme-web', parent: ORG }, keys), apis(PUBSUB)]);
    await cloud.applied();
    cloud.resetRequests();
    return cloud;
  }

  it('goes with the project', async () => {
    const cloud = await inOwnProject({ protect: false });
    expectExit(await destroyAll(cloud), 0);
    expect(cloud.writes).toEqual([expect.stringMatching(/^DELETE \/v3\/projects\//)]);
    expect(await ownedIn(cloud)).toEqual([]);
  });

  it('is deleted by the clean-up that deletes the project', async () => {
    const cloud = await inOwnProject({ protect: false });
    cloud.declare([google('other', 'cloudresourcemanager.folders.ensure', { display_name: 'other', parent: ORG })]);
    await cloud.run(['orphans', 'playbook.yaml', '--plan-destroy', 'clean-up.yaml']);
    await cloud.confirm('apply clean-up.yaml');
    expect(cloud.projectOf('acme-web').state).toBe('DELETE_REQUESTED');
    expect(await ownedIn(cloud)).toEqual([]);
  });

  it('stays owned while the project is held as protected', async () => {
    const cloud = await inOwnProject();
    expectExit(await destroyAll(cloud), 2);
    expect(await ownedIn(cloud)).toContain(urnOf(PUBSUB));
    expect(await textOf(cloud, 'destroy playbook.yaml -v')).not.toMatch(/would disable/);
  });
});

it("is disabled by the prune and the destroy of NoETL's playbook", async () => {
  const cloud = await openWithApis();
  const asNoetl = (steps: Parameters<Cloud['declare']>[0]) => {
    cloud.declare(steps);
    cloud.switchToNoetl();
  };
  asNoetl([apis(PUBSUB), TOPIC]);
  await cloud.applied('--prune');
  expectExit(await destroyAll(cloud), 0);
  expect(disables(cloud)).toEqual([DNS, PUBSUB].map((api) => `POST /v1/projects/acme-web/services/${api}:disable`));
});
