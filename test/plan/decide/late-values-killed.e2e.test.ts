import { expect, it } from 'vitest';
import { expectExit } from '../../support/cloud/google.ts';
import { ensureBuilt } from '../../support/program/cli-process.ts';
import {
  backend,
  liveService,
  liveVariable,
  PROJECT,
  proxy,
  publisher,
  ROLE,
  RUNNER,
  shop,
  URI,
} from '../../support/scenes/late-values.ts';
import { until } from '../../support/time-limits.ts';

const STEPS = [
  backend(),
  proxy(`{{ ${URI} | replace('https://', 'grpcs://') }}`),
  {
    ...publisher('serviceAccount:{{ steps.backend.resource.template.serviceAccount | lower }}'),
    depends_on: ['proxy'],
  },
];
const SERVICES = `/v2/projects/${PROJECT}/locations/us-west2/services`;
const POLICY = `/v3/projects/${PROJECT}:setIamPolicy`;

it.each([
  ['after the cloud has made the source', SERVICES, 1, 'hangAfter'],
  ['after the cloud has taken the late value', SERVICES, 2, 'hangAfter'],
  ["before the cloud has the late member's grant", POLICY, 1, 'hang'],
  ["after the cloud has the late member's grant", POLICY, 1, 'hangAfter'],
] as const)('an apply that is killed %s resumes under its digest', { timeout: 240_000 }, async (_, path, nth, kind) => {
  await ensureBuilt();
  const cloud = await shop(...STEPS);
  const apply = ['apply', '--confirm', (await cloud.plan()).plan.digest ?? ''];
  cloud.emulator.addFault({ method: 'POST', path, nth, action: { kind } });
  const { child, ended } = cloud.start(apply);
  const sent = () => cloud.requests.filter((request) => request === `POST ${path}`).length;
  await until(() => sent() >= nth || child.exitCode !== null, 'the request').finally(() => child.kill('SIGKILL'));
  expect((await ended).signal).toBe('SIGKILL');
  cloud.emulator.clearFaults();

  const lock = /infra unlock (\w+)/.exec((await cloud.run(apply)).stderr)?.[1] ?? '';
  expectExit(await cloud.run(['unlock', lock]), 0);
  expectExit(await cloud.run(apply), 0);
  expect(await liveVariable(cloud)).toBe((await liveService(cloud, 'backend')).uri.replace('https://', 'grpcs://'));
  expect(cloud.membersOf(`projects/${PROJECT}`, ROLE)).toEqual([`serviceAccount:${RUNNER}`]);
  expectExit(await cloud.plan('--prune', '--detailed-exitcode'), 0);
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
});
