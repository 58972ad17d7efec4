import { expect, it } from 'vitest';
import { parse } from 'yaml';
import type { RecordedRequest } from '../../../../src/emulator/google/options.ts';
import type { PlanDocument } from '../../../support/cloud/contract.ts';
import { FailingWrites } from '../../../support/cloud/failing-writes.ts';
import { type Cloud, expectExit } from '../../../support/cloud/google.ts';
import { yamlText } from '../../../support/cloud/playbooks.ts';
import { openRealisticCloud } from '../../../support/cloud/realistic.ts';

// Each write of a service's life fails once: in its create, in an edit that moves it to new resources, and in a prune.

type Edit = (text: string) => string;
type Step = { readonly step: string; readonly use?: string; readonly with?: object };

const SECRETS = 'projects/acme-shop/secrets';
const MOST_RUNS = 40;

const withSteps =
  (change: (steps: Step[]) => object[]): Edit =>
  (text) => {
    const playbook = parse(text);
    return yamlText({ ...playbook, workflow: change(playbook.workflow) });
  };
const only = (...names: string[]) => withSteps((steps) => steps.filter(({ step }) => names.includes(step)));

/** The app gets a secret and a role, in place of those that it had. */
const reading = (id: string, role: string, rotation: number) =>
  withSteps((steps) => {
    const inputs: Record<string, object> = { app: { env_from: { KEY: id }, roles: [role] }, db: { rotation } };
    const secret = { name: `${SECRETS}/${id}`, replication: { automatic: {} } };
    return [
      ...steps.flatMap((one) => (one.use ? { ...one, with: { ...one.with, ...inputs[one.step] } } : [])),
      { step: 'key', action: 'google.secretmanager.secrets.ensure', protect: false, input: secret },
      {
        step: 'value',
        action: 'google.secretmanager.secrets.versions.ensure',
        input: { secret: secret.name, generate: {} },
      },
    ];
  });

const renamed: Edit = (text) =>
  text
    .replace('account_id: shop-app', 'account_id: shop-web')
    .replace(/((?:addresses|sslCertificates|networkEndpointGroups)\.ensure\s+input:\s+name: shop)$/gm, '$1-2')
    .replace(/((?:addresses\/|networkEndpointGroups\/|sslCertificates:\s+- )shop)\b/g, '$1-2')
    .replace('shop-https', 'shop-https-2')
    .replace('displayName: On call', 'displayName: Day shift')
    .replace('revision: 1', 'revision: 2');

/** Protected data could neither be replaced after a failed create, nor be pruned. */
const unprotected: Edit = (text) => {
  const playbook = parse(text.replace('deletionProtectionEnabled: true', 'deletionProtectionEnabled: false'));
  for (const one of playbook.workflow) {
    if (one.step === 'db') one.with = { ...one.with, deletion_protection: false };
    if (one.step !== 'project' && one.step !== 'network') (one.tool ?? one).protect = false;
  }
  return yamlText(playbook);
};

const LIVES: Readonly<Record<string, readonly Edit[]>> = {
  'small-service': [
    (text) => reading('old', 'roles/logging.logWriter', 1)(unprotected(text)),
    reading('new', 'roles/cloudtrace.agent', 2),
    only('project'),
  ],
  'web-service': [unprotected, renamed, only('project', 'billing', 'apis')],
};

const IS_BROKEN = /"(state|status)":"(\w*FAILED|\w*ERROR|DEGRADED)"/;
const IS_CHANGING = /"reconciling":true/;

/** Follows what each resource works with. One that is broken or changing goes on with its last good fields. */
class Users {
  readonly violations: string[] = [];
  readonly #cloud: Cloud;
  #working = new Map<string, string>();

  constructor(cloud: Cloud) {
    this.#cloud = cloud;
  }

  check({ method, path, body }: RecordedRequest): void {
    const { resources, policies } = this.#cloud.state;
    const working = Object.entries(resources).map(([key, resource]) => {
      const text = JSON.stringify(resource);
      return [key, IS_BROKEN.test(text) || IS_CHANGING.test(text) ? (this.#working.get(key) ?? '') : text] as const;
    });
    this.#working = new Map(working);
    const name = /projects\/[^:]+/.exec(decodeURIComponent(path))?.[0] ?? path;
    const [key, target] = Object.entries(resources).find(([one]) => one.endsWith(name)) ?? [];
    const secret = /\/secrets\/([^/]+)/.exec(name)?.[1];
    const spellings = [name, target?.['email']].flatMap((one) => (one ? `${one}"` : []));
    if (target?.['address']) spellings.push(`["${target['address']}"]`, `"IPAddress":"${target['address']}"`);
    if (secret !== undefined) spellings.push(`"secret":"${secret}"`);
    const users = working.filter(([other, text]) => other !== key && spellings.some((one) => text.includes(one)));
    const sent = JSON.stringify(body ?? {});
    for (const [user, text] of users) {
      const account = /"serviceAccount":"([^"]+)"/.exec(text)?.[1] ?? '';
      const revokes =
        path.endsWith(':setIamPolicy') &&
        JSON.stringify(policies[key ?? ''] ?? {}).includes(account) &&
        !sent.includes(account);
      if (method === 'DELETE' || path.endsWith(':disable') || (secret !== undefined && revokes))
        this.violations.push(`${method} ${path} while ${user} needs it`);
    }
  }
}

const brokenIn = ({ state }: Cloud) =>
  Object.entries(state.resources).flatMap(([name, resource]) => (IS_BROKEN.test(JSON.stringify(resource)) ? name : []));

/** What the hint of a resource that no update repairs says to do. */
function replacing({ steps }: PlanDocument): string[] {
  const failed = steps.filter(
    ({ change, diagnostics }) => change === 'blocked' && diagnostics[0]?.code === 'FAILED_STATE',
  );
  return failed.flatMap(({ address }) => ['--replace', address]);
}

async function applyUntilDone(cloud: Cloud, writes: FailingWrites): Promise<void> {
  for (let runs = 0; runs < MOST_RUNS; runs += 1) {
    const before = writes.failed.length;
    let { plan } = await cloud.plan('--prune');
    const flags = ['--prune', ...replacing(plan)];
    if (flags.length > 1) ({ plan } = await cloud.plan(...flags));
    const applied = await cloud.apply(plan.digest, ...flags);
    cloud.resetRequests();
    const problems = applied.report.steps.flatMap(({ address, outcome, diagnostics }) =>
      ['blocked', 'held', 'failed', 'refused'].includes(outcome)
        ? `${address}: ${diagnostics.map(({ detail }) => detail)}`
        : [],
    );
    if (applied.code === 0) return expect([...brokenIn(cloud), ...problems]).toEqual([]);
    expect(writes.failed.length, `no write failed, yet:\n${problems.join('\n')}`).toBeGreaterThan(before);
  }
  throw new Error(`not done after ${MOST_RUNS} runs`);
}

/** A life takes many runs, so each fixture has one seed. INFRA_TEST_SEEDS=1,2,3 fails each write in each way. */
const SEEDS = (process.env['INFRA_TEST_SEEDS'] ?? '2').split(',').map(Number);
const CASES = Object.keys(LIVES).flatMap((fixture) => SEEDS.map((seed) => [fixture, seed] as const));

it.each(CASES)('%s converges when each write fails once (seed %i)', { timeout: 600_000 }, async (fixture, seed) => {
  // The last prune must not have to wait for Google to release the network.
  const knobs = { diskQuotaGb: 1000, subnetHoldSeconds: 0, connectionHoldSeconds: 0 };
  const cloud = await openRealisticCloud({ holdsPolls: true, knobs });
  cloud.useFixture(fixture);
  const users = new Users(cloud);
  const writes = new FailingWrites(cloud, seed, (request) => users.check(request));
  for (const edit of LIVES[fixture] ?? []) {
    cloud.writeText('playbook.yaml', edit(cloud.readText('playbook.yaml')));
    const before = writes.failed.length;
    await applyUntilDone(cloud, writes);
    expect(writes.failed.length).toBeGreaterThan(before);
    expect(users.violations).toEqual([]);
    const clean = await cloud.plan('--prune', '--detailed-exitcode');
    expectExit(clean, 0);
    expect(clean.plan.undeclared).toEqual([]);
  }
  expect(writes.failed.filter((request) => request.startsWith('DELETE')).length).toBeGreaterThan(2);
});
