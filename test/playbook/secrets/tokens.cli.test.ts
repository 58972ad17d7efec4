import { expect, it } from 'vitest';
import { CANARY, filesBelow, leaksOf } from '../../support/safety/canary.ts';
import { openFoundation } from '../../support/safety/foundation-cloud.ts';

/** A playbook whose workload has a token that is used both for auth and in another field. */
function playbook(url: string, { desc, name }: { readonly desc: string; readonly name: string }): string {
  return `apiVersion: infra/v1
metadata: { name: elsewhere }
workload: { secret_value: ${JSON.stringify(CANARY)} }
defaults:
  stack: elsewhere
  reconcile: enforce
  endpoint: ${url}
  auth: { type: bearer, token: "{{ workload.secret_value }}" }
workflow:
  - step: shared
    desc: ${JSON.stringify(desc)}
    tool: { kind: provider, provider: google, action: google.cloudresourcemanager.folders.ensure, input: { parent: organizations/123456789012, display_name: ${JSON.stringify(name)} } }
`;
}

const FORMATS = [['-v'], ['--format', 'json'], ['--format', 'ndjson', '--log-format', 'json']];

/** The same, but auth reads the token from the caller's environment and another field has it literally. */
function variablePlaybook(url: string, written: Parameters<typeof playbook>[1]): string {
  return playbook(url, written)
    .replace('token: "{{ workload.secret_value }}"', 'token_env: INFRA_CANARY')
    .replace(/^workload: .*\n/m, '');
}

async function run(written: Parameters<typeof playbook>[1], commands: readonly (readonly string[])[]) {
  const cloud = await openFoundation({ playbook: (url) => playbook(url, written) });
  const texts: Record<string, string> = {};
  const codes: (number | null)[] = [];
  for (const argv of commands) {
    const ended = await cloud.run(argv, {});
    codes.push(ended.code);
    texts[`stdout of ${argv.join(' ')}`] = ended.stdout;
    texts[`stderr of ${argv.join(' ')}`] = ended.stderr;
  }
  Object.assign(texts, filesBelow(cloud.folder, [`${cloud.folder}/foundation.yaml`]));
  texts['what was sent'] = JSON.stringify(cloud.emulator.requests);
  return { codes, texts, leaks: leaksOf([CANARY], texts) };
}

it.each(FORMATS)('a token in a description is shown nowhere (%s %s)', async (...flags) => {
  const { codes, texts, leaks } = await run({ desc: 'made with {{ workload.secret_value }}', name: 'shared' }, [
    ['plan', 'foundation.yaml', ...flags],
    ['apply', 'foundation.yaml', '--confirm', 'a'.repeat(64), ...flags],
    ['exec', 'foundation.yaml', ...flags.filter((flag) => flag !== '-v')],
  ]);
  expect(codes).toEqual([0, 5, 0]);
  expect(leaks).toEqual([]);
  expect(Object.values(texts).join('')).toContain('made with ***redacted***');
});

it.each(FORMATS)('a token in an input is refused and shown nowhere (%s %s)', async (...flags) => {
  const { codes, leaks } = await run({ desc: 'd', name: 'name {{ workload.secret_value }}' }, [
    ['plan', 'foundation.yaml', ...flags],
    ['apply', 'foundation.yaml', '--confirm', 'a'.repeat(64), ...flags],
    ['exec', 'foundation.yaml', ...flags.filter((flag) => flag !== '-v')],
  ]);
  expect(codes).toEqual([3, 3, 3]);
  expect(leaks).toEqual([]);
});

it('a token in a deferred template is never sent or shown', async () => {
  const late = "{{ (steps.first.resource.name ~ workload.secret_value) | replace('organizations', '') }}";
  const cloud = await openFoundation({
    playbook: (url) =>
      playbook(url, { desc: 'd', name: late }).replace(
        'workflow:\n',
        'workflow:\n  - step: first\n    tool: { kind: provider, provider: google, action: google.cloudresourcemanager.folders.ensure, input: { parent: organizations/123456789012, display_name: first } }\n',
      ),
  });
  const ended = await cloud.run(['exec', 'foundation.yaml'], {});
  const texts = { ...ended, code: '', signal: '', sent: JSON.stringify(cloud.emulator.requests) };
  expect(leaksOf([CANARY], texts)).toEqual([]);
});

it.each([
  ['an input', { desc: 'd', name: `name ${CANARY}` }, [3, 3, 3]],
  ['a description', { desc: `made with ${CANARY}`, name: 'shared' }, [0, 5, 0]],
])(
  'a token from a variable that also appears in %s is never shown, stored or sent',
  async (_where, written, wanted) => {
    const cloud = await openFoundation({ playbook: (url) => variablePlaybook(url, written) });
    const texts: Record<string, string> = {};
    const codes: (number | null)[] = [];
    for (const argv of [
      ['plan', 'foundation.yaml', '--format', 'json'],
      ['apply', 'foundation.yaml', '--confirm', 'a'.repeat(64)],
      ['exec', 'foundation.yaml'],
    ]) {
      const ended = await cloud.run(argv, { INFRA_CANARY: CANARY });
      codes.push(ended.code);
      texts[`stdout of ${argv[0]}`] = ended.stdout;
      texts[`stderr of ${argv[0]}`] = ended.stderr;
    }
    Object.assign(texts, filesBelow(cloud.folder, [`${cloud.folder}/foundation.yaml`]));
    texts['what was sent'] = JSON.stringify(cloud.emulator.requests);
    expect(codes).toEqual(wanted);
    expect(leaksOf([CANARY], texts)).toEqual([]);
  },
);
