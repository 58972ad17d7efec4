import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { ACCOUNT, ACCOUNT_ID } from '../../support/cloud/google.ts';
import { digestIn } from '../../support/program/quoted-output.ts';
import { PERSON, signIn } from '../../support/scenes/personal-login.ts';
import { stateOf, stored } from '../../support/scenes/terraform-states.ts';

const read = (page: string) => readFileSync(new URL(`../../../${page}`, import.meta.url), 'utf8');
const [, FIRST_RUN = ''] = /## Watch what Terraform manages(.*?)\n## /s.exec(read('README.md')) ?? [];
const [, BY_HAND = ''] = /## Import a project(.*?)\n## /s.exec(read('docs/guides/existing-resources.md')) ?? [];
const commandsIn = (text: string) => [...text.matchAll(/^infra (.*?) *(?:#.*)?$/gm)].map(([, command = '']) => command);
const GUIDE = read('docs/guides/watching-terraform.md');
/** Both pages link to the guide's table of roles. */
const bindingsOn = (place: RegExp) =>
  GUIDE.split('\n')
    .filter((row) => place.test(row.split('|')[1] ?? ''))
    .flatMap((row) => row.match(/roles\/[\w.]+/g) ?? [])
    .map((role) => ({ role, members: [PERSON] }));
/** Without a terminal, `adopt` runs a second time, as the page says. */
const COMMANDS = commandsIn(BY_HAND.replaceAll(/\\\n */g, '').replaceAll(/^\$ /gm, '')).flatMap((command) =>
  command.startsWith('adopt') ? [command, `${command} --confirm DIGEST`] : command,
);
const TOPIC = '/v1/projects/acme-shop/topics/orders';
const SERVICES = '/v2/projects/acme-shop/locations/europe-west1/services';

const bindings = bindingsOn(/project|the same/);
const services = ['pubsub.googleapis.com', 'run.googleapis.com'];
const seed = {
  organizations: [],
  billingAccounts: [{ id: ACCOUNT_ID }],
  projects: [{ projectId: 'acme-shop', billingAccountName: ACCOUNT, defaultApis: true, services }],
  policies: [{ resource: 'projects/acme-shop', policy: { bindings } }],
};

test.each([
  { who: 'only the roles that it links to', permissions: [] },
  { who: 'every permission', permissions: '*' as const },
])("with $who, a project's import names a change's author, and sends no write", async ({ permissions }) => {
  const quotaProject = /set-quota-project (\S+)/.exec(FIRST_RUN)?.[1];
  const { cloud, run, calls, writes } = await signIn({ seed, quotaProject, permissions });
  await cloud.outOfBand('PUT', TOPIC, { labels: { team: 'shop' } }, 'pubsub');
  await cloud.outOfBand('POST', `${SERVICES}?serviceId=web`, { template: { containers: [{ image: 'web' }] } }, 'run');
  const policy = { bindings: [{ role: 'roles/run.invoker', members: ['user:ann@example.com'] }] };
  await cloud.outOfBand('POST', `${SERVICES}/web:setIamPolicy`, { policy }, 'run');
  cloud.clock.advance(600_000);
  let digest = '';
  for (const command of COMMANDS.slice(0, -1)) {
    const { code, stdout, stderr } = await run(command.replace('DIGEST', digest));
    expect(code, `${command}\n${stdout}${stderr}`).toBe(0);
    expect(stderr.match(/^warning|gcloud /gm)?.length ?? 0, stderr).toBeLessThanOrEqual(3);
    digest = digestIn(stdout);
  }
  expect(cloud.readText('shop.yaml')).toContain('google.run.services.ensure');
  expect(await run(COMMANDS.at(-1) ?? '')).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/No drift: \d+ in sync.\n$/),
  });

  cloud.clock.advance(60_000);
  await cloud.outOfBand('PATCH', TOPIC, { topic: { labels: { team: 'data' } }, updateMask: 'labels' }, 'pubsub');
  const { code, stdout } = await run(COMMANDS.at(-1) ?? '');
  expect([code, stdout]).toEqual([2, expect.stringMatching(/team: shop → data\s+by colleague@example.com/)]);
  expect(calls.length).toBeGreaterThan(20);
  expect(writes()).toEqual([]);
});

test("with only the roles that it links to, the README's two lines beside Terraform name the authors", async () => {
  const { cloud, run, writes } = await signIn({ seed, quotaProject: 'acme-shop', permissions: [] });
  const attributes = { id: TOPIC.slice('/v1/'.length), name: 'orders', labels: { team: 'shop' } };
  const state = JSON.parse(stateOf([stored('pubsub_topic.orders', attributes)]));
  const storage = (method: string, path: string, body: object) => cloud.outOfBand(method, path, body, 'storage');
  await storage('POST', '/storage/v1/b?project=acme-shop', { name: 'acme-tfstate' });
  await storage('PUT', '/storage/v1/b/acme-tfstate/iam', { bindings: bindingsOn(/bucket/) });
  await storage('POST', '/upload/storage/v1/b/acme-tfstate/o?uploadType=media&name=default.tfstate', state);
  await cloud.outOfBand('PUT', TOPIC, { labels: { team: 'data' } }, 'pubsub');
  await cloud.outOfBand('PUT', `${TOPIC}-copy`, {}, 'pubsub');
  cloud.clock.advance(600_000);
  const [drift = '', orphans = ''] = commandsIn(FIRST_RUN);
  const found = (finding: RegExp) => ({ code: 2, stdout: expect.stringMatching(finding) });
  expect(await run(drift)).toMatchObject(found(/team: shop → data\s+by colleague@example.com/));
  expect(await run(orphans)).toMatchObject(found(/orders-copy\n +by colleague@example.com/));
  expect(writes()).toEqual([]);
});

describe('in a company that has enabled only the APIs that it uses', () => {
  const REGION = 'locations/europe-west1';
  const apis = (names: string) => names.split(' ').map((name) => `${name}.googleapis.com`);
  const USED = {
    'acme-shop': apis('artifactregistry cloudkms cloudscheduler composer compute pubsub run'),
    'acme-ci': apis('logging'),
    'acme-data': apis('pubsub redis workflows'),
  };
  const WATCHED = ['acme-shop', 'acme-data'];
  /** The first five have no list of all locations. The console has made the last two without their APIs. */
  const MADE_BY_HAND = Object.entries({
    run: `${REGION}/jobs/nightly`,
    artifactregistry: 'locations/europe/repositories/images',
    cloudkms: 'locations/global/keyRings/signing',
    cloudscheduler: `${REGION}/jobs/wake-up`,
    composer: `${REGION}/environments/airflow`,
    apikeys: 'locations/global/keys/maps',
    sqladmin: 'instances/ledger',
  }).map(([service, name]) => [service, `projects/acme-shop/${name}`] as const);
  /** The quota project uses neither API. Only Cloud Asset Inventory finds the workflow. */
  const ELSEWHERE = Object.entries({
    redis: `projects/acme-data/${REGION}/instances/cache`,
    workflows: `projects/acme-data/${REGION}/workflows/mail`,
  });
  const ids = MADE_BY_HAND.map(([, name]) => name.replace(/.*\//, ''));
  const FIELDS: Record<string, object> = {
    run: { template: { template: { containers: [{ image: 'job' }] } } },
    sqladmin: {
      name: 'ledger',
      region: 'europe-west1',
      databaseVersion: 'POSTGRES_16',
      settings: { tier: 'db-f1-micro' },
    },
    artifactregistry: { format: 'DOCKER' },
  };
  const company = {
    ...seed,
    projects: Object.entries(USED).map(([projectId, services]) => ({ ...seed.projects[0], projectId, services })),
    policies: Object.keys(USED).map((id) => ({ resource: `projects/${id}`, policy: { bindings } })),
    resources: Object.fromEntries(
      [...MADE_BY_HAND, ...ELSEWHERE].map(([service, name]) => [
        `//${service}/${name}`,
        { name, createTime: new Date().toISOString(), ...FIELDS[service] },
      ]),
    ),
  };
  const enableCommands = (output: string) =>
    output
      .replace(/ \\\n +/g, ' ')
      .replaceAll('.googleapis.com', '')
      .match(/gcloud services enable .*/g);

  async function withState(...further: ReturnType<typeof stored>[]) {
    const person = await signIn({ seed: company, quotaProject: 'acme-shop', permissions: [] });
    const { cloud } = person;
    const topics = WATCHED.map((project) => `projects/${project}/topics/orders`);
    const state = stateOf([
      ...further,
      ...topics.map((id, at) => stored(`pubsub_topic.orders_${at}`, { id, name: 'orders', labels: { team: 'shop' } })),
    ]);
    const storage = (method: string, path: string, body: object) => cloud.outOfBand(method, path, body, 'storage');
    await storage('POST', '/storage/v1/b?project=acme-shop', { name: 'acme-tfstate' });
    await storage('PUT', '/storage/v1/b/acme-tfstate/iam', { bindings: bindingsOn(/bucket/) });
    await storage(
      'POST',
      '/upload/storage/v1/b/acme-tfstate/o?uploadType=media&name=default.tfstate',
      JSON.parse(state),
    );
    for (const name of topics) await cloud.outOfBand('PUT', `/v1/${name}`, { labels: { team: 'data' } }, 'pubsub');
    cloud.clock.advance(600_000);
    return person;
  }
  const [drift = '', orphans = ''] = commandsIn(FIRST_RUN);

  test("drift's command enables the APIs of both lines beside Terraform, and no unused one", async () => {
    const ledger = { id: 'ledger', name: 'ledger', project: 'acme-shop', region: 'europe-west1' };
    const { run, enableAsTold, writes } = await withState(stored('sql_database_instance.ledger', ledger));
    const { code, stdout } = await run(drift);
    expect([code, enableCommands(stdout)]).toEqual([
      2,
      ['gcloud services enable sqladmin cloudasset apikeys essentialcontacts orgpolicy --project=acme-shop'],
    ]);
    await enableAsTold(stdout);
    const both = [await run(drift), await run(orphans)].map((ended) => ended.stdout + ended.stderr).join('');
    expect(both).not.toMatch(/gcloud |unchecked/);
    expect(both.match(/warning.*/g)).toEqual([
      expect.stringMatching(/sqladmin.* is disabled in the project acme-data/),
    ]);
    const unmanaged = [...ids.filter((id) => id !== 'ledger'), 'cache', 'mail'];
    expect(unmanaged.filter((id) => !both.includes(`/${id}`))).toEqual([]);
    expect(writes()).toEqual([]);
  });

  test.each([
    ['beside Terraform', [drift, orphans]],
    ['for a project made by hand', COMMANDS],
  ])('if a new project pays for every call, one command serves the lines %s', async (_, lines) => {
    const project = {
      id: 'projects/acme-shop',
      project_id: 'acme-shop',
      name: 'acme-shop',
      billing_account: ACCOUNT_ID,
    };
    const { run, enableAsTold } = await withState(stored('project.shop', project));
    const follow = async (line = '') => {
      const { stdout, stderr } = await run(line, { env: { GOOGLE_CLOUD_QUOTA_PROJECT: 'acme-ci' } });
      return stdout + stderr;
    };
    let output = await follow(lines[0]);
    expect([...new Set(enableCommands(output))]).toEqual([
      expect.stringMatching(/cloudasset.* --project=(acme-ci|\d+)$/),
    ]);
    await enableAsTold(output);
    for (const line of lines) {
      output = await follow(line.replace('DIGEST', digestIn(output)));
      expect(output).not.toMatch(/gcloud services|disabled in|error\[/);
    }
  });

  test('the lines beside Terraform find everything after the one command that they print', async () => {
    const { run, enableAsTold } = await withState();
    const first = [await run(drift), await run(orphans)].map(({ stdout }) => stdout).join('');
    expect(first.match(/team: shop → data\s+by colleague/g)).toHaveLength(2);
    expect(ids.filter((id) => !first.includes(`/${id}`))).toEqual(['maps', 'ledger']);
    expect(first).toMatch(/Not (checked|searched).*apikeys\.keys.*sqladmin\.instances/s);
    expect(enableCommands(first)).toEqual([
      'gcloud services enable cloudasset apikeys essentialcontacts orgpolicy sqladmin --project=acme-shop',
    ]);

    await enableAsTold(first);
    const { unmanaged, diagnostics } = JSON.parse((await run(`${orphans} --format json`)).stdout);
    const found = unmanaged.map(({ name }: { name: string }) => name.replace(/.*\//, ''));
    expect(found.sort()).toEqual([...ids, 'acme-tfstate', 'cache', 'mail', ...WATCHED].sort());
    expect(diagnostics).toEqual([]);
  });

  test('the lines for a project made by hand own everything after the one command that they print', async () => {
    const { cloud, run, enableAsTold } = await signIn({ seed: company, quotaProject: 'acme-shop', permissions: [] });
    const { stdout, stderr } = await run(COMMANDS[0] ?? '');
    expect(enableCommands(stdout + stderr)).toEqual([
      'gcloud services enable cloudasset apikeys essentialcontacts orgpolicy sqladmin --project=acme-shop',
    ]);
    await enableAsTold(stdout + stderr);
    const [first = ''] = COMMANDS;
    const refused = { code: 3, stderr: expect.stringContaining('already exists') };
    expect(await run(first.replace('acme-shop', 'acme-data'))).toMatchObject(refused);
    const partial = cloud.readText('shop.yaml');
    for (const edited of [partial.replace('enforce', 'report'), `${partial}# Mine\n`]) {
      cloud.writeText('shop.yaml', edited);
      expect(await run(first)).toMatchObject(refused);
    }
    cloud.writeText('shop.yaml', partial);
    let output = '';
    for (const command of COMMANDS) {
      const ended = await run(command.replace('DIGEST', digestIn(output)));
      output = ended.stdout + ended.stderr;
      expect([ended.code, enableCommands(output)], output).toEqual([0, null]);
    }
    for (const id of ids) expect(cloud.readText('shop.yaml')).toMatch(new RegExp(`^[^#]*name: \\S*${id}`, 'm'));
    expect(await run(first)).toMatchObject(refused);
    // Composer keeps a cluster and a bucket of its own.
    expect(output).toMatch(
      /No drift: \d+ in sync, 1 detail left out \(-v\). Not checked: resources that Google manages/,
    );
  });
});

test("on a terminal, the guide's import prints the command for the APIs whose lists were refused", async () => {
  const { run } = await signIn({ seed, quotaProject: 'acme-shop' });
  const { stderr } = await run(COMMANDS[0] ?? '', { tty: true });
  expect(stderr).toMatch(/gcloud services enable cloudasset\.googleapis\.com/);
});

test('doctor claims no response of an API if the login has expired', async () => {
  const { cloud, run, calls } = await signIn({ seed });
  const file = '.config/gcloud/application_default_credentials.json';
  cloud.writeText(file, JSON.stringify({ ...JSON.parse(cloud.readText(file)), refresh_token: 'expired' }));
  const { code, stdout } = await run('doctor --provider google --credential gcp_adc');
  expect([code, calls]).toEqual([4, []]);
  expect(stdout).toMatch(/skipped +google availability.*fail +google identity/s);
});

test.each([
  { off: ['cloudbilling'], lost: ['cloudbilling.projects.link'] },
  { off: ['serviceusage'], lost: ['services.enable'] },
  { off: ['cloudbilling', 'cloudresourcemanager'], lost: ['projects.link', 'projects.ensure', 'ensure_binding'] },
  { off: ['serviceusage', 'cloudresourcemanager'], lost: ['services.enable', 'projects.ensure', 'ensure_binding'] },
])('with $off off, the first run loses only their kinds, and says so once', async ({ off, lost }) => {
  const { cloud, run, writes } = await signIn({ seed, quotaProject: 'acme-shop' });
  await cloud.outOfBand('PUT', TOPIC, {}, 'pubsub');
  cloud.clock.advance(600_000);
  const paths: Record<string, string> = {
    cloudbilling: 'billingInfo',
    serviceusage: '^/v1/projects/[^/]+/services',
    cloudresourcemanager: '^/v[13]/projects/[^/]+$',
  };
  for (const api of off) {
    const metadata = { service: `${api}.googleapis.com`, consumer: 'projects/acme-shop' };
    const details = [{ '@type': 'type.googleapis.com/google.rpc.ErrorInfo', reason: 'SERVICE_DISABLED', metadata }];
    const body = { error: { code: 403, status: 'PERMISSION_DENIED', message: 'It is disabled.', details } };
    cloud.emulator.addFault({ path: paths[api] ?? '', action: { kind: 'respond', status: 403, body } });
  }
  const outputs: string[] = [];
  for (const command of COMMANDS) {
    const { code, stdout, stderr } = await run(command.replace('DIGEST', digestIn(outputs.at(-1) ?? '')));
    expect(code, `${command}\n${stdout}${stderr}`).toBe(0);
    outputs.push(stdout + stderr);
  }
  expect(outputs[0]?.match(/warning\[API_DISABLED/g)).toHaveLength(1);
  for (const api of off) expect(outputs[0]).toContain(`${api}.googleapis.com`);
  expect(cloud.readText('shop.yaml')).toMatch(/pubsub\.topics\.ensure\s+input:\W+name: orders/);
  for (const action of lost) expect(cloud.readText('shop.yaml')).not.toContain(action);
  expect(writes()).toEqual([]);
});
