import { describe, expect, test } from 'vitest';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import { type Cloud, codesOf } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { PROJECT } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { openStrictProject } from '../../support/cloud/workloads.ts';
import type { YcCloud } from '../../support/cloud/yandex.ts';
import { byHand, MACHINE, machine, openShop } from '../../support/scenes/watching.ts';
import { declareServices, openServices, type Steps } from '../../support/yandex-services/steps.ts';

const ADOPTIONS = ['adopt playbook.yaml', 'adopt playbook.yaml --write'];
const url = (host: string) => `https://${host}.example/pay`;

const stepOf = async (cloud: AnyCloud, line: string) => (await cloud.json(line)).steps.at(-1);
const lastDesired = async (cloud: AnyCloud) => (await cloud.json('log owned')).owned.at(-1).last_desired;

async function drifted(cloud: AnyCloud): Promise<string[]> {
  const [{ leaves = [], drift }] = (await cloud.json('drift playbook.yaml')).resources;
  expect(drift).toBe(leaves.length > 0 ? 'modified' : 'in_sync');
  return leaves.map(({ path }: { path: string }) => path);
}

async function verdictOfPlan(cloud: AnyCloud) {
  const { change, dangers, diagnostics } = await stepOf(cloud, 'plan playbook.yaml');
  return { change, dangers, codes: codesOf(diagnostics) };
}

/** Turns the last fact into one of `adopt --write` in release 0.15.0, which logged the placeholder. */
function logPlaceholder(cloud: AnyCloud, value: string, placeholder: string): void {
  const fact = Object(cloud.rows.findLast(({ type }) => type === 'provider.fact')?.['provider_fact']);
  const row = JSON.stringify({ provider_fact: { ...fact, verb: 'adopt', outcome: 'adopted', origin: 'adopted' } });
  cloud.writeText('.infra/eventlog.jsonl', `${row.replace(`"${value}"`, `"${placeholder}"`)}\n`);
}

describe('a Cloud Run service', () => {
  const NAME = `${PROJECT}/locations/europe-west1/services/app`;
  const VARIABLE = 'template.containers[0].env[PAYMENTS].value';
  const SECRET = `{{ '${url('main')}' | secret }}`;
  const fields = (tag: number, value: string, ...more: object[]) => ({
    template: { containers: [{ image: `gcr.io/acme/app:${tag}`, env: [{ name: 'PAYMENTS', value }, ...more] }] },
  });
  const declareApp = (cloud: Cloud, input: object, keys = {}) =>
    cloud.declare([google('app', 'run.services.ensure', { name: NAME, ...input }, keys)]);
  const deploy = (cloud: Cloud, body: object) => cloud.outOfBand('PATCH', `/v2/${NAME}`, body, 'run');
  const open = rewinding(async () => {
    const cloud = await openStrictProject();
    declareApp(cloud, fields(1, url('main')));
    await cloud.applied();
    return cloud;
  });

  test.each(['apply', 'adopt'])('has its image accepted, and its variable once %s finds it declared', async (verb) => {
    const cloud = await open();
    await deploy(cloud, fields(2, url('spare')));
    const { steps } = await cloud.confirm('adopt playbook.yaml --write');
    expect(codesOf(steps[0].diagnostics).filter((code) => code === 'DRIFT_NOT_ACCEPTED')).toHaveLength(1);
    expect(cloud.readText('playbook.yaml')).toContain('app:2');
    expect(await drifted(cloud)).toEqual([VARIABLE]);
    for (const line of ADOPTIONS) expect((await stepOf(cloud, line)).change).toBe('none');
    declareApp(cloud, fields(2, url('spare')));
    await cloud.confirm(`${verb} playbook.yaml`);
    expect(await drifted(cloud)).toEqual([]);
  });

  test('settles under reconcile: adopt, while an added variable stays drift', async () => {
    const cloud = await open();
    await deploy(cloud, fields(2, url('main'), { name: 'PROXY', value: url('proxy') }));
    declareApp(cloud, fields(1, url('main')), { reconcile: 'adopt' });
    await cloud.applied();
    expect(await verdictOfPlan(cloud)).toMatchObject({
      change: 'none',
      codes: expect.arrayContaining(['DRIFT_NOT_ACCEPTED']),
    });
    expect(await drifted(cloud)).toEqual(['template.containers[0].env[PROXY]']);
  });

  test('is called edited by drift only after an edit, and not for an accepted image', async () => {
    const cloud = await open();
    await deploy(cloud, fields(2, url('main')));
    await cloud.confirm('adopt playbook.yaml');
    await deploy(cloud, fields(3, url('main')));
    const printed = async () => (await cloud.run(['drift', 'playbook.yaml'])).stdout;
    expect(await printed()).not.toContain('your edit');
    declareApp(cloud, fields(4, url('main')));
    expect(await printed()).toContain('The undo also applies your edit of app');
  });

  test('does not accept a variable that comes back after its removal was accepted', async () => {
    const cloud = await open();
    await deploy(cloud, { template: { containers: [{ image: 'gcr.io/acme/app:1' }] } });
    await cloud.confirm('adopt playbook.yaml');
    expect(await drifted(cloud)).toEqual([]);
    await deploy(cloud, fields(1, url('spare')));
    await cloud.confirm('adopt playbook.yaml');
    expect(await drifted(cloud)).toEqual([VARIABLE]);
    expect((await stepOf(cloud, 'adopt playbook.yaml')).change).toBe('none');
  });

  test('is taken over by a first adoption, with the declared variable', async () => {
    const cloud = await open();
    cloud.writeText('.infra/eventlog.jsonl', '');
    await deploy(cloud, fields(2, url('spare')));
    await cloud.confirm('adopt playbook.yaml');
    expect(await lastDesired(cloud)).toMatchObject(fields(2, url('main')));
    expect(await drifted(cloud)).toEqual([VARIABLE]);
  });

  test.each(ADOPTIONS)('keeps the dangers of the unedited playbook after %s', async (line) => {
    const cloud = await open();
    await deploy(cloud, fields(2, url('main')));
    const before = await verdictOfPlan(cloud);
    expect(before).toEqual({ change: 'update', dangers: ['outside-change'], codes: ['DEPLOYED_ELSEWHERE'] });
    await cloud.confirm(line);
    declareApp(cloud, fields(1, url('main')));
    expect(await verdictOfPlan(cloud)).toEqual(before);
    declareApp(cloud, fields(3, url('main')));
    expect((await verdictOfPlan(cloud)).dangers).toEqual([]);
  });

  test('is replaced for no accepted image, until an apply has recorded the step', async () => {
    const cloud = await open();
    const changeTo = async (tag: number, value = url('main')) => {
      declareApp(cloud, fields(tag, value), { replace_on: ['template.containers.image'] });
      return (await verdictOfPlan(cloud)).change;
    };
    for (const tag of [2, 3]) {
      await deploy(cloud, fields(tag, url('main')));
      await cloud.confirm('adopt playbook.yaml --write');
    }
    await deploy(cloud, fields(4, url('main')));
    for (const tag of [1, 2, 3]) expect(await changeTo(tag, url('edited')), `${tag}`).toBe('update');
    expect(await changeTo(5)).toBe('replace');
    await deploy(cloud, fields(3, url('main')));
    expect(await changeTo(3)).toBe('none');
    await cloud.applied();
    expect(await changeTo(1)).toBe('replace');
  });

  test.each(ADOPTIONS)('keeps its secret and its pending revision through %s', async (line) => {
    const cloud = await open();
    declareApp(cloud, fields(1, SECRET), { revision: 1 });
    await cloud.applied();
    declareApp(cloud, fields(1, SECRET), { revision: 2 });
    await deploy(cloud, fields(2, url('main')));
    const [{ diff, diagnostics }] = (await cloud.confirm(line)).steps;
    expect(Object.keys(diff)).toEqual(['template']);
    expect(codesOf(diagnostics)).not.toContain('DRIFT_NOT_ACCEPTED');
    expect(await drifted(cloud)).toEqual([]);
    expect((await stepOf(cloud, 'plan playbook.yaml')).diff).toHaveProperty('@revision');
    await deploy(cloud, fields(2, url('stranger')));
    expect((await stepOf(cloud, line)).change).toBe('none');
    expect(await drifted(cloud)).toEqual([VARIABLE]);
  });

  test.each(ADOPTIONS)('still awaits a rotated password after %s, which prints no sources', async (line) => {
    const cloud = await open();
    const secret = `${PROJECT}/secrets/db`;
    const steps = (revision: number) => [
      google('db', 'secretmanager.secrets.ensure', { name: secret, replication: { automatic: {} } }),
      google('password', 'secretmanager.secrets.versions.ensure', { secret, generate: { length: 20 } }, { revision }),
      google('app', 'run.services.ensure', { name: NAME, ...fields(1, '{{ steps.password.value }}') }),
    ];
    cloud.declare(steps(1));
    await cloud.applied();
    cloud.declare(steps(2));
    await cloud.applied('--target', 'password');
    await deploy(cloud, fields(2, 'the former password'));
    const { stdout } = await cloud.run([...line.split(' '), '-v']);
    expect(stdout).toContain('DRIFT_ACCEPTED');
    expect(stdout).not.toContain('@sources');
    await cloud.confirm(line);
    expect((await stepOf(cloud, 'plan playbook.yaml')).diff).toHaveProperty('@sources');
  });

  test('is compared with the playbook where an earlier release has logged a placeholder', async () => {
    const cloud = await open();
    logPlaceholder(cloud, url('main'), '***redacted***');
    await deploy(cloud, fields(1, url('stranger')));
    expect(await drifted(cloud)).toEqual([VARIABLE]);
    declareApp(cloud, fields(1, url('main')), { replace_on: ['template'] });
    expect(await verdictOfPlan(cloud)).toMatchObject({ change: 'update', dangers: ['outside-change'] });
    await cloud.confirm('adopt playbook.yaml');
    expect(await lastDesired(cloud)).toMatchObject(fields(1, url('main')));
  });
});

test('an accepted link is no edit for replace_on once the playbook has its short name', async () => {
  const declared = (machineType: string) => {
    const step = machine({ machineType });
    const keys = { replace_on: ['machineType'], protect: false, allow_restart: true };
    return [{ ...step, tool: { ...Object(step['tool']), ...keys } }];
  };
  const cloud = await openShop(declared('e2-small'));
  const types = 'https://www.googleapis.com/compute/v1/projects/acme-shop/zones/us-east1-b/machineTypes';
  const resize = (type: string) =>
    byHand(cloud, 'ann', `PATCH compute compute/v1/${MACHINE}`, { machineType: `${types}/${type}` });
  const changeTo = async (type: string) => {
    cloud.declare(declared(type));
    return (await verdictOfPlan(cloud)).change;
  };
  await resize('e2-medium');
  await cloud.confirm('adopt playbook.yaml');
  await resize('e2-micro');
  expect([await changeTo('e2-medium'), await changeTo('e2-standard-2')]).toEqual(['update', 'replace']);
});

describe('on Yandex', () => {
  function deploy(cloud: YcCloud, kind: string, serial: number, edit: (row: object) => object): void {
    cloud.fake.change(({ services }) => {
      for (const { parts } of Object.values(services[`serverless ${kind}`] ?? {})) {
        const last = parts['deployments']?.at(-1) ?? {};
        parts['deployments'] = [{ ...last, ...edit(last), id: `d4ebyhand0000000000${serial}` }];
      }
    });
  }

  test.each(['apply', 'adopt'])("a container's variable stays drift until %s finds it declared", async (verb) => {
    const web = (tag: number, host: string): Steps => ({
      web: ['serverless.container', { name: 'web', image: `cr.yandex/x/app:${tag}`, environment: { PAY: url(host) } }],
    });
    const cloud = await openServices(web(1, 'main'));
    deploy(cloud, 'container', 1, (row) => ({
      image: { ...Object(row).image, image_url: 'cr.yandex/x/app:2', environment: { PAY: url('spare') } },
    }));
    await cloud.confirm('adopt playbook.yaml --write');
    expect(cloud.readText('playbook.yaml')).toContain('app:2');
    expect(await drifted(cloud)).toEqual(['environment.PAY']);
    for (const line of ADOPTIONS) expect((await stepOf(cloud, line)).change, line).toBe('none');
    declareServices(cloud, web(2, 'spare'));
    await cloud.confirm(`${verb} playbook.yaml`);
    expect(await drifted(cloud)).toEqual([]);
  });

  test.each([
    ['custom', []],
    ['custom-public', ['--grants', 'grant-type=grant-type-all-users,permission=permission-read']],
  ])('the ACL %s stays drift, also if an earlier release has logged it', async (summary, more) => {
    const cloud = await openServices({ files: ['storage.bucket', { name: 'files', acl: 'private' }] });
    const grant = 'grant-type=grant-type-account,grantee-id=ajeann00000000000001,permission=permission-read';
    await cloud.yc(...`storage bucket update --name files --grants ${grant}`.split(' '), ...more);
    for (const line of ADOPTIONS)
      expect(await stepOf(cloud, line)).toMatchObject({
        change: 'none',
        diagnostics: [{ code: 'DRIFT_NOT_ACCEPTED' }],
      });
    logPlaceholder(cloud, 'private', summary);
    expect(await drifted(cloud)).toEqual(['acl']);
  });

  const DIGEST = 'a'.repeat(64);
  const CODE = { package_bucket_name: 'code', package_object_name: 'job.zip', package_sha256: DIGEST };
  const JOB: Steps = {
    job: ['serverless.function', { name: 'job', runtime: 'nodejs22', entrypoint: 'a.run', ...CODE }],
  };
  const deployCode = (cloud: YcCloud, serial: number) => deploy(cloud, 'function', serial, () => ({ description: '' }));

  test.each(ADOPTIONS)("%s accepts a function's code by its version", async (line) => {
    const cloud = await openServices(JOB);
    deployCode(cloud, 1);
    const reviewed = await cloud.digestOf(line);
    deployCode(cloud, 2);
    expect(await cloud.digestOf(line)).not.toBe(reviewed);
    const { change, dangers } = await verdictOfPlan(cloud);
    await cloud.confirm(line);
    expect(await drifted(cloud)).toEqual([]);
    expect((await stepOf(cloud, line)).change).toBe('none');
    expect(await verdictOfPlan(cloud)).toMatchObject({ change, dangers });
    deployCode(cloud, 3);
    expect(await drifted(cloud)).toEqual(['package_sha256']);
    await cloud.applied();
    expect(await drifted(cloud)).toEqual([]);
  });

  test('code that an earlier release has accepted without its version is drift', async () => {
    const cloud = await openServices(JOB);
    logPlaceholder(cloud, DIGEST, '');
    deployCode(cloud, 1);
    expect(await drifted(cloud)).toContain('package_sha256');
  });
});
