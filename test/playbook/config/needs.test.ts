import { expect, test } from 'vitest';
import { parseProjectConfig } from '../../../src/playbook/config/project.ts';
import { orderOfStacks, stacksNeeding } from '../../../src/playbook/config/stacks.ts';

const read = (...entries: string[]) => parseProjectConfig('/repo/infra.yaml', ['stacks:', ...entries].join('\n  '));

test('needs is a list of stacks, or a map from the names that templates use', async () => {
  const { config } = await read(
    'app: { needs: { org: org, net: net-prod } }',
    'net-prod: { needs: [org] }',
    'pr-*: { ephemeral: true, needs: [net-prod] }',
    'org:',
  );
  const stacks = config?.stacks ?? new Map();
  expect(Object.fromEntries(stacks.get('app').needs)).toEqual({ org: 'org', net: 'net-prod' });
  expect(Object.fromEntries(stacks.get('net-prod').needs)).toEqual({ org: 'org' });
  expect(orderOfStacks(stacks)).toEqual(['org', 'net-prod', 'app']);
  expect(stacksNeeding(stacks, 'net-prod')).toEqual(['app', 'pr-*']);
});

test.each([
  ['[orgs]', 16, 'Stack a needs the unknown stack "orgs".'],
  ['{ o: orgs }', 20, 'Stack a needs the unknown stack "orgs".'],
  ['["pr-*"]', 16, 'Stack a needs "pr-*", which is a pattern.'],
  ['[pr-1]', 16, 'Stack a needs "pr-1", which is ephemeral.'],
  ['[trial]', 16, 'Stack a needs "trial", which is ephemeral.'],
  ['[team-x]', 16, 'Stack a needs "team-x", which only a pattern matches.'],
  ['[a]', 16, 'Stacks need each other in a cycle: a -> a.'],
  ['[org, b]', 21, 'Stacks need each other in a cycle: a -> b -> a.'],
  ['org', 15, 'stacks.a.needs must be a list of stacks, or a mapping from a name to a stack.'],
  ['[[org]]', 16, 'Each entry of stacks.a.needs must be the name of a stack.'],
])('needs: %s is refused at its place', async (needs, column, detail) => {
  const others = ['org:', 'b: { needs: [a] }', 'pr-*: { ephemeral: true }', 'trial: { ephemeral: true }', 'team-*:'];
  const { config, diagnostics } = await read(`a: { needs: ${needs} }`, ...others);
  expect(config).toBeNull();
  expect(diagnostics).toMatchObject([{ code: 'CONFIG_INVALID', detail, source: { line: 2, column } }]);
});
