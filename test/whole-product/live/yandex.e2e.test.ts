import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { FOLDER, openYcCloud, type YcCloud } from '../../support/cloud/yandex.ts';
import { environment, ROOT } from '../../support/program/cli-process.ts';
import { relayedCli } from '../../support/program/relay.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { census } from '../../support/yandex-services/steps.ts';

// `npm run test:live -- --folder`, on the fake only.

async function live({ executable }: YcCloud, ...flags: readonly string[]) {
  const out = temporaryFolder();
  const argv = ['--folder', FOLDER, '--yc', executable, '--out', out, '--infra', await relayedCli()];
  const child = spawn(process.execPath, [join(ROOT, 'test/whole-product/live/run.mjs'), ...argv, ...flags], {
    env: environment(out, {}),
  });
  const [[code], ...streams] = await Promise.all([once(child, 'close'), text(child.stdout), text(child.stderr)]);
  const [name] = readdirSync(out);
  const report = name === undefined ? null : JSON.parse(readFileSync(join(out, name, 'report.json'), 'utf8'));
  return { code, output: streams.join(''), report };
}

test('each open question gets its answer, and the folder is left as it was', { timeout: 240_000 }, async () => {
  const services = { clusterNeedsUser: true, strictGrants: true, deployInherits: true };
  const cloud = await openYcCloud({ knobs: { services } });
  await cloud.yc('vpc', 'gateway', 'create', '--name', 'theirs');
  const { code, output, report } = await live(cloud, '--yes', '--image', 'cr.yandex/x/app:1');
  expect(code, output).toBe(0);
  expect(report).toMatchObject({
    passed: true,
    left: [],
    answers: {
      'a cluster with a generated password': 'created',
      'a Compose file after update-container': 'stored byte for byte',
      'list-records': { record_sets: [{ name: 'string' }] },
      'a missing dns zone': expect.stringMatching(/DNS zone \w+ not found/),
      'the TTL after replacing 60 by 120': '60',
      'two values in one command': ['10.0.0.1', '10.0.0.2'],
      'a grant added twice': expect.stringContaining('AlreadyExists'),
      'a deployment that omits 256 MB and a variable': { environment: { PROBE: 'yes' } },
    },
  });
  expect(census(cloud)).toEqual({ 'vpc gateway': 1 });
});

test('it names the cost, and runs no command without a terminal or --yes', async () => {
  const cloud = await openYcCloud();
  const { code, output, report } = await live(cloud);
  expect({ code, report, commands: cloud.commands }).toEqual({ code: 3, report: null, commands: [] });
  expect(output).toMatch(/less than 20 RUB.*Pass --yes/s);
});
