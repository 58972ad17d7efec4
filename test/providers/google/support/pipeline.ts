// A generated pipeline in the project acme-ops. Its accounts may do only what the applied bootstrap grants them.
import { expect } from 'vitest';
import { ACCOUNT_ID, type Cloud, expectExit, ORG } from '../../../support/cloud/google.ts';

export const PERSON = { name: 'user:bob@acme.example', permissions: '*' } as const;

export function accountOf(identity: string) {
  return { name: `serviceAccount:infra-${identity}-4711@acme-ops.iam.gserviceaccount.com`, permissions: [] };
}

export async function apply(cloud: Cloud, words: string, env: Record<string, string> = {}): Promise<void> {
  const run = (line: string) => cloud.run(line.split(' '), env);
  const { digest, diagnostics } = JSON.parse((await run(`plan ${words} --format json`)).stdout);
  expect(digest, JSON.stringify(diagnostics)).toBeTruthy();
  expectExit(await run(`apply ${words} -q --confirm ${digest}`), 0);
}

/** Derives the access of playbook.yaml, as the stack prod, and grants it. */
export async function bootstrap(cloud: Cloud): Promise<void> {
  cloud.writeText('infra.yaml', 'stacks: { prod: { playbooks: [playbook.yaml] } }\n');
  const init = `init --ci github --project acme-ops --parent ${ORG} --billing-account ${ACCOUNT_ID} --repository-id 4711 --source ./../infra.tgz --yes`;
  expectExit(await cloud.run(init.split(' ')), 0);
  pointAtEmulator(cloud);
  await apply(cloud, 'bootstrap.yaml');
}

function pointAtEmulator(cloud: Cloud): void {
  const access = `auth: { type: bearer, token_env: INFRA_TEST_TOKEN }\n  endpoint: ${cloud.emulator.url}`;
  cloud.writeText('bootstrap.yaml', cloud.readText('bootstrap.yaml').replace('auth: { type: gcp_adc }', access));
}
