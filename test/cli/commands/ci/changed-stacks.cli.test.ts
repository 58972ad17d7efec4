// The jobs under `--changed-from` and `--latest`, with folders for the checkouts.
import { appendFileSync, cpSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { startGoogleEmulator } from '../../../../src/emulator/google/server.ts';
import { type CiEvent, FakeForge, FORGE_TOKEN, FORGES, type ForgeKind } from '../../../support/ci/forge.ts';
import { ended } from '../../../support/ci/pull.ts';
import { edit, planAndApply } from '../../../support/ci/repository.ts';
import { closeAfterwards } from '../../../support/opened.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const CONFIG = `exclusive: true
environments:
  dev: { stacks: ["dev-*"] }
  prod: { stacks: ["prod-*"], after: [dev] }
stacks:
  dev-cart: { playbooks: [cart.yaml] }
  prod-cart: { playbooks: [cart.yaml] }
  prod-pay: { playbooks: [pay.yaml] }
`;
const playbook = (name: string, more = '') => `apiVersion: infra/v1
metadata: { name: ${name} }
defaults: { project: acme-shop, reconcile: enforce, endpoint: "ENDPOINT", auth: { type: bearer, token_env: INFRA_TOKEN } }
workflow:
  - { step: topic, action: google.pubsub.topics.ensure, input: { name: "{{ infra.stack }}", labels: { release: v1 } } }
${more}`;
const RULES = '--prune --rules-from .infra-rules/infra.yaml';

/** An applied repository, whose present state is also the base and has the rules. */
async function openCompany(files: Readonly<Record<string, string>> = {}, kind: ForgeKind = 'github') {
  const forge = await new FakeForge(kind).start();
  const projects = [{ projectId: 'acme-shop', services: ['pubsub.googleapis.com'] }];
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
  const access = { INFRA_ALLOW_ENDPOINT: cloud.url, INFRA_TOKEN: 'fake' };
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

test.each(FORGES)('%s: both jobs work on the changed stack alone', async (kind) => {
  const { forge, cloud, pull, release, plan, apply, comment, writes } = await openCompany({}, kind);
  release('pay.yaml');
  expect(await plan()).toEqual(ended(0, 'Selected prod-pay: pay.yaml has changed'));
  expect(comment()).toContain(
    'Selected stacks:\n- <code>prod-pay</code>: <code>pay.yaml</code> has changed\n\nNot checked: 1 unchanged stack.',
  );
  expect(await apply(forge.merge(pull))).toMatchObject({ code: 0 });
  expect(writes().map(({ path }) => path)).toEqual([expect.stringContaining('topics/prod-pay')]);
  expect(cloud.requests.filter(({ path }) => path.includes('cart'))).toEqual([]);
});

test('an edit that no stack reads has a constant digest, and neither job signs in or sends a request', async () => {
  const { forge, cloud, cwd, pull, ci, comment } = await openCompany();
  appendFileSync(join(cwd, 'README.md'), 'More.\n');
  const output = join(temporaryFolder(), 'output');
  const env = {
    INFRA_IDENTITY_PROVIDER: 'unusable',
    INFRA_EVENTLOG: 'postgres://127.0.0.1:1/log',
    GITHUB_OUTPUT: output,
  };
  const words = '--env prod -- --changed-from=.infra-base';
  expect(await ci(`plan ${words}`, undefined, env)).toEqual(ended(0, 'Nothing to do'));
  expect(comment().replace(pull.head, 'HEAD')).toMatchInlineSnapshot(`
    "<!-- infra plan: prod -->

    Not checked: 2 unchanged stacks.

    Nothing to do: no stack of <code>prod</code> is changed.

    Merging commit \`HEAD\` applies the digest \`2b6a58c8106aed527551ed6600b5f09e23c5db7fb2eeee1e9d65be16262aa287\`."
  `);
  expect(await ci(`apply ${words}`, forge.merge(pull), env)).toEqual(ended(0, 'Nothing to do'));
  expect(cloud.requests).toEqual([]);
});

test('a late job writes nothing if a selected stack differs at the tip, and names the uncovered ones', async () => {
  const { forge, cwd, pull, release, checkOut, plan, apply, writes } = await openCompany();
  release('pay.yaml');
  release('cart.yaml');
  await plan();
  const merge = forge.merge(pull);
  checkOut('.infra-latest');
  edit(cwd, '.infra-latest/pay.yaml', 'v2', 'v1');
  const { code, output } = await apply(merge, ' --latest .infra-latest');
  expect(code).not.toBe(0);
  expect(output).toMatch(/DIGEST_STALE.*changed pay\.yaml for the stack prod-pay.*pull request for prod-cart /);
  expect(writes()).toEqual([]);

  checkOut('.infra-latest');
  appendFileSync(join(cwd, '.infra-latest/README.md'), 'More.\n');
  expect(await apply(merge, ' --latest .infra-latest')).toMatchObject({ code: 0 });
  expect(writes()).toHaveLength(2);
});
