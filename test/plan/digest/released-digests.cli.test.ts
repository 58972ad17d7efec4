import { expect, test } from 'vitest';
import { expectExit, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { folder, google, playbookText, project, type Step } from '../../support/cloud/playbooks.ts';
import { EMPTY, FOLDER, openYcCloudInside } from '../../support/cloud/yandex.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { createYcInside } from '../../support/yc-inside.ts';

const yandex = (step: string, kind: string, input: object): Step => ({
  step,
  tool: {
    kind: 'provider',
    provider: 'yandex',
    action: `yandex.vpc.${kind}.ensure`,
    settings: { folder_id: FOLDER },
    auth: { type: 'yc_profile', credential: 'sandbox' },
    identity: { project: 'acme', owner: 'platform' },
    input: { name: step, ...input },
  },
});
const web = (tool = {}) => project('web', { project_id: 'acme-web', display_name: 'Web shop', parent: ORG }, tool);
const NET = yandex('net', 'network', { description: 'for {{ steps.web.resource.projectId }}' });
const group = (first = '{{ steps.web.resource.displayName }}') =>
  yandex('sg', 'security_group', {
    network_dependency: 'net',
    rules: [first, 'Zoo', 'All'].map((description) => ({
      direction: 'egress',
      protocol: 'any',
      cidr: '0.0.0.0/0',
      description,
    })),
  });
const PATH = 'folders/by-display-name/{{ steps.f.resource.displayName }}';
const reading = (action: string, key: string) => [
  folder('f', { parent: ORG, display_name: 'shared' }),
  google('r', `cloudresourcemanager.folders.${action}`, { [key]: PATH, organization: ORG }),
];
const textOf = (steps: readonly Step[]) => playbookText({ steps, defaults: { stack: 'a', reconcile: 'enforce' } });

async function digestOf(steps: readonly Step[]): Promise<string | null> {
  const cloud = await openYcCloudInside();
  cloud.writeText('playbook.yaml', textOf(steps));
  const ended = await infraInside(['plan', 'playbook.yaml', '--emulator', '--format', 'json'], {
    cwd: cloud.folder,
    runnerOf: (program) => createYcInside({ ...program, stateFile: cloud.fake.stateFile }),
  });
  expectExit(ended, 0);
  return JSON.parse(ended.stdout).digest;
}

test.each([
  ['a Yandex description', [web(), NET], '6f81910a0987741f8e285027a6a122d09ce881d55ce5d5bff247dd2d7f5c4abc'],
  ['a Yandex rule', [web(), NET, group()], 'e026065a6950b9ce28c83698a591f2f7895599a3d3e603dab3f26ec9ec901e2c'],
  ['the path of a list', reading('list', 'parent'), '10811f4109659155691b1d7e572bd9d8d64866b1fff46b559f2bc63902a3205b'],
  [
    'the path of a policy',
    reading('iam.get_policy', 'folder'),
    '5f91d2f5d7049068a84e55849ee740fec6f4ce938161d510a3576fac5cb44bdb',
  ],
])('a declared value in %s has the digest that 0.1.0 gave it', async (_, steps, digest) => {
  expect(await digestOf(steps)).toBe(digest);
});

test('a filter on a declared value enters the digest', async () => {
  const filtered = (filter: string) =>
    digestOf([web(), NET, group(`{{ steps.web.resource.displayName | ${filter} }}`)]);
  expect(await filtered('upper')).not.toBe(await filtered('lower'));
});

test('Yandex steps resume under that digest once the project exists, unless they were edited', async () => {
  const [gcp, cloud] = [await openCloudInside(), await openYcCloudInside()];
  const write = (last: Step) =>
    cloud.writeText('playbook.yaml', textOf([web({ ...gcp.defaults, protect: false }), NET, last]));
  const run = (...argv: readonly string[]) => cloud.run([...argv, 'playbook.yaml', '--format', 'json'], gcp.env());
  write(group());
  const { digest } = JSON.parse((await run('plan')).stdout);
  const apply = () => run('apply', '--no-rollback', '--confirm', digest);
  cloud.fake.addFaults({ match: 'vpc security-group create', action: { kind: 'fail', failure: 'missing_rule_port' } });
  expectExit(await apply(), 7);
  cloud.fake.clearFaults();
  write(group('{{ steps.web.resource.displayName }} too'));
  expectExit(await apply(), 5);
  write(group());
  expectExit(await apply(), 0);
  expectExit(await run('plan', '--detailed-exitcode'), 0);
  expectExit(await run('destroy', '--confirm', JSON.parse((await run('destroy')).stdout).digest), 0);
  expect(cloud.counts).toEqual(EMPTY);
});
