import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { factOf } from '../../eventlog/support/facts.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const folder = (name: string) => `
  - step: ${name}
    tool:
      kind: provider
      action: google.cloudresourcemanager.folders.ensure
      auth: org_admin
      reconcile: enforce
      dry_run: false
      spec: { timeout: 5 }
      input: { parent: organizations/1, display_name: ${name} }`;

function project(when: string) {
  const cwd = temporaryFolder();
  const playbook = `apiVersion: noetl.io/v2
kind: Playbook
metadata: { name: router }
executor: { profile: local }
keychain: []
workload: { env: dev }
workflow:${folder('start')}
    next: { spec: { mode: exclusive }, arcs: [{ step: prod, when: "{{ ${when} }}" }, { step: dev }] }${folder('prod')}${folder('dev')}
`;
  writeFileSync(join(cwd, 'p.yaml'), playbook);
  const infra = (line: string) => infraInside([...line.split(' '), '--emulator'], { cwd });
  const owned = async () => JSON.parse((await infra('log owned --format json')).stdout).owned;
  return { cwd, infra, owned };
}

test('exec and plan take the same arc', async () => {
  const { infra, owned } = project("workload.env == 'prod'");
  expect((await infra('exec p.yaml')).code).toBe(0);
  expect(await owned()).toMatchObject(['dev', 'start'].map((display_name) => ({ last_desired: { display_name } })));
  expect(JSON.parse((await infra('plan p.yaml --format json')).stdout).summary).toMatchObject({ none: 2, skipped: 1 });
});

test('a condition on a result is refused before the first step runs', async () => {
  const { infra, owned } = project('start.data.changed');
  const { code, stdout, stderr } = await infra('exec p.yaml');
  expect([code, await owned()]).toEqual([3, []]);
  expect(stdout + stderr).toContain('CONDITIONAL_ROUTE');
});

test('exec warns about a fact that it cannot use', async () => {
  const { cwd, infra } = project('false');
  writeFileSync(join(cwd, 'facts.jsonl'), JSON.stringify({ provider_fact: { ...factOf('a'), verb: 'make' } }));
  expect((await infra('exec p.yaml --read-eventlog facts.jsonl')).stderr).toContain('a fact is ignored');
});

test.each(["env != 'dev'", "env not in ['dev']", 'env'])('%s is refused: env is not workload.env', async (when) => {
  const { infra, owned } = project(when);
  const { code, stderr } = await infra('exec p.yaml');
  expect([code, await owned()]).toEqual([3, []]);
  expect(stderr).toContain('workload.env');
});

test.each(['env.INFRA_A is defined', "'INFRA_A' in env", "workload['env'] == 'env'"])(
  '%s is evaluated',
  async (when) => {
    expect((await project(when).infra('exec p.yaml')).code).toBe(0);
  },
);

test('an extra input is a note under exec, and an error in a plan', async () => {
  const { cwd, infra } = project('false');
  const path = join(cwd, 'p.yaml');
  writeFileSync(path, readFileSync(path, 'utf8').replace('input: {', 'input: { ticket: 12,'));
  expect(await infra('exec p.yaml')).toMatchObject({ code: 0, stderr: expect.stringContaining('"ticket"') });
  expect((await infra('plan p.yaml')).code).toBe(3);
});
