// A pipeline moves from the last release's own build to this one. `.ci/release slow` makes that build.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { type CiEvent, FakeForge, FORGE_TOKEN, type ForgeKind, type Pull } from '../../support/ci/forge.ts';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import { openCloud } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { flat } from '../../support/cloud/responses.ts';
import { openYcCloud } from '../../support/cloud/yandex.ts';
import { environment } from '../../support/program/cli-process.ts';
import { BUCKET, createBucket, PROJECT, SEED } from '../../support/scenes/team-project.ts';
import { until } from '../../support/time-limits.ts';
import { declareServices } from '../../support/yandex-services/steps.ts';

const LAST_RELEASE = process.env['INFRA_TEST_LAST_RELEASE'] ?? '';
const NAMES = ['first', 'second', 'third'];
const UPGRADE = 'An earlier release of infra made the reviewed plan, and this is';

/** A playbook that creates the three names, one after another. */
interface Scene {
  readonly cloud: AnyCloud;
  readonly env: Readonly<Record<string, string>>;
  /** The second create arrives, and gets no response. Returns whether it has arrived. */
  hangAtSecond(): () => boolean;
  /** The names whose creates the cloud has got. */
  created(): readonly string[];
}

const after = (at: number) => ({ depends_on: NAMES.slice(0, at) });

async function onGoogle(): Promise<Scene> {
  const cloud = await openCloud({ seed: SEED });
  await createBucket(cloud.emulator.url);
  const topic = (name: string, at: number) =>
    google(name, 'pubsub.topics.ensure', { name: `projects/${PROJECT}/topics/${name}` }, {}, after(at));
  cloud.declare(NAMES.map(topic), { stack: 'prod' });
  const created = () => cloud.writes.flatMap((line) => /^PUT .*\/topics\/(\w+)/.exec(line)?.[1] ?? []);
  const env = {
    INFRA_EVENTLOG: `gs://${BUCKET}/log`,
    STORAGE_EMULATOR_HOST: cloud.emulator.url,
    INFRA_LEASE_TTL: '3s',
  };
  const hangAtSecond = () => {
    cloud.emulator.addFault({ method: 'PUT', path: 'topics/second', times: 1, action: { kind: 'hangAfter' } });
    return () => created().includes('second');
  };
  return { cloud, env, hangAtSecond, created };
}

async function onYandex(): Promise<Scene> {
  const cloud = await openYcCloud();
  declareServices(cloud, Object.fromEntries(NAMES.map((name, at) => [name, ['vpc.network', { name }, after(at)]])));
  const creates = () => cloud.fake.commands().filter(({ argv }) => argv.includes('create'));
  const created = () => creates().flatMap(({ argv }) => NAMES.find((name) => argv.includes(name)) ?? []);
  const hangAtSecond = () => {
    cloud.fake.addFaults({ match: 'vpc network create', nth: 2, action: { kind: 'hang', when: 'after' } });
    return () => cloud.counts['network'] === 2;
  };
  return { cloud, env: { INFRA_EVENTLOG: '.infra/eventlog.jsonl' }, hangAtSecond, created };
}

async function openPipeline(kind: ForgeKind, scene: Scene) {
  const { cloud } = scene;
  const forge = await new FakeForge(kind).start();
  const job = (verb: string, event: CiEvent) => {
    // A job's machine is new, and so has no stored plan and no lock.
    for (const name of ['plans', 'locks']) rmSync(join(cloud.folder, '.infra', name), { recursive: true, force: true });
    const env = { ...scene.env, ...forge.variables(event), [`${kind.toUpperCase()}_TOKEN`]: FORGE_TOKEN };
    return {
      argv: ['ci', verb, '--', 'playbook.yaml', '--prune', ...(verb === 'apply' ? ['--lock-timeout', '30s'] : [])],
      env,
    };
  };
  const before = (verb: string, event: CiEvent) => {
    const { argv, env } = job(verb, event);
    const options = { cwd: cloud.folder, env: environment(cloud.folder, cloud.env(env)), extendEnv: false };
    return execa(process.execPath, [join(LAST_RELEASE, 'bin/infra.js'), ...argv], { ...options, stdin: 'ignore' });
  };
  const upgraded = async (verb: string, event: CiEvent) => {
    const { argv, env } = job(verb, event);
    const { code, stdout, stderr } = await cloud.run(argv, env);
    return { code, output: flat(stdout + stderr) };
  };

  /** Expects a refusal in the job's log and on the pull request, and follows its advice. */
  async function expectWayOn(pull: Pull, merge: CiEvent, told: string) {
    const created = scene.created();
    const refused = await upgraded('apply', merge);
    expect([refused.code, scene.created()], refused.output).toEqual([5, created]);
    const comment = pull.comments.at(-1)?.body ?? '';
    for (const text of [refused.output, comment]) expect(text).toMatch(new RegExp(`${UPGRADE}.*${told}`, 's'));
    expect(comment).toMatch(/open a new pull request that touches this file.*playbook\.yaml/s);

    const next = forge.open();
    expect(await upgraded('plan', { name: 'pull_request', pull: next })).toMatchObject({ code: 0 });
    expect(await upgraded('apply', forge.merge(next))).toMatchObject({ code: 0 });
    expect(scene.created()).toEqual(NAMES);
    for (const line of ['plan playbook.yaml --prune --detailed-exitcode', 'drift playbook.yaml', 'log verify'])
      expect(await cloud.run(line.split(' '), scene.env), line).toMatchObject({ code: 0 });
  }

  const pull = forge.open();
  await before('plan', { name: 'pull_request', pull });
  return { pull, merge: forge.merge(pull), before, expectWayOn };
}

describe.skipIf(LAST_RELEASE === '').each([
  ['github', 'Google', onGoogle],
  ['gitlab', 'Google', onGoogle],
  ['github', 'Yandex', onYandex],
] as const)('on %s and %s, infra is upgraded', { timeout: 180_000 }, (kind, _, openScene) => {
  test('between a plan and its apply', async () => {
    const { pull, merge, expectWayOn } = await openPipeline(kind, await openScene());
    await expectWayOn(pull, merge, 'An upgrade can change');
  });

  test('between a killed apply and its resume', async () => {
    const scene = await openScene();
    const { pull, merge, before, expectWayOn } = await openPipeline(kind, scene);
    const hasArrived = scene.hangAtSecond();
    const killed = before('apply', merge);
    await until(hasArrived, 'the second create');
    killed.kill('SIGKILL');
    await expect(killed).rejects.toMatchObject({ signal: 'SIGKILL' });
    await expectWayOn(pull, merge, 'An earlier apply of this plan has done 2 (of its 3 )?steps');
  });
});
