import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ACCOUNT, type Cloud, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { openRealisticCloud } from '../../support/cloud/realistic.ts';
import type { FakeClock } from '../../support/fake-clock.ts';
import { builtCli } from '../../support/program/built-cli.ts';
import { environment, ROOT } from '../../support/program/cli-process.ts';
import { relayedCli } from '../../support/program/relay.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

// `npm run test:live`, on emulators only.

const SLOW = 240_000;
const services = 'compute iam run secretmanager servicenetworking sqladmin'
  .split(' ')
  .map((api) => `${api}.googleapis.com`);
const PROJECT = { projectId: 'acme-shop', parent: ORG, billingAccountName: ACCOUNT, services };
const OWN_NETWORK = '//compute/projects/acme-shop/global/networks/main';
const refusal = {
  kind: 'respond',
  status: 400,
  body: { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'No.' } },
} as const;

interface Report {
  readonly passed: boolean;
  readonly left: readonly string[] | null;
  readonly stages: readonly { readonly stage: string; readonly error: string | null }[];
}

/** A project that has a network of its own. */
async function existingProject(project = PROJECT): Promise<Cloud> {
  const cloud = await openCloudInside({
    seed: { projects: [project] },
    knobs: { strictResources: true, strictWorkloads: true },
  });
  await cloud.outOfBand('POST', '/compute/v1/projects/acme-shop/global/networks', { name: 'main' });
  return cloud;
}

async function live(
  flags: readonly string[],
  { interruptAt, clock }: { interruptAt?: string; clock?: FakeClock } = {},
) {
  const out = temporaryFolder();
  // Only a real process can be interrupted.
  const infra = await (interruptAt === undefined ? relayedCli(clock) : builtCli());
  const argv = [
    join(ROOT, 'test/whole-product/live/run.mjs'),
    '--project',
    'acme-shop',
    '--out',
    out,
    '--infra',
    infra,
  ];
  const child = spawn(process.execPath, [...argv, ...flags], { env: environment(out, {}) });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => {
      output += text;
      if (interruptAt !== undefined && !child.killed && output.includes(interruptAt)) child.kill('SIGINT');
    });
  const [code] = await once(child, 'close');
  const [name] = readdirSync(out);
  const text = name === undefined ? 'null' : readFileSync(join(out, name, 'report.json'), 'utf8');
  const report: Report | null = JSON.parse(text);
  return { code, output, text, report, stages: report?.stages.map(({ stage, error }) => [stage, error]) };
}

const on = (cloud: Cloud) => ['--yes', '--endpoint', cloud.emulator.url];
const resourcesOf = (cloud: Cloud) => Object.keys(cloud.state.resources).filter((key) => !key.includes('/operations/'));

it('lives the whole life, leaves the project as it was, and reports no secret', { timeout: SLOW }, async () => {
  const cloud = await existingProject();
  const before = { project: cloud.projectOf('acme-shop'), network: cloud.state.resources[OWN_NETWORK] };
  const { code, output, text, report, stages } = await live(on(cloud));
  expect(code, output).toBe(0);
  const names = ['plan', 'apply', 'clean plan', 'edit', 'drift', 'prune', 'destroy'];
  expect(stages).toEqual(names.map((stage) => [stage, null]));
  expect(report).toMatchObject({ passed: true, left: [] });
  expect(resourcesOf(cloud)).toEqual([OWN_NETWORK]);
  expect({ project: cloud.projectOf('acme-shop'), network: cloud.state.resources[OWN_NETWORK] }).toEqual(before);
  const [password] = cloud.emulator.requests.flatMap(({ body }) => (body as { password?: string })?.password ?? []);
  expect(password).toHaveLength(32);
  for (const secret of [password, 'token-of-the-emulator']) expect(output + text).not.toContain(secret);
});

it('passes although Google holds the subnet and the connection, and names the leftovers', {
  timeout: SLOW,
}, async () => {
  const cloud = await openRealisticCloud({ holdsPolls: true, seed: { projects: [PROJECT] } });
  const { code, output, report, stages } = await live(on(cloud), { clock: cloud.clock });
  expect(code, output).toBe(0);
  expect(stages?.at(-1)).toEqual(['destroy', null]);
  expect(report?.passed).toBe(true);
  const kinds = report?.left?.map((urn) => urn.split(':')[2]);
  expect(kinds?.sort()).toEqual(['addresses', 'networks', 'services.connections', 'subnetworks']);
  expect(output).toMatch(/subnetworks\/live-\w+: Google still holds it for Cloud Run/);
  expect(output).toMatch(/googleapis.com: Google still holds it for a service.*\n.*peerings delete/);
  expect(resourcesOf(cloud).filter((key) => !/^\/\/(compute|servicenetworking)\//.test(key))).toEqual([]);
});

it('fails if the subnet stays for another reason', { timeout: SLOW }, async () => {
  const cloud = await existingProject();
  cloud.emulator.addFault({ method: 'DELETE', path: '/subnetworks/', action: refusal });
  const { code, stages } = await live(on(cloud));
  expect(code).toBe(1);
  expect(stages?.at(-2)).toEqual(['destroy', 'the destroy did not do: delete network/subnet']);
});

it('cleans up after a failure, and says what it could not delete', { timeout: SLOW }, async () => {
  const cloud = await existingProject();
  cloud.emulator.addFault({ method: 'POST', path: '/services\\?serviceId=(?!.*validateOnly)', action: refusal });
  cloud.emulator.addFault({ method: 'DELETE', path: '/global/networks/', action: refusal });
  const { code, output, report, stages } = await live(on(cloud));
  expect(code, output).toBe(1);
  expect(stages?.slice(1)).toEqual([
    ['apply', 'infra apply ended with exit code 7'],
    ['clean-up', 'not everything was deleted'],
  ]);
  expect(report?.left).toEqual([expect.stringMatching(/networks\/live-/)]);
  expect(resourcesOf(cloud)).toEqual([OWN_NETWORK, expect.stringMatching(/networks\/live-/)]);
  expect(output).toMatch(
    /Left in project acme-shop:\n {2}google:compute:networks:.*\n.*\n {2}cd .* destroy service.yaml/,
  );
});

it('cleans up after an interrupt', { timeout: SLOW }, async () => {
  const { code, output, report, stages } = await live(['--yes', '--emulator'], {
    interruptAt: 'network/network: created',
  });
  expect(code, output).toBe(130);
  expect(stages?.slice(-2)).toEqual([
    [expect.any(String), 'interrupted'],
    ['clean-up', null],
  ]);
  expect(output).toContain('network/network: deleted');
  expect(report?.left).toEqual([]);
});

it('enables no API, and stops before its first write if one is off', { timeout: SLOW }, async () => {
  const cloud = await existingProject({ ...PROJECT, services: services.slice(0, -1) });
  const { code, stages } = await live(on(cloud));
  expect(code).toBe(1);
  expect(stages).toEqual([['plan', expect.stringContaining('infra plan ended')]]);
  expect(resourcesOf(cloud)).toEqual([OWN_NETWORK]);
});

it('names the cost, and does nothing without a terminal or --yes', async () => {
  const cloud = await existingProject();
  const { code, output, report } = await live(['--endpoint', cloud.emulator.url]);
  expect({ code, report }).toEqual({ code: 3, report: null });
  expect(output).toMatch(/less than 1 USD.*Pass --yes/s);
  expect(cloud.requests).toEqual([]);
});
