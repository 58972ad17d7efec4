import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { FLAGS } from '../../src/library/flags.ts';
import { IDLE_FLAGS } from '../../src/library/unused-flags.ts';
import { expectExit, ORG, openCloudInside } from '../support/cloud/google.ts';
import { folder } from '../support/cloud/playbooks.ts';
import { infraInside } from '../support/program/cli-host.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

async function run(line: string) {
  const cloud = await openCloudInside();
  cloud.write({ steps: [folder('shared', { parent: ORG, display_name: 'shared' })] }, 'p.yaml');
  const ended = await cloud.run(line.split(' '));
  expectExit(ended, 0);
  return ended;
}

test.each([
  ['plan p.yaml --lock-timeout 5s', '--lock-timeout has no effect on infra plan.'],
  ['destroy p.yaml --no-rollback', '--no-rollback has no effect on infra destroy.'],
  ['exec p.yaml --detailed-exitcode', '--detailed-exitcode has no effect on infra exec.'],
  ['drift --workload prod.yaml', '--workload has no effect on infra drift without a playbook.'],
  ['orphans p.yaml --include-found', '--include-found has no effect on infra orphans without'],
  ['log owned --limit 1 -q', '--limit has no effect on infra log owned.'],
  ['emulator reset --port 1', '--port has no effect on infra emulator reset.'],
  ['explain USAGE --api-version v1', '--api-version has no effect'],
])('%s warns once and goes on', async (line, warning) => {
  expect((await run(line)).stderr.split(warning)).toHaveLength(2);
});

test.each(['log show --limit 1', 'destroy p.yaml --actor ann'])('%s does not warn', async (line) => {
  expect((await run(`${line} -q`)).stderr).toBe('');
});

test.each(['json', 'ndjson'])('the warning is part of the %s result', async (format) => {
  expect((await run(`plan p.yaml --fail-fast --format ${format}`)).stdout.match(/FLAG_UNUSED/g)).toHaveLength(1);
});

test.each(['inventory --from projects/acme-shop', 'drift', 'recover'])(
  '%s on the emulator has one error for an unknown credential, and one warning for a known one',
  async (line) => {
    const home = temporaryFolder();
    mkdirSync(join(home, '.config/infra'), { recursive: true });
    writeFileSync(join(home, '.config/infra/config.yaml'), 'credentials: { reader: { type: gcp_adc } }', {
      mode: 0o600,
    });
    const codes = async (name: string) => {
      const { stderr } = await infraInside([...line.split(' '), '--emulator', '--credential', name], {
        cwd: home,
      });
      return stderr.match(/FLAG_UNUSED|UNKNOWN_CREDENTIAL/g);
    };
    expect(await codes('raeder')).toEqual(['UNKNOWN_CREDENTIAL']);
    expect(await codes('reader')).toEqual(['FLAG_UNUSED']);
  },
);

test('the table names only flags that the verb has', async () => {
  for (const [verbs, names] of IDLE_FLAGS)
    for (const verb of verbs) {
      const { stdout } = await infraInside([verb, '--help']);
      for (const name of names) expect(stdout).toContain(`  ${FLAGS[name].syntax.split(' ')[0]} `);
    }
});
