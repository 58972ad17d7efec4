import { describe, expect, test } from 'vitest';
import { type Cloud, codesOf, stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openProject } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import {
  declareServices,
  EVERYTHING,
  edited,
  only,
  openServices,
  type Steps,
  theOne,
} from '../../support/yandex-services/steps.ts';

const PLACE = { project: 'acme-logs', region: 'europe-west1' };

function shop(revision: number) {
  const template = (secret: string, version = 'latest', image = 'app:1') => ({
    containers: [{ image, env: [{ name: 'DB', valueSource: { secretKeyRef: { secret, version } } }] }],
  });
  const service = (name: string, template: object) => google(name, 'run.services.ensure', { name, template });
  return [
    google('secret', 'secretmanager.secrets.ensure', { name: 'db', replication: { automatic: {} } }),
    google(
      'password',
      'secretmanager.secrets.versions.ensure',
      { secret: 'db', generate: { length: 32 } },
      { revision },
    ),
    service('short', template('db')),
    service('linked', template('{{ steps.secret.resource.name }}')),
    google('function', 'cloudfunctions.functions.ensure', {
      name: 'hook',
      serviceConfig: { secretEnvironmentVariables: [{ key: 'DB', secret: 'db', version: 'latest' }] },
    }),
    service('pinned', template('db', '{{ steps.password.resource.version }}')),
    service('deployed', template('db', 'latest', `app:${revision}`)),
    service('foreign', template('projects/their-project/secrets/db')),
    google('job', 'run.jobs.ensure', { name: 'job', template: { template: template('db') } }),
  ];
}

test('only a rotation warns, and only of the services that keep the old version', async () => {
  const cloud = await openProject();
  const missed = async (...flags: string[]) =>
    (await cloud.plan(...flags)).plan.diagnostics.flatMap(
      ({ detail }) => /running instances of (.*):/.exec(detail ?? '')?.[1] ?? [],
    );
  cloud.declare(shop(1), PLACE);
  expect(await missed()).toEqual([]);
  await cloud.applied();
  expect(await missed()).toEqual([]);
  cloud.declare(shop(2), PLACE);
  expect(await missed()).toEqual(['short, linked, function']);
  expect(await missed('--target', 'password')).toEqual(['short, linked, function, deployed']);
});

test('the hint for a variable that reads latest has the line that ends the warning', async () => {
  const cloud = await openProject();
  const hintsAt = async (revision: number, version: string) => {
    const env = [{ name: 'DB', valueSource: { secretKeyRef: { secret: 'db', version } } }];
    const app = google('app', 'run.services.ensure', {
      name: 'app',
      template: { containers: [{ image: 'app:1', env }] },
    });
    cloud.declare([...shop(revision).slice(0, 2), app], PLACE);
    const { diagnostics } = (await cloud.plan()).plan;
    await cloud.applied();
    return diagnostics.filter(({ code }) => code === 'NOT_IN_EFFECT').map(({ hint }) => hint);
  };
  await hintsAt(1, 'latest');
  const [hint] = await hintsAt(2, 'latest');
  const [, version = ''] =
    /^In place of latest, write version: "(.*)"\. Each rotation then deploys\.$/.exec(hint ?? '') ?? [];
  expect(version).toBe('{{ steps.password.resource.version }}');
  await hintsAt(2, version);
  expect(await hintsAt(3, version)).toEqual([]);
});

describe('a password that its database user gets', () => {
  const service = (name: string, version: string, fields = {}, keys = {}) => {
    const env = [{ name: 'DB', valueSource: { secretKeyRef: { secret: 'db', version } } }];
    return google(
      name,
      'run.services.ensure',
      { name, template: { containers: [{ image: 'app:1', env }] }, ...fields },
      keys,
    );
  };
  const NUMBER = '{{ steps.password.resource.version }}';
  const database = (revision: number) => [
    ...shop(revision).slice(0, 2),
    google('instance', 'sqladmin.instances.ensure', {
      name: 'main',
      databaseVersion: 'POSTGRES_16',
      settings: { edition: 'ENTERPRISE', tier: 'db-custom-1-3840' },
    }),
    google('user', 'sqladmin.instances.users.ensure', {
      instance: 'main',
      name: 'app',
      password: '{{ steps.password.value }}',
    }),
  ];
  const open = rewinding(async () => {
    const cloud = await openProject();
    cloud.declare([...database(1), service('app', NUMBER)], PLACE);
    await cloud.applied();
    return cloud;
  });
  async function stopped(cloud: Cloud, ...flags: string[]): Promise<string[]> {
    const { steps, digest } = (await cloud.plan(...flags)).plan;
    expect(digest).toBeTypeOf('string');
    return steps.flatMap(({ danger_details: dangers }) =>
      dangers.flatMap(({ name, text }) => (name === 'stopped-workload' ? text : [])),
    );
  }

  test('is a danger for a service that is left out or held, unless the old one still works', async () => {
    const cloud = await open();
    cloud.declare([...database(2), service('app', NUMBER)], PLACE);
    expect(await stopped(cloud)).toEqual([]);
    expect(await stopped(cloud, '--target', 'password')).toEqual([]);
    const leftOut = [expect.stringContaining('password stops working for app, which this plan leaves out')];
    expect(await stopped(cloud, '--target', 'user')).toEqual(leftOut);
    const warnings = stepAt((await cloud.plan('--target', 'user')).plan, 'user').diagnostics;
    expect(codesOf(warnings)).toContain('USERS_LOSE_ACCESS');
    expect(await stopped(cloud, '--target', 'app')).toEqual([
      expect.stringContaining('password goes to app, while user still accepts only the old one'),
    ]);
    const { diagnostics } = await cloud.applied('--target', 'password');
    expect(diagnostics).toContainEqual(
      expect.objectContaining({ detail: expect.stringContaining('reach user, app,') }),
    );
    expect(await stopped(cloud, '--target', 'user')).toEqual(leftOut);
    cloud.declare([...database(2), service('app', NUMBER, {}, { reconcile: 'report' })], PLACE);
    expect(await stopped(cloud)).toEqual([expect.stringContaining('app, which this plan holds')]);
  });

  test.each([
    [{ reconcile: 'adopt' }, 'app, which this plan holds'],
    [{ create_only: ['template.containers.env'] }, 'app, where "create_only" keeps'],
    [{ create_only: ['template.containers.env[DB]'] }, 'app, where "create_only" keeps'],
    [{ create_only: ['template.containers.image', 'template.containers.env[GIT_SHA]'] }, null],
  ])('names a service that keeps it under %j', async (keys, words) => {
    const cloud = await open();
    cloud.declare([...database(2), service('app', NUMBER, {}, keys)], PLACE);
    expect(await stopped(cloud)).toEqual(words === null ? [] : [expect.stringContaining(words)]);
  });

  test('names a service whose step is skipped, without advising a plan that skips it again', async () => {
    const cloud = await open();
    cloud.declare([...database(2), { ...service('app', NUMBER), when: false }], PLACE);
    expect(await stopped(cloud)).toEqual([expect.stringContaining('whose step a condition skips')]);
  });

  test('is a danger too if the user and the version take it from one variable', async () => {
    const cloud = await open();
    cloud.writeText('.config/infra/config.yaml', 'expose_env: [DB_PASSWORD, OTHER_PASSWORD]\n');
    const stoppedBy = async (variable: string) => {
      const keys = { revision: 2 };
      const user = { instance: 'main', name: 'app', password: `{{ env.${variable} }}` };
      cloud.declare(
        [
          ...database(1).filter(({ step }) => step === 'secret' || step === 'instance'),
          google(
            'password',
            'secretmanager.secrets.versions.ensure',
            { secret: 'db', data: '{{ env.DB_PASSWORD }}' },
            keys,
          ),
          google('user', 'sqladmin.instances.users.ensure', user, keys),
          service('app', '1'),
        ],
        PLACE,
      );
      const { stdout } = await cloud.run(['plan', 'playbook.yaml'], {
        DB_PASSWORD: 'madeup-1',
        OTHER_PASSWORD: 'madeup-2',
      });
      expect(stdout).toContain('Digest');
      return stdout.includes('Restarts, stops');
    };
    expect([await stoppedBy('DB_PASSWORD'), await stoppedBy('OTHER_PASSWORD')]).toEqual([true, false]);
  });

  test('is a danger for a job that names a fixed version, and not for a mount of the latest', async () => {
    const cloud = await open();
    const env = [{ name: 'DB', valueSource: { secretKeyRef: { secret: 'db', version: '1' } } }];
    const volumes = [{ name: 'db', secret: { secret: 'db', items: [{ path: 'db', version: 'latest' }] } }];
    const job = { template: { containers: [{ image: 'app:1', env }] } };
    const readers = [
      google('job', 'run.jobs.ensure', { name: 'job', template: job }),
      google('app', 'run.services.ensure', { name: 'app', template: { containers: [{ image: 'app:1' }], volumes } }),
    ];
    cloud.declare([...database(1), ...readers], PLACE);
    await cloud.applied();
    cloud.declare([...database(2), ...readers], PLACE);
    expect(await stopped(cloud)).toEqual([expect.stringContaining('stops working for job, where')]);
  });

  test('is a danger for pinned traffic, and for a reader in another stack', async () => {
    const cloud = await open();
    cloud.declare([service('other', 'latest')], { ...PLACE, stack: 'team' });
    await cloud.applied();
    const traffic = [{ type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_REVISION', revision: 'app-00001-abc', percent: 100 }];
    cloud.declare([...database(2), service('app', NUMBER, { traffic })], PLACE);
    expect((await stopped(cloud)).sort()).toEqual([
      expect.stringContaining('the earlier revisions of app,'),
      expect.stringMatching(/running instances of .*other.*stack team/),
    ]);
  });

  test('is sent again if its secret was recreated by hand with as many versions', async () => {
    const cloud = await open();
    const secrets = '/v1/projects/acme-logs/secrets';
    await cloud.outOfBand('DELETE', `${secrets}/db`);
    await cloud.outOfBand('POST', `${secrets}?secretId=db`, { replication: { automatic: {} } });
    await cloud.outOfBand('POST', `${secrets}/db:addVersion`, { payload: { data: btoa('by-hand-1') } });
    await cloud.applied();
    expect(cloud.emulator.requests.filter(({ method }) => method !== 'GET')).toEqual(
      expect.arrayContaining([
        expect.objectContaining({ body: expect.objectContaining({ password: 'by-hand-1' }) }),
        expect.objectContaining({ query: expect.objectContaining({ forceNewRevision: ['true'] }) }),
      ]),
    );
    expect((await cloud.plan('--detailed-exitcode')).code).toBe(0);
  });
});

test('a key that is deleted names the service whose create_only keeps it', async () => {
  const cloud = await openProject();
  const secretKeyRef = { secret: 'db', version: '{{ steps.stored.resource.version }}' };
  const template = { containers: [{ image: 'app:1', env: [{ name: 'KEY', valueSource: { secretKeyRef } }] }] };
  const steps = (revision: number) => [
    ...shop(1).slice(0, 1),
    google('partner', 'iam.serviceAccounts.ensure', { name: 'partner' }),
    google('key', 'iam.serviceAccounts.keys.ensure', { serviceAccount: 'partner' }, { revision }),
    google('stored', 'secretmanager.secrets.versions.ensure', {
      secret: 'db',
      data: '{{ steps.key.resource.privateKeyData | b64decode }}',
    }),
    google('app', 'run.services.ensure', { name: 'app', template }, { create_only: ['template'] }),
  ];
  cloud.declare(steps(1), PLACE);
  await cloud.applied();
  cloud.declare(steps(2), PLACE);
  expect(JSON.stringify(stepAt((await cloud.plan()).plan, 'key').danger_details)).toContain(
    'key stops working for app',
  );
});

test('on Yandex, a reader of latest and a tag are named, also once the secret is deleted', async () => {
  const variable = (id: string, version_id: string) => ({
    lockbox_variables: [{ environment_variable: 'DB', id, version_id, key: 'password' }],
  });
  const steps = (tag: string): Steps =>
    edited(
      {
        ...only(EVERYTHING, 'net', 'sub', 'account', 'kms', 'secret', 'password', 'reader', 'pg', 'owner'),
        job: ['serverless.function', EVERYTHING['function']?.[1] ?? {}, { depends_on: ['reader'] }],
      },
      {
        sub: { route_table_dependency: undefined },
        job: {
          package_bucket_name: 'acme-code',
          service_account_dependency: 'account',
          tags: [tag],
          ...variable('{{ steps.secret.resource.id }}', '{{ steps.password.resource.version_id }}'),
        },
      },
    );
  const cloud = await openServices(steps('v1'));
  const service_account_id = theOne(cloud, 'iam service-account').id;
  const app = { name: 'app', image: 'cr.yandex/x/app:1', service_account_id };
  declareServices(cloud, {
    app: ['serverless.container', { ...app, ...variable(theOne(cloud, 'lockbox secret').id, 'latest') }],
  });
  cloud.writeText('playbook.yaml', cloud.readText('playbook.yaml').replace('"stack": "shop"', '"stack": "team"'));
  await cloud.applied();

  const stopped = async () => stepAt((await cloud.plan()).plan, 'owner').danger_details.map(({ text }) => text);
  const both = [
    expect.stringContaining('earlier revisions of job'),
    expect.stringMatching(/instances of .*stack team/),
  ];
  declareServices(cloud, edited(steps('v2'), { password: { revision: 2 } }));
  expect((await stopped()).sort()).toEqual(both);
  cloud.fake.change(({ services }) => Object.assign(services, { 'lockbox secret': {} }));
  expect((await stopped()).sort()).toEqual(both);
});
