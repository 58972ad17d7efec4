// Plays an apply job that is approved after later merges. `.infra-latest` has them.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { openCompany, playbook, RULES } from '../../../../support/ci/company.ts';
import { planAndApply } from '../../../../support/ci/repository.ts';
import { isWrite } from '../../../../support/cloud/google.ts';

/** Null removes a file. */
export type Files = Readonly<Record<string, string | null>>;

export const CONFIG = `environments: { prod: { stacks: ["prod-*"] } }
stacks:
  prod-cart: { playbooks: [cart.yaml] }
  prod-pay: { playbooks: [pay.yaml] }
`;
export const NEEDING = CONFIG.replace('[pay.yaml]', '[pay.yaml], needs: { cart: prod-cart }');

export const step = (name: string, action: string, input: string, keys = '') =>
  `  - { step: ${name}, ${keys}action: google.${action}, input: { ${input} } }\n`;
export const topic = (name: string, release: string, keys = '') =>
  step(name, 'pubsub.topics.ensure', `name: ${name}, labels: { release: "${release}" }`, keys);
export const grant = (member: string, more = '') =>
  step(
    'may',
    'iam.bindings.ensure',
    `resource: projects/acme-shop, role: roles/pubsub.viewer, member: "${member}"${more}`,
  );
export const cart = (...more: string[]) => ({ 'cart.yaml': playbook('cart', more.join('')) });
export const pay = (...more: string[]) => ({ 'pay.yaml': playbook('pay', more.join('')) });

export interface Merges {
  readonly start?: Readonly<Record<string, string>>;
  /** Steps whose resources exist, and that the log lacks. */
  readonly byHand?: string;
  /** It is applied before `change`. */
  readonly earlier?: Files;
  readonly change: Files;
  readonly later: Files;
  /** The job's words, with `$PWD` for its folder. */
  readonly words?: string;
  readonly before?: (cwd: string) => void;
}

/** `change` is merged, and `later` after it. Returns the end of the first merge's job, and its comment. */
export async function lateJob({
  start,
  byHand,
  earlier,
  change,
  later,
  words = `--env prod ${RULES}`,
  before,
}: Merges) {
  const { forge, cloud, cwd, pull, write, checkOut, ci } = await openCompany({
    'infra.yaml': CONFIG,
    'ci.yml': '',
    ...start,
  });
  const put = (folder: string, files: Files) => {
    for (const [path, text] of Object.entries(files))
      text === null ? rmSync(join(cwd, folder, path), { recursive: true }) : write(join(folder, path), text);
  };
  const applyIn = async (folder: string, files: Files) => {
    put(folder, files);
    await planAndApply('--all', {
      cwd: join(cwd, folder),
      env: { INFRA_ALLOW_ENDPOINT: cloud.url, INFRA_TOKEN: 'fake' },
    });
  };
  if (byHand !== undefined) {
    const config = 'stacks: { hand: { playbooks: [hand.yaml] } }\n';
    await applyIn('.hand', { 'infra.yaml': config, 'hand.yaml': playbook('hand', byHand) });
    put('.', { '.hand': null });
  }
  if (earlier !== undefined) await applyIn('.', earlier);
  put('.', change);
  const line = `--name prod -- ${words.replaceAll('$PWD', cwd)}`;
  const env = { INFRA_PIPELINE: '', CI_CONFIG_PATH: 'ci.yml', GITHUB_WORKFLOW_REF: '' };
  const planned = await ci(`plan ${line}`, undefined, env);
  expect(planned.code, planned.output).toBe(0);
  checkOut('.infra-latest');
  put('.infra-latest', later);
  before?.(cwd);
  cloud.resetRequests();
  const end = await ci(`apply ${line} --latest .infra-latest`, forge.merge(pull), env);
  const comment = pull.comments.find(({ body }) => body.startsWith('<!-- infra apply'))?.body ?? '';
  const files = [...comment.matchAll(/^- <code>(.*)<\/code>$/gm)].map(([, file]) => file);
  const writes = cloud.requests.map(({ method, path }) => `${method} ${path}`).filter(isWrite);
  return { ...end, comment, files, writes };
}
