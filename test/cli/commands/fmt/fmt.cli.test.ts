import { chmodSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fixture } from '../../../support/cloud/fixtures.ts';
import { runInfra } from '../../../support/program/cli-host.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

function folderWith(text: string) {
  const cwd = temporaryFolder();
  const path = join(cwd, 'p.yaml');
  writeFileSync(path, text);
  return { cwd, path, read: () => readFileSync(path, 'utf8'), run: (...argv: string[]) => runInfra(argv, { cwd }) };
}

const MESSY = `# The organisation.

workflow:   # in order
    # about the step
    -   tool:
            # about the input
            input: {parent: 'organizations/1',display_name: '{{ iter.x }}'}   # beside it
            action: "google.cloudresourcemanager.folders.ensure"
            kind: provider
        loop: {iterator: x, in: [ 'web',"ops" ]}
        # about the name
        step: folders
# about the workload
workload: {z: 1, a: 2}
metadata: {name: org}
apiVersion: infra/v1

# The end.
`;
const TIDY = `# The organisation.

apiVersion: infra/v1
metadata: { name: org }
# about the workload
workload: { z: 1, a: 2 }
workflow: # in order
  # about the step
  # about the name
  - step: folders
    loop: { in: [web, ops], iterator: x }
    tool:
      kind: provider
      action: google.cloudresourcemanager.folders.ensure
      # about the input
      input: { parent: organizations/1, display_name: "{{ iter.x }}" } # beside it

# The end.
`;

test.each([
  [MESSY, TIDY],
  ['- a:  1\n  # b: 2\n\n# next\n- c: 3\n', '- a: 1\n  # b: 2\n\n# next\n- c: 3\n'],
  [
    'a:  [0123, 1.0, 1e3, 12345678901234567890, ~, no, True]\nb:\n',
    'a: [0123, 1.0, 1e3, 12345678901234567890, ~, no, True]\nb:\n',
  ],
  [
    `a: ['1', 'no', '', 'null', '2030-01-01', 'a, b', 'a: "b"', "\\u00a0"]`,
    `a: ["1", "no", "", "null", "2030-01-01", "a, b", "a: \\"b\\"", "\\u00a0"]\n`,
  ],
  ['a: [x, # one\n   y]\n', 'a:\n  - x # one\n  - y\n'],
  ['a: |\n     #cloud-config\n     b:  1\n', 'a: |\n  #cloud-config\n  b:  1\n'],
  ['a:   1 # one\r\n#\r\n# two\r\nb: !!int 2\r\n', 'a: 1 # one\r\n#\r\n# two\r\nb: !!int 2\r\n'],
  ['workflow: &w []\nworkload: {a: *w}\nkind: Playbook\n', 'kind: Playbook\nworkflow: &w []\nworkload: { a: *w }\n'],
])('rewrites a file once: %#', async (before, after) => {
  const { run, read, path } = folderWith(before);
  chmodSync(path, 0o640);
  expect(await run('fmt', '--check', 'p.yaml')).toMatchObject({ code: 2, stdout: 'p.yaml\n', stderr: '' });
  expect(read()).toBe(before);
  expect(await run('fmt', 'p.yaml')).toMatchObject({ code: 0, stdout: 'p.yaml\n' });
  expect(read()).toBe(after);
  expect(statSync(path).mode & 0o777).toBe(0o640);
  expect(await run('fmt', '--check', 'p.yaml')).toMatchObject({ code: 0, stdout: '' });
});

test('keeps the digest', async () => {
  const { run } = folderWith(fixture('org-foundation'));
  const digest = async () => JSON.parse((await run('plan', 'p.yaml', '--emulator', '--format', 'json')).stdout).digest;
  const before = await digest();
  expect(before).toHaveLength(64);
  expect((await run('fmt', 'p.yaml')).stdout).toBe('p.yaml\n');
  expect(await digest()).toBe(before);
});

test('leaves invalid YAML and JSON files alone, and formats the other files', async () => {
  const { run, read, cwd } = folderWith('a:   [');
  for (const name of ['q.yaml', 'r.json']) writeFileSync(join(cwd, name), '{"a":   1}');
  const ended = await run('fmt', 'p.yaml', 'missing.yaml', 'q.yaml', 'r.json');
  expect(ended).toMatchObject({ code: 3, stdout: 'q.yaml\n' });
  expect(ended.stderr).toMatch(/p.yaml:1.*missing.yaml does not exist/s);
  expect(read()).toBe('a:   [');
});

test('a comment beside an anchor stays at the top of its map', async () => {
  const { run, read } = folderWith('workflow:\n  - tool: &t # shared\n      input: {}\n      kind: provider\n');
  await run('fmt', 'p.yaml');
  expect(read()).toMatch(/# shared\s+(&t\s+)?kind: provider/);
  expect((await run('fmt', '--check', 'p.yaml')).stdout).toBe('');
});

test('the keys of place and `labels` stand between the stack and the other settings', async () => {
  const keys = 'protect: true, labels: { a: b }, zone: z, region: r, project: p, stack: s';
  const tidy = 'stack: s, project: p, region: r, zone: z, labels: { a: b }, protect: true';
  const { run, read } = folderWith(
    `defaults: { ${keys} }\nworkflow:\n  - { input: {}, ${keys}, action: a, step: one }\n`,
  );
  await run('fmt', 'p.yaml');
  expect(read()).toBe(`defaults: { ${tidy} }\nworkflow:\n  - { step: one, action: a, ${tidy}, input: {} }\n`);
});
