// A repository of two teams for the jobs under `--changed-from`, with folders for the checkouts.
import { cpSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { startGoogleEmulator } from '../../../src/emulator/google/server.ts';
import { closeAfterwards } from '../opened.ts';
import { infraInside } from '../program/cli-host.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { type CiEvent, FakeForge, FORGE_TOKEN, type ForgeKind } from './forge.ts';
import { edit, planAndApply } from './repository.ts';

export const CONFIG = `environments:
  dev: { stacks: ["dev-*"] }
  prod: { stacks: ["prod-*"], after: [dev] }
stacks:
  dev-cart: { playbooks: [cart.yaml] }
  prod-cart: { playbooks: [cart.yaml] }
  prod-pay: { playbooks: [pay.yaml] }
`;
export const playbook = (name: string, more = '') => `apiVersion: infra/v1
metadata: { name: ${name} }
defaults: { project: acme-shop, reconcile: enforce, endpoint: "ENDPOINT", auth: { type: bearer, token_env: INFRA_TOKEN } }
workflow:
  - { step: topic, action: google.pubsub.topics.ensure, input: { name: "{{ infra.stack }}", labels: { release: v1 } } }
${more}`;
export const RULES = '--prune --rules-from .infra-rules/infra.yaml';

/** An applied repository, whose present state is also the base and has the rules. */
export async function openCompany(files: Readonly<Record<string, string>> = {}, kind: ForgeKind = 'github') {
  const forge = await new FakeForge(kind).start();
  const projects = [
    { projectId: 'acme-shop', services: ['pubsub', 'run', 'sqladmin'].map((api) => `${api}.googleapis.com`) },
  ];
  const cloud = closeAfterwards(await startGoogleEmulator({ seed: { projects } }));
  const cwd = temporaryFolder();
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text.replace('ENDPOINT', cloud.url));
  };
  const usual = { 'infra.yaml': CONFIG, 'cart.yaml': playbook('cart'), 'pay.yaml': playbook('pay'), 'README.md': '' };
  for (const [path, text] of Object.entries({ ...usual, ...files })) write(path, text);
  const checkOut = (folder: string) => {
    rmSync(join(cwd, folder), { recursive: true, force: true });
    for (const name of readdirSync(cwd).filter((one) => !one.startsWith('.infra')))
      cpSync(join(cwd, name), join(cwd, folder, name), { recursive: true });
  };
  // A job starts no stack in a log that nobody has named.
  const access = { INFRA_ALLOW_ENDPOINT: cloud.url, INFRA_TOKEN: 'fake', INFRA_EVENTLOG: '.infra/eventlog.jsonl' };
  await planAndApply('--all', { cwd, env: access });
  checkOut('.infra-base');
  checkOut('.infra-rules');
  cloud.resetRequests();
  const pull = forge.open();
  const ci = async (line: string, event: CiEvent = { name: 'pull_request', pull }, more: object = {}) => {
    const env = { ...forge.variables(event), [`${kind.toUpperCase()}_TOKEN`]: FORGE_TOKEN, ...access, ...more };
    const { code, stdout, stderr } = await infraInside(['ci', ...line.split(' ')], { cwd, env });
    return { code, output: (stdout + stderr).replace(/\s+/g, ' ') };
  };
  const comment = () => pull.comments.find(({ body }) => body.startsWith('<!-- infra plan: prod -->'))?.body ?? '';
  return {
    forge,
    cloud,
    cwd,
    pull,
    write,
    checkOut,
    ci,
    comment,
    release: (file: string) => edit(cwd, file, 'release: v1', 'release: v2'),
    plan: (more = '') => ci(`plan --name prod -- --env prod ${RULES} --changed-from .infra-base${more}`),
    apply: (merge: CiEvent, more = '') =>
      ci(`apply --name prod -- --env prod ${RULES} --changed-from .infra-rules${more}`, merge),
    writes: () => cloud.requests.filter(({ method }) => ['PUT', 'PATCH', 'DELETE'].includes(method)),
  };
}
