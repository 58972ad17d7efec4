import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import type { FakeYcFault } from '../../../src/emulator/yc/options.ts';
import { FOLDER, openYcCloud, type YcCloud } from '../../support/cloud/yandex.ts';
import { environment, ROOT } from '../../support/program/cli-process.ts';
import { relayedCli } from '../../support/program/relay.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { census } from '../../support/yandex-services/steps.ts';

// `npm run test:live -- --folder`, on the fake only.

const SLOW = { timeout: 240_000 };
const WITH_IMAGE = ['--yes', '--image', 'cr.yandex/x/app:1'];
const DOCKER = 'echo "docker $*" >&2';
const NEW_IMAGE = { match: 'serverless container revision deploy', argv: 'registry\\.yandexcloud\\.net' };

/** The PATH has only `docker`, a shell script that stands in for that program. With null it is empty. */
async function live({ executable }: YcCloud, flags: readonly string[] = [], docker: string | null = DOCKER) {
  const [out, programs] = [temporaryFolder(), temporaryFolder()];
  if (docker !== null) writeFileSync(join(programs, 'docker'), `#!/bin/sh\n${docker}\n`, { mode: 0o700 });
  const argv = ['--folder', FOLDER, '--yc', executable, '--out', out, '--infra', await relayedCli()];
  const child = spawn(process.execPath, [join(ROOT, 'test/whole-product/live/run.mjs'), ...argv, ...flags], {
    env: environment(out, { PATH: programs }),
  });
  const [[code], ...streams] = await Promise.all([once(child, 'close'), text(child.stdout), text(child.stderr)]);
  const [name] = readdirSync(out);
  const report = name === undefined ? null : JSON.parse(readFileSync(join(out, name, 'report.json'), 'utf8'));
  return { code, output: streams.join(''), report };
}

test('each open question gets its answer, and the folder is left as it was', SLOW, async () => {
  const services = { clusterNeedsUser: true, strictGrants: true, deployInherits: true };
  const cloud = await openYcCloud({ knobs: { services } });
  await cloud.yc('vpc', 'gateway', 'create', '--name', 'theirs');
  const { code, output, report } = await live(cloud, WITH_IMAGE);
  expect(code, output).toBe(0);
  expect(report).toMatchObject({
    passed: true,
    left: [],
    questions: [
      { question: expect.stringContaining('Cloud Registry'), answer: 'yes' },
      { question: expect.stringContaining('stopped machine'), answer: 'yes' },
      { question: expect.stringContaining('default security'), answer: 'yes', detail: 'ANY 0-65535 from 0.0.0.0/0' },
      { question: expect.stringContaining('--public-list'), answer: 'yes' },
      { question: expect.stringContaining('--description ""'), answer: 'yes' },
      { question: expect.stringContaining('--grants ""'), answer: 'yes' },
      { question: expect.stringContaining('--service-account-id ""'), answer: 'yes' },
    ],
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
  expect(output).toMatch(/^docker push registry\.yandexcloud\.net\/cn1\w+\/live-\w+:1$/m);
  expect(cloud.commands).toContainEqual(expect.stringContaining('registry force-delete'));
  const lastUpdate = cloud.fake.commands().findLast(({ argv }) => argv.join(' ').startsWith('storage bucket update'));
  expect(lastUpdate?.argv).toEqual(expect.arrayContaining(['--public-read=false', '--public-list=false']));
});

test('a refusal is the answer "no", and the run passes', SLOW, async () => {
  const cloud = await openYcCloud({ knobs: { services: { ignoresEmpty: true } } });
  const stopped = { code: 'FailedPrecondition', message: 'the instance is stopped' } as const;
  cloud.fake.addFaults({ match: 'compute instance add-one-to-one-nat', action: { kind: 'fail', failure: stopped } });
  const failure = { code: 'InvalidArgument', message: 'unsupported registry' } as const;
  cloud.fake.addFaults({ ...NEW_IMAGE, action: { kind: 'fail', failure } });
  const ssh = {
    protocol_name: 'TCP',
    ports: { from_port: '22', to_port: '22' },
    cidr_blocks: { v4_cidr_blocks: ['0.0.0.0/0'] },
  };
  const rules = [ssh, { predefined_target: 'self_security_group' }].map((rule) => ({ direction: 'INGRESS', ...rule }));
  cloud.fake.addFaults({ match: 'vpc security-group get', nth: 1, action: { kind: 'patch', set: { rules } } });
  const onlyList = { anonymous_access_flags: { read: null } };
  cloud.fake.addFaults({ match: 'storage bucket get', nth: 6, action: { kind: 'patch', set: onlyList } });
  const { code, output, report } = await live(cloud, WITH_IMAGE);
  expect(code, output).toBe(0);
  expect(report.questions).toMatchObject([
    { answer: 'no', detail: expect.stringContaining('unsupported registry') },
    { answer: 'no', detail: expect.stringMatching(/^add: .*FailedPrecondition/) },
    { answer: 'no', detail: 'TCP 22-22 from 0.0.0.0/0; ANY 0-65535 from self_security_group' },
    { answer: 'no', detail: 'public read went off' },
    { answer: 'no', detail: 'the value stays' },
    { answer: 'no', detail: 'the value stays' },
    { answer: 'no', detail: expect.stringContaining('no fields to update') },
  ]);
  expect(census(cloud)).toEqual({});
});

test.each<[string, string | null, FakeYcFault[], string]>([
  ['docker is missing', null, [], 'docker is missing'],
  ['the push fails', '[ "$1" != push ]', [], 'configure-docker'],
  ['the cloud is away', DOCKER, [{ ...NEW_IMAGE, action: { kind: 'fail', failure: 'unavailable' } }], 'Unavailable'],
])('no question is reached if %s, and a later stage fails', SLOW, async (_, docker, faults, why) => {
  const cloud = await openYcCloud();
  cloud.fake.addFaults(...faults, { match: 'iam service-account add-access-binding', action: { kind: 'exit' } });
  const { code, output, report } = await live(cloud, WITH_IMAGE, docker);
  expect(code, output).toBe(1);
  expect(report.questions).toMatchObject([
    { answer: 'not reached', detail: expect.stringContaining(why) },
    ...Array(6).fill({ answer: 'not reached', detail: 'the run ended earlier' }),
  ]);
  expect([report.left, census(cloud)]).toEqual([[], {}]);
});

test('it names the cost, and runs no command without a terminal or --yes', async () => {
  const cloud = await openYcCloud();
  const { code, output, report } = await live(cloud);
  expect({ code, report, commands: cloud.commands }).toEqual({ code: 3, report: null, commands: [] });
  expect(output).toMatch(/less than 20 RUB.*Pass --yes/s);
});
