import { describe, expect, it } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { type Cloud, codesOf, expectExit, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

const STARS = '******';
const SECRET = 'made-up-token-00009684';

const bodiesOf = (cloud: Cloud) => JSON.stringify(cloud.emulator.requests.filter(({ method }) => method !== 'GET'));

/** Plans and applies with the secret in `TOKEN`. */
async function applyWithToken(cloud: Cloud): Promise<void> {
  cloud.writeText('.config/infra/config.yaml', 'expose_env: [TOKEN]\n');
  const run = (...argv: string[]) => cloud.run([...argv, 'playbook.yaml', '--format', 'json'], { TOKEN: SECRET });
  const planned = await run('plan');
  expectExit(planned, 0);
  cloud.resetRequests();
  expectExit(await run('apply', '--confirm', JSON.parse(planned.stdout).digest), 0);
}

describe('a channel whose token the step does not declare', () => {
  const channel = (labels: JsonObject, input = {}, tool = {}) =>
    google(
      'ops',
      'monitoring.notificationChannels.ensure',
      { parent: PROJECT, displayName: 'Ops', type: 'slack', labels, ...input },
      tool,
    );

  async function adopted(): Promise<Cloud> {
    const cloud = await openProject();
    const live = { displayName: 'Ops', type: 'slack', labels: { channel_name: '#ops', auth_token: SECRET } };
    await cloud.outOfBand('POST', `/v3/${PROJECT}/notificationChannels`, live, 'monitoring');
    cloud.declare([channel({ channel_name: '#ops' })]);
    await cloud.confirm('adopt playbook.yaml');
    return cloud;
  }

  it('is blocked by an edit of another label, and the hint names both ways on', async () => {
    const cloud = await adopted();
    cloud.declare([channel({ channel_name: '#alerts' })]);
    expect(stepAt((await cloud.plan()).plan, 'ops').diagnostics).toMatchObject([
      {
        code: 'VALUE_MASKED',
        detail: expect.stringContaining('labels.auth_token'),
        hint: expect.stringMatching(/env\.NAME.*create_only: \[labels\.channel_name\]/),
      },
    ]);
  });

  it('gets that edit once the step has the token', async () => {
    const cloud = await adopted();
    cloud.declare([channel({ channel_name: '#alerts', auth_token: '{{ env.TOKEN }}' })]);
    await applyWithToken(cloud);
    expect(bodiesOf(cloud)).toContain(SECRET);
    expect(bodiesOf(cloud)).toContain('#alerts');
  });

  it('repeats a token under create_only, and not its stars', async () => {
    const cloud = await adopted();
    const labels = { channel_name: '#alerts', auth_token: '{{ env.TOKEN }}' };
    cloud.declare([channel(labels, {}, { create_only: ['labels.auth_token'] })]);
    await applyWithToken(cloud);
    expect(bodiesOf(cloud)).toContain(SECRET);
  });

  it('sends nothing if the edited label is under create_only', async () => {
    const cloud = await adopted();
    const step = channel({ channel_name: '#alerts' }, {}, { create_only: ['labels.channel_name'] });
    expect((await applySteps(cloud, [step])).writes).toEqual([]);
  });

  it('gets an edit outside its labels', async () => {
    const cloud = await adopted();
    const { writes } = await applySteps(cloud, [channel({ channel_name: '#ops' }, { description: 'Pages' })]);
    expect(JSON.stringify(writes)).toContain('Pages');
    expect(JSON.stringify(writes)).not.toContain('***');
  });
});

describe('an uptime check with masked headers', () => {
  const CHECK = {
    displayName: 'shop',
    timeout: '10s',
    monitoredResource: { type: 'uptime_url', labels: { host: '203.0.113.7', project_id: 'acme-logs' } },
  };
  const HTTP = { path: '/health', requestMethod: 'GET', maskHeaders: true };
  const check = (http: JsonObject, tool = {}) =>
    google(
      'it',
      'monitoring.uptimeCheckConfigs.ensure',
      { parent: PROJECT, ...CHECK, httpCheck: { ...HTTP, ...http } },
      tool,
    );

  /** Somebody made the check, and a read has stars for these headers and for the password. */
  async function found(names: readonly string[]): Promise<Cloud> {
    const cloud = await openProject();
    const headers = Object.fromEntries(names.map((name) => [name, STARS]));
    const httpCheck = { ...HTTP, headers, authInfo: { username: 'probe', password: STARS } };
    await cloud.outOfBand('POST', `/v3/${PROJECT}/uptimeCheckConfigs`, { ...CHECK, httpCheck }, 'monitoring');
    return cloud;
  }

  async function adopted(names: readonly string[], http: JsonObject, tool = {}): Promise<Cloud> {
    const cloud = await found(names);
    cloud.declare([check(http, tool)]);
    await cloud.confirm('adopt playbook.yaml');
    return cloud;
  }

  it('compares a header with its last applied value', async () => {
    const cloud = await adopted(['Host'], { headers: { Host: 'old.example' } });
    const { change, diagnostics } = stepAt((await cloud.plan()).plan, 'it');
    expect(change).toBe('none');
    expect(diagnostics).toMatchObject([
      { detail: 'httpCheck.headers.Host: write-only, compared with the last applied value' },
    ]);
    const { writes } = await applySteps(cloud, [check({ headers: { Host: 'new.example' } })]);
    expect(JSON.stringify(writes)).toContain('new.example');
  });

  it('sends a header again for a new revision', async () => {
    const cloud = await openProject();
    const step = (revision: number) => check({ headers: { Host: 'old.example' } }, { revision });
    await applySteps(cloud, [step(1)]);
    expect(JSON.stringify((await applySteps(cloud, [step(2)])).writes)).toContain('old.example');
  });

  it('says that a secret header is not compared', async () => {
    const cloud = await found(['Authorization']);
    cloud.writeText('.config/infra/config.yaml', 'expose_env: [TOKEN]\n');
    cloud.declare([check({ headers: { Authorization: '{{ env.TOKEN }}' } })]);
    const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--format', 'json'], { TOKEN: SECRET });
    expect(stdout).toContain('httpCheck.headers.Authorization: write-only, not compared');
  });

  it('leaves the stars outside the mask out of the request', async () => {
    const cloud = await adopted(['Host'], {});
    const { writes } = await applySteps(cloud, [check({ path: '/up' })]);
    expect(JSON.stringify(writes)).toContain('/up');
    expect(JSON.stringify(writes)).not.toContain('***');
  });

  it.each<[string, JsonObject]>([
    ['that the step lacks', {}],
    ['that an older import wrote as stars', { Tenant: STARS }],
  ])('is blocked by an edit beside a header %s', async (_, others) => {
    const cloud = await adopted(['Host', 'Tenant'], { headers: { Host: 'old.example', ...others } });
    cloud.declare([check({ headers: { Host: 'new.example', ...others } })]);
    const { diagnostics } = stepAt((await cloud.plan()).plan, 'it');
    expect(diagnostics.find(({ code }) => code === 'VALUE_MASKED')?.detail).toBe(
      'Google shows stars for httpCheck.headers.Tenant. The update would send those stars as the value.',
    );
  });

  it('is imported without stars', async () => {
    const cloud = await found(['Host']);
    cloud.writeText(
      '.config/infra/config.yaml',
      'credentials: { reader: { type: bearer, token_env: INFRA_TEST_TOKEN } }\n',
    );
    const aim = ['--credential', 'reader', '--endpoint', cloud.emulator.url];
    const imported = await cloud.run([
      'import',
      '--no-short',
      '--from',
      PROJECT,
      '--kind',
      'monitoring.uptimeCheckConfigs',
      ...aim,
    ]);
    expectExit(imported, 0);
    expect(imported.stdout).toContain('httpCheck.headers.Host is secret');
    expect(imported.stdout).not.toContain('***');
  });
});

it('takes stars in prose for a value', async () => {
  const cloud = await openProject();
  const step = (description: string) =>
    google('it', 'logging.exclusions.ensure', {
      name: `${PROJECT}/exclusions/x`,
      filter: 'severity<INFO',
      description,
    });
  await applySteps(cloud, [step(STARS)]);
  const { plan, writes } = await applySteps(cloud, [step('Noise')]);
  expect(writes).toHaveLength(1);
  expect(codesOf(stepAt(plan, 'it').diagnostics)).toEqual([]);
});

it("says that a router's MD5 key is not compared", async () => {
  const cloud = await openProject();
  const router = {
    name: `${PROJECT}/regions/europe-west1/routers/r`,
    md5AuthenticationKeys: [{ name: 'peer', key: '{{ env.TOKEN }}' }],
  };
  cloud.declare([google('it', 'compute.routers.ensure', router)]);
  await applyWithToken(cloud);
  // Google returns a key's name alone.
  await cloud.outOfBand('PATCH', `/compute/v1/${router.name}`, { md5AuthenticationKeys: [{ name: 'peer' }] });
  const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--format', 'json'], { TOKEN: SECRET });
  expect(stdout).toContain('md5AuthenticationKeys.key: write-only, not compared');
});
