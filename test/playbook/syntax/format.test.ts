import { expect, test } from 'vitest';
import { formatPlaybook } from '../../../src/playbook/syntax/format.ts';
import { Findings } from '../../../src/playbook/yaml/diagnostic-collector.ts';

const format = (text: string, findings = new Findings()) => formatPlaybook(text, 'p.yaml', findings);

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
  ['workflow: &w []\nworkload: {a: *w}\nkind: Playbook\n', 'kind: Playbook\nworkflow: &w []\nworkload: { a: *w }\n'],
])('rewrites a text once: %#', (before, after) => {
  expect(format(before)).toBe(after);
  expect(format(after)).toBe(after);
});

test('a comment beside an anchor stays at the top of its map', () => {
  const formatted = format('workflow:\n  - tool: &t # shared\n      input: {}\n      kind: provider\n') ?? '';
  expect(formatted).toMatch(/# shared\s+(&t\s+)?kind: provider/);
  expect(format(formatted)).toBe(formatted);
});

test('the keys of place and `labels` stand between the stack and the other settings', () => {
  const keys = 'protect: true, labels: { a: b }, zone: z, region: r, project: p, stack: s';
  const tidy = 'stack: s, project: p, region: r, zone: z, labels: { a: b }, protect: true';
  expect(format(`defaults: { ${keys} }\nworkflow:\n  - { input: {}, ${keys}, action: a, step: one }\n`)).toBe(
    `defaults: { ${tidy} }\nworkflow:\n  - { step: one, action: a, ${tidy}, input: {} }\n`,
  );
});

test("unknown keys go last, and a data file's keys keep their order", () => {
  expect(format('z: 1\nworkflow: []\na: 2\nkind: Playbook\n')).toBe('kind: Playbook\nworkflow: []\nz: 1\na: 2\n');
  expect(format('metadata: 1\napiVersion: 2\n')).toBe('metadata: 1\napiVersion: 2\n');
});

test('refuses a text in which sorting would give an alias another value', () => {
  const findings = new Findings();
  expect(format('workflow: &a []\nmetadata: &a { name: x }\nx-copy: 1\noutputs: { b: *a }\n', findings)).toBeNull();
  expect(findings.list()).toMatchObject([{ code: 'YAML_INVALID', detail: expect.stringContaining('change a value') }]);
});
