import { describe, expect, test } from 'vitest';
import { expectExit, stepAt } from '../../../support/cloud/google.ts';
import { OTHER_FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import {
  census,
  declareServices,
  destroy,
  EVERYTHING,
  intercepted,
  only,
  openServices,
  type Steps,
  SUBNET,
  theOne,
} from '../../../support/yandex-services/steps.ts';

const THERE = { settings: { folder_id: OTHER_FOLDER } };
const IMAGE = 'cr.yandex/x/app:1';
const ACCOUNT: Steps = { account: ['iam.service_account', { name: 'app' }] };

interface Entry {
  readonly address: string;
  readonly depends_on: readonly string[];
}

async function destruction(cloud: YcCloud) {
  return await cloud.json('destroy', 'playbook.yaml');
}

function refusing(cloud: YcCloud, command: RegExp): YcCloud {
  return intercepted(cloud, (run) => (argv, ...rest) => {
    return run(command.test(argv.join(' ')) ? ['unknown', 'command'] : argv, ...rest);
  });
}

describe("a log group's deletion", () => {
  const log_options = { log_group_id: '{{ steps.logs.resource.id }}' };
  const timer = { name: 'tick', type: 'timer', cron_expression: '0 1 ? * * *', service_account_dependency: 'account' };

  /** A trigger is of a kind that can use a log group, but this one does not. */
  function withOneThere(there: string): Promise<YcCloud> {
    const place = (name: string) => (name === there ? THERE : {});
    return openServices({
      ...ACCOUNT,
      logs: ['logging.group', { name: 'logs' }, { ...place('logs'), protect: false }],
      app: ['serverless.container', { name: 'app', image: IMAGE, log_options }, place('app')],
      tick: ['serverless.trigger', { ...timer, container_dependency: 'app' }, place('tick')],
    });
  }

  const orderIn = async (cloud: YcCloud) => stepAt<Entry>(await destruction(cloud), 'logs').depends_on;

  test.each(['logs', 'app', 'tick'])('waits for its user, with %s in another folder', async (there) => {
    expect(await orderIn(await withOneThere(there))).toContain('app');
  });

  test("waits for a possible user in a folder that can't be listed", async () => {
    const blind = refusing(await withOneThere('app'), new RegExp(`^serverless trigger list .*${OTHER_FOLDER}`));
    expect(await orderIn(blind)).toEqual(['app', 'tick']);
  });
});

describe('a user that only its details show', () => {
  const idOf = (step: string) => `{{ steps.${step}.resource.id }}`;
  const BASE: Steps = {
    ...ACCOUNT,
    ...only(EVERYTHING, 'net', 'password'),
    sub: ['vpc.subnet', SUBNET],
    other: ['iam.service_account', { name: 'other' }, THERE],
    kms: ['kms.key', { name: 'key', deletion_protection: false }, { protect: false }],
    secret: ['lockbox.secret', { name: 'app' }, { protect: false }],
    reader: [
      'iam.grant',
      { role: 'lockbox.payloadViewer', service_account_dependency: 'account', lockbox_dependency: 'secret' },
    ],
  };
  const version_id = '{{ steps.password.resource.version_id }}';
  const lockbox_variables = [{ environment_variable: 'KEY', id: idOf('secret'), key: 'password', version_id }];
  const runtime = { name: 'user', service_account_dependency: 'account', network_dependency: 'net', lockbox_variables };
  const CONTAINER: Steps = { user: ['serverless.container', { ...runtime, image: IMAGE }, THERE] };
  const code = { package_bucket_name: 'code', package_object_name: 'a.zip', package_sha256: 'a'.repeat(64) };
  const FUNCTION: Steps = {
    user: ['serverless.function', { ...runtime, ...code, runtime: 'nodejs22', entrypoint: 'a.b' }],
  };
  const hosts = [{ zone_id: SUBNET.zone_id, subnet_dependency: 'sub' }];
  const cluster = {
    name: 'user',
    network_dependency: 'net',
    hosts,
    version: 16,
    resource_preset_id: 's2.micro',
    disk_size_gib: 10,
  };
  const dead_letter_queue = { queue_id: 'yrn:yc:ymq:ru-central1:b1gfolder:dead', service_account_id: idOf('account') };
  const timer = {
    name: 'user',
    type: 'timer',
    cron_expression: '0 1 ? * * *',
    container_dependency: 'app',
    dead_letter_queue,
  };
  const TRIGGER: Steps = {
    app: ['serverless.container', { name: 'app', image: IMAGE }],
    user: ['serverless.trigger', { ...timer, service_account_dependency: 'other' }],
  };

  /** The resource of the step `user` becomes somebody else's. The playbook gets a twin, so its kind is searched. */
  async function withStranger(words: string, steps: Steps): Promise<YcCloud> {
    const cloud = await openServices({ ...BASE, ...steps });
    const urn = stepAt((await cloud.plan()).plan, 'user').urn ?? '';
    const [kind = '', input = {}] = steps['user'] ?? [];
    declareServices(cloud, {
      ...BASE,
      ...only(steps, 'app'),
      twin: [kind, { ...input, name: 'twin' }, { protect: false }],
    });
    const { digest } = await cloud.json('forget', urn);
    expectExit(await cloud.run(['forget', urn, '--confirm', digest]), 0);
    const { id } = theOne(cloud, words);
    cloud.fake.change(({ services }) => Object.assign(services[words]?.[id]?.row ?? {}, { labels: {}, tags: [] }));
    return cloud;
  }

  async function usedIn(cloud: YcCloud): Promise<readonly string[]> {
    const steps: readonly Entry[] = (await destruction(cloud)).steps;
    const used = steps.filter((step) => / user \(.* uses it/.test(JSON.stringify(step)));
    return used.map(({ address }) => address).sort();
  }

  test.each<[string, Steps, readonly string[]]>([
    ['serverless container', CONTAINER, ['account', 'net', 'password']],
    ['serverless function', FUNCTION, ['account', 'net', 'password']],
    ['serverless trigger', TRIGGER, ['account', 'app', 'other']],
    ['managed-postgresql cluster', { user: ['postgresql.cluster', cluster] }, ['sub']],
    ['storage bucket', { user: ['storage.bucket', { name: 'user', kms_key_dependency: 'kms' }] }, ['kms']],
  ])("blocks the deletion if it is somebody else's %s", async (words, steps, used) => {
    const cloud = await withStranger(words, steps);
    await cloud.applied();
    expect(await usedIn(cloud)).toEqual(used);
  });

  test.each(['serverless container list', 'serverless container revision list'])(
    'is only a warning if "%s" fails',
    async (command) => {
      const cloud = await withStranger('serverless container', CONTAINER);
      declareServices(cloud, BASE);
      const plan = await destruction(refusing(cloud, new RegExp(`^${command}`)));
      expect(stepAt(plan, 'secret')).toMatchObject({ change: 'delete' });
      expect(JSON.stringify(stepAt(plan, 'secret')).match(/can't tell what uses/g)).not.toBeNull();
    },
  );

  test("the delete of a dead letter queue's account waits for that of its trigger", async () => {
    const cloud = await openServices(ACCOUNT);
    const written = { ...dead_letter_queue, service_account_id: theOne(cloud, 'iam service-account').id };
    const trigger = { ...timer, dead_letter_queue: written, service_account_dependency: 'other' };
    const steps: Steps = { ...only(BASE, 'account', 'other'), ...TRIGGER, user: ['serverless.trigger', trigger] };
    declareServices(cloud, steps);
    await cloud.applied();
    expect(stepAt<Entry>(await destruction(cloud), 'account').depends_on).toContain('user');
    expectExit(await destroy(cloud), 0);
  });

  test("does not block a destroy if it is the stack's own", async () => {
    const cloud = await openServices({ ...BASE, ...CONTAINER });
    expectExit(await destroy(cloud), 0);
    expect(census(cloud)).toEqual({});
  });
});
