// Where pipeline-access.yaml has the permissions of the custom roles.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { watcherReadsIn } from '../../../../src/providers/google/services/pipeline-roles.ts';
import { edit, succeed } from '../../../support/ci/repository.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const FILE = 'pipeline-access.yaml';
const INIT = 'init --project acme-ci --repository-id 4711 --source ./../infra.tgz';
const WATCHED = watcherReadsIn('projects/acme-dev').toSorted();
const BUCKET_READ = 'storage.buckets.get';

function repositoryIn(cwd: string) {
  const read = () => readFileSync(join(cwd, FILE), 'utf8');
  return {
    cwd,
    read,
    derive: () => succeed('init --access', { cwd }),
    listCount: () => Object.keys(parse(read()).permissions).length,
    /** Each stack has a topic in the project `acme-<stack>`, and these stacks have a bucket too. */
    declare(...withBucket: readonly string[]) {
      const workflow = [
        { step: 'topic', action: 'google.pubsub.topics.ensure', input: { name: 'orders' } },
        {
          step: 'files',
          when: `{{ infra.stack in ${JSON.stringify(withBucket)} }}`,
          action: 'google.storage.buckets.ensure',
          input: { name: 'acme-{{ infra.stack }}', location: 'EU' },
        },
      ];
      const defaults = { project: 'acme-{{ infra.stack }}', reconcile: 'enforce', auth: { type: 'gcp_adc' } };
      const playbook = { apiVersion: 'infra/v1', metadata: { name: 'shop' }, defaults, workflow };
      writeFileSync(join(cwd, 'playbook.yaml'), JSON.stringify(playbook));
    },
    /** The permissions that the bootstrap gives each custom role, by a name such as `dev Reader`. */
    async roles(): Promise<Record<string, readonly string[]>> {
      const { steps } = JSON.parse(await succeed('plan bootstrap.yaml --offline --format json', { cwd }));
      return Object.fromEntries(
        steps.flatMap(({ address, desired }: { address: string; desired: Record<string, unknown> }) => {
          const name = /^readers.*acme-([\w-]+).*infra([A-Za-z]+)/.exec(address)?.slice(1).join(' ');
          return name === undefined ? [] : [[name, desired['includedPermissions']]];
        }),
      );
    },
  };
}

async function newRepository(flags = '--ci github') {
  const repository = repositoryIn(temporaryFolder());
  await succeed(`${INIT} ${flags}`, repository);
  return repository;
}

test.each([
  '--ci github',
  '--ci gitlab',
  '--ci github --changed-only --previews',
  '--ci gitlab --changed-only --previews',
])("init %s lists the reader's and the watcher's permissions once", async (flags) => {
  const { read, roles, derive } = await newRepository(flags);
  const { 'ci Reader': reader = [], 'ci Watcher': watcher } = await roles();
  expect(watcher).toEqual(WATCHED);
  expect(reader).toContain('pubsub.topics.get');
  const text = read();
  expect(text.match(/(?<=- )\S+\.(get|list)\w*$/gm)?.sort()).toEqual([...reader, ...WATCHED].sort());
  expect(await derive()).toContain(`Kept ${FILE}`);
  expect(read()).toBe(text);
});

test("with a project for each environment, the watcher's list still stands once, and the advice keeps it", async () => {
  const { cwd, declare, derive, read, roles } = await newRepository();
  edit(cwd, FILE, '- alloydb.backups.get', '- alloydb.backups.get # Ann has checked this.');
  declare();
  expect(await derive()).toContain(
    "reads of projects/acme-ci/roles/infraWatcher4711: the role's own line, not the list",
  );
  expect(read().match(/alloydb.backups.get.*/g)).toEqual(['alloydb.backups.get # Ann has checked this.']);
  edit(cwd, FILE, /.*acme-ci\/roles\/infraWatcher4711.*\n/g, '');
  const granted = await roles();
  expect([granted['ci Watcher'], granted['dev Watcher'], granted['prod Watcher']]).toEqual([
    undefined,
    WATCHED,
    WATCHED,
  ]);
  expect(await derive()).not.toContain('infraWatcher');
});

async function twoProjects(...withBucket: readonly string[]) {
  const repository = repositoryIn(temporaryFolder());
  repository.declare(...withBucket);
  await succeed(`${INIT} --ci github`, repository);
  const bucketReaders = async () =>
    Object.entries(await repository.roles()).flatMap(([name, permissions]) =>
      name.endsWith('Reader') && permissions.includes(BUCKET_READ) ? name : [],
    );
  return { ...repository, bucketReaders };
}

test.each(['dev', 'prod'])("a kind that only %s gains does not widen the other's role", async (stack) => {
  const { declare, derive, listCount, bucketReaders } = await twoProjects();
  const lists = listCount();
  declare(stack);
  await derive();
  expect([await bucketReaders(), listCount()]).toEqual([[`${stack} Reader`], lists + 1]);
  declare('dev', 'prod');
  await derive();
  expect([await bucketReaders(), listCount()]).toEqual([['dev Reader', 'prod Reader'], lists]);
});

test.each([
  ['dev', 'prod'],
  ['prod', 'dev'],
])('the lines that %s no longer needs can be deleted, while %s keeps them', async (former, user) => {
  const { cwd, declare, derive, bucketReaders } = await twoProjects('dev', 'prod');
  declare(user);
  const advised = new RegExp(`acme-${former}/roles/infraReader4711, in the list (.*): ${BUCKET_READ}`);
  const [, list] = advised.exec(await derive()) ?? [];
  expect(await bucketReaders()).toEqual(['dev Reader', 'prod Reader']);
  edit(cwd, FILE, new RegExp(`(?<=&${list}\n( +- .*\n)*) +- storage.*\n`, 'g'), '');
  expect(await bucketReaders()).toEqual([`${user} Reader`]);
  expect(await derive()).not.toContain('reads of');
});

test('a list that somebody has emptied is filled again', async () => {
  const { cwd, derive, roles } = await twoProjects();
  const before = await roles();
  edit(cwd, FILE, /(?<=&infraReader4711\n)( +- .*\n)+/, '');
  expect(await roles()).not.toEqual(before);
  await derive();
  expect(await roles()).toEqual(before);
});

test("an addition to a person's own alias keeps its lines, and leaves its anchor alone", async () => {
  const { cwd, declare, derive, read } = await twoProjects();
  edit(cwd, FILE, 'apply-dev:', 'apply-dev: &mine\n          - roles/dns.admin');
  edit(cwd, FILE, /apply-prod:\n( +- .*\n)+/, 'apply-prod: *mine\n');
  declare('prod');
  await derive();
  const { dev, prod } = parse(read()).environments;
  expect(prod.grants['projects/acme-prod']['apply-prod']).toEqual(
    expect.arrayContaining(['roles/dns.admin', 'roles/storage.admin']),
  );
  expect(dev.grants['projects/acme-dev']['apply-dev']).not.toContain('roles/storage.admin');
});

test('a file that writes out the permissions of each role gets the lists, and loses no permission', async () => {
  const { cwd, derive, listCount, read, roles } = await twoProjects();
  const { environments } = parse(read());
  writeFileSync(join(cwd, FILE), stringify({ environments }, { aliasDuplicateObjects: false }));
  edit(cwd, FILE, '- pubsub.topics.get', '- dns.changes.get\n        - pubsub.topics.get');
  const before = await roles();
  expect(Object.values(before).flat()).toContain('dns.changes.get');
  expect(await derive()).toContain(`Wrote ${FILE}`);
  expect([await roles(), listCount()]).toEqual([before, 4]);
  expect(await derive()).toContain(`Kept ${FILE}`);
});
