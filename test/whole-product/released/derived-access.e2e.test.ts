// The bootstrap and pipeline-access.yaml that 0.12.0 wrote, with the built program.
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { ROOT } from '../../support/program/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { differences } from './compare.ts';
import { built, RELEASED, released } from './left-folder.ts';

const DERIVED = '0.12.0/derived';

function leftRepository(): string {
  const cwd = temporaryFolder();
  cpSync(join(ROOT, 'fixtures/pipelines-0.12.0'), cwd, { recursive: true });
  cpSync(join(RELEASED, DERIVED, 'playbook.yaml'), join(cwd, 'playbook.yaml'));
  return cwd;
}

test('the bootstrap of 0.12.0 grants each role of its pipeline-access.yaml', async () => {
  const cwd = leftRepository();
  const environments: Record<string, { grants: Record<string, Record<string, string[]>> }> = parse(
    readFileSync(join(cwd, 'pipeline-access.yaml'), 'utf8'),
  ).environments;
  const listed = Object.values(environments).flatMap(({ grants }) =>
    Object.entries(grants['projects/acme-ci'] ?? {}).flatMap(([identity, roles]) =>
      roles.map((role) => `${identity} ${role}`),
    ),
  );
  const { code, document } = await built(cwd, 'plan', 'bootstrap.yaml', '--offline');
  const planned = document.steps
    .filter(({ address }: { address: string }) => address.startsWith('access['))
    .map(({ desired }: { desired: Record<string, string> }) => {
      return `${/infra-(.*)-4711/.exec(desired['member'] ?? '')?.[1]} ${desired['role']}`;
    });
  expect(listed).toContain('apply-prod roles/pubsub.editor');
  expect([code, new Set(planned)]).toEqual([0, new Set(listed)]);
});

/** A custom role has replaced the watcher's securityReviewer. */
function withoutWatcherRole(document: { readonly access: Record<string, unknown[]> }) {
  const isKept = (one: unknown) => !/securityReviewer|infraWatcher/.test(JSON.stringify(one));
  const lists = Object.entries(document.access).map(([key, list]) => [key, list.filter(isKept)]);
  return { ...document, access: Object.fromEntries(lists) };
}

test('init --access reads that file, and reports the same for another playbook', async () => {
  const { code, document } = await built(leftRepository(), 'init', '--access');
  expect([
    code,
    differences(withoutWatcherRole(released(DERIVED, 'init-access')), withoutWatcherRole(document)),
  ]).toEqual([0, []]);
});
