import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { googleCatalogue } from '../../../src/providers/google/catalogue.ts';
import { expectExit, ORG } from '../../support/cloud/google.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const grants = (count: number) => `
apiVersion: infra/v1
metadata: { name: grants }
defaults: { stack: prod, reconcile: enforce, dry_run: false }
workflow:
  - step: grants
    tool:
      kind: provider
      action: google.cloudresourcemanager.organizations.iam.ensure_binding
      input:
        organization: ${ORG}
        role: roles/viewer
        members: ${JSON.stringify(Array.from({ length: count }, (_, at) => `user:u${at}@acme.example`))}
`;

it.each(['apply', 'exec'])('%s resumes an interrupted batch without indexing the log for each step', async (verb) => {
  const cwd = temporaryFolder();
  const run = async (...argv: readonly string[]) => {
    const ended = await infraInside([...argv, '--emulator', '--format', 'json'], { cwd });
    expectExit(ended, 0);
    return JSON.parse(ended.stdout);
  };
  const applyGrants = async (count: number) => {
    writeFileSync(join(cwd, 'grants.yaml'), grants(count));
    return await run('apply', '--confirm', (await run('plan', 'grants.yaml')).digest);
  };
  await applyGrants(1);
  const { digest } = await applyGrants(41);
  const log = join(cwd, '.infra/emulator/eventlog.jsonl');
  const rows = readFileSync(log, 'utf8');
  writeFileSync(log, rows.slice(0, rows.indexOf('\n', rows.lastIndexOf('"provider.intent"')) + 1));

  if (googleCatalogue.aliases === null) throw new Error('Google has aliases');
  const spelled = vi.spyOn(googleCatalogue.aliases, 'canonicalUrn');
  onTestFinished(() => spelled.mockRestore());
  if (verb === 'exec') expectExit(await infraInside(['exec', 'grants.yaml', '--emulator'], { cwd }), 0);
  else expect((await run('apply', '--confirm', digest)).summary).toMatchObject({ changed: 0, noop: 41 });
  const indexings = spelled.mock.calls.filter(([urn]) => urn.includes('user:u0@')).length;
  expect(indexings).toBeGreaterThan(0);
  expect(indexings).toBeLessThan(10);
  expect((await run('log', 'owned')).owned).toHaveLength(41);
});
