import { describe, expect, test } from 'vitest';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { openStacks } from '../../support/cloud/stacks.ts';
import { FOLDER, OTHER_FOLDER, openYcCloudInside } from '../../support/cloud/yandex.ts';

const CONFIG = `playbooks: [app.yaml]
stacks:
  dev: { workload: [envs/dev.yaml] }
  prod: { workload: [envs/prod.yaml] }
`;

/** A repository whose dev and prod share app.yaml. */
function repository<Cloud extends AnyCloud>(cloud: Cloud, defaults: object, action: string, places: readonly string[]) {
  cloud.writeText('infra.yaml', CONFIG);
  for (const [at, stack] of ['dev', 'prod'].entries()) cloud.writeText(`envs/${stack}.yaml`, `place: ${places[at]}\n`);
  const write = (name: string, workflow: readonly object[], more = {}) =>
    cloud.writeText(
      `${name}.yaml`,
      yamlText({ apiVersion: 'infra/v1', metadata: { name }, defaults: { ...defaults, ...more }, workflow }),
    );
  const step = (name: string, keys = {}) => ({ step: name, action, input: { name }, ...keys });
  const printed = async (line: string) => {
    const { stdout, stderr } = await cloud.run(line.split(' '));
    return (stdout + stderr).replace(/\s+/g, ' ');
  };
  const makeByHand = async (made: object) => {
    write('hand', [made]);
    await cloud.confirm('apply hand.yaml --stack prod --eventlog hand/log.jsonl');
  };
  write('app', [step('main')]);
  return { cloud, write, step, printed, makeByHand };
}

async function onGoogle() {
  const { cloud } = await openStacks();
  const defaults = { ...cloud.defaults, project: '{{ workload.place }}' };
  return {
    ...repository(cloud, defaults, 'google.pubsub.topics.ensure', ['acme-dev', 'acme-prod']),
    scope: 'projects/acme-prod',
    grant: {
      action: 'google.cloudresourcemanager.projects.iam.ensure_binding',
      input: { role: 'roles/editor', member: 'user:bob@acme.example' },
    },
    sameResource: {},
    user: { depends_on: ['main'] },
  };
}

async function onYandex() {
  const defaults = {
    reconcile: 'enforce',
    auth: { type: 'yc_profile' },
    settings: { folder_id: '{{ workload.place }}' },
    identity: { project: 'acme', owner: 'platform' },
  };
  return {
    ...repository(await openYcCloudInside(), defaults, 'yandex.vpc.network.ensure', [FOLDER, OTHER_FOLDER]),
    scope: OTHER_FOLDER,
    grant: {
      action: 'yandex.iam.grant.ensure',
      input: { role: 'editor', subject: 'userAccount:ajebob00000000000001', folder_id: OTHER_FOLDER },
    },
    sameResource: { logical_id: 'main' },
    user: {
      action: 'yandex.vpc.subnet.ensure',
      input: { name: 'user', network_dependency: 'main', zone_id: 'ru-central1-a', ipv4_cidr: '10.0.0.0/24' },
    },
  };
}

describe.each([
  ['Google', onGoogle],
  ['Yandex Cloud', onYandex],
] as const)('on %s', (_cloud, open) => {
  test('a printed import names the only stack that owns resources in its scope', async () => {
    const { cloud, step, printed, makeByHand, scope, write } = await open();
    const stackFor = async (flags: string) =>
      new RegExp(`--from ${scope} --provider \\w+ --stack (\\S+)`).exec(
        await printed(`orphans --unmanaged ${flags}`),
      )?.[1];
    await makeByHand(step('partner'));
    expect(await stackFor(`--all --from ${scope}`)).toBe('<stack>');
    expect(await stackFor(`--stack prod --from ${scope}`)).toBe('prod');
    await cloud.confirm('apply --all');
    expect(await stackFor('--all')).toBe('prod');
    expect(await stackFor(`--stack dev --from ${scope}`)).toBe('prod');
    write('guest', [step('guest')]);
    await cloud.confirm('apply guest.yaml --stack dev --set', `place=${scope.replace('projects/', '')}`);
    expect(await stackFor('--all')).toBe('<stack>');
  });

  test("a stranger's grant comes with the way to revoke it, and then with ignore", async () => {
    const { cloud, step, printed, makeByHand, grant } = await open();
    await cloud.confirm('apply --stack prod');
    await makeByHand(step('bob', grant));
    for (const verb of ['drift', 'orphans'])
      expect(await printed(`${verb} --stack prod --grants`)).toMatch(
        /To revoke a grant, .* remove-\S+-binding.* ignore:/,
      );
  });

  test("a plan that only records a step's new name offers that apply, with exit code 0", async () => {
    const { cloud, step, printed, write, sameResource } = await open();
    await cloud.confirm('apply --stack prod');
    write('app', [step('main', { step: 'core', ...sameResource })]);
    const text = await printed('plan --stack prod');
    expect(text).toMatch(/No cloud change: .*This plan records 1 renamed step/);
    expect(text).not.toContain('Nothing to do');
    expect(await cloud.report('plan --stack prod --detailed-exitcode')).toMatchObject({ code: 0 });
    await printed(/1 renamed step \(core\)\. To apply exactly this: infra (.*?--confirm \w+)/.exec(text)?.[1] ?? '');
    expect(await printed('plan --stack prod')).toMatch(/Nothing to do: 1 unchanged\.\s*$/);
  });

  test('an import into prod is listed for prod alone', async () => {
    const { cloud, step, printed, write, makeByHand, scope } = await open();
    await cloud.confirm('apply --all');
    await makeByHand(step('partner'));
    const command = new RegExp(`import --unmanaged --from ${scope} --provider \\w+ --stack prod`);
    const [line = ''] = command.exec(await printed('orphans --unmanaged --all')) ?? [];
    expect(await printed(line)).toContain('`playbooks: [app.yaml, <this file>]` under stacks.prod');

    write('found', [step('partner')], { stack: 'prod' });
    await cloud.confirm('adopt found.yaml --stack prod');
    const key = 'playbooks: [app.yaml, found.yaml]';
    for (const asked of ['plan --stack prod', 'plan --all', 'drift --stack prod'])
      expect(await printed(asked)).toContain(`\`${key}\` under stacks.prod`);

    cloud.writeText('infra.yaml', CONFIG.replace('playbooks: [app.yaml]', key));
    for (const asked of ['plan --stack dev', 'plan --all'])
      expect(await printed(asked)).toContain(`that dev reads, and set \`${key}\` under stacks.prod`);
    expect(await printed('plan found.yaml --stack dev')).not.toContain('remove stack:');

    cloud.writeText('infra.yaml', CONFIG.replace('prod: {', `prod: { ${key},`));
    expect(await cloud.report('plan --all --detailed-exitcode')).toMatchObject({ code: 0, diagnostics: [] });
  });

  test('a step that has moved to another listed playbook is found there', async () => {
    const { cloud, step, printed, write, user } = await open();
    write('part', [step('user', user)]);
    expect(await printed('plan part.yaml --stack prod')).toContain('app.yaml has that step');
    expect(await cloud.report('plan part.yaml app.yaml --stack prod')).toMatchObject({ code: 0 });
    write('app', [step('other')]);
    expect(await printed('plan part.yaml --stack prod')).not.toContain('has that step');
  });
});

test.each([{}, { replace: true }])('a new tag is advised a tag binding, and replaces nothing: %j', async (keys) => {
  const { cloud, step, printed, write } = await onGoogle();
  await cloud.confirm('apply --stack prod');
  write('app', [step('main', { input: { name: 'main', tags: { 'tagKeys/11': 'tagValues/22' } }, ...keys })]);
  const text = await printed('plan --stack prod');
  expect(text).toContain('tagBindings.ensure');
  expect(text).not.toMatch(/replace|another name/);
});

test('a create that stopped halfway is advised a new plan, and not its stale digest', async () => {
  const { cloud, printed, write } = await onYandex();
  write('app', [
    { step: 'files', action: 'yandex.storage.bucket.ensure', input: { name: 'acme-files', versioning: 'enabled' } },
  ]);
  const digest = await cloud.digestOf('apply --stack prod');
  cloud.fake.addFaults({
    match: 'storage bucket update',
    action: { kind: 'fail', failure: { code: 'PermissionDenied', message: 'denied' } },
  });
  const text = await printed(`apply --stack prod --confirm ${digest}`);
  expect(text).toContain('then plan again: infra plan --stack prod');
  expect(text).not.toContain(`--confirm ${digest}`);
  cloud.fake.clearFaults();
  await cloud.confirm('apply --stack prod');
});
