import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { infraInside } from '../program/cli-host.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { type CiEvent, FakeForge, FORGE_TOKEN, type ForgeKind } from './forge.ts';
import { edit } from './repository.ts';

const PLAYBOOK = `apiVersion: infra/v1
metadata: { name: shop }
defaults: { stack: prod, reconcile: enforce }
workflow:
  - step: project
    action: google.cloudresourcemanager.projects.ensure
    input: { project_id: acme-shop, parent: organizations/42 }
  - step: topic
    action: google.pubsub.topics.ensure
    input: { name: projects/acme-shop/topics/first }
`;

export const ended = (code: number, said: string) => ({ code, output: expect.stringContaining(said) });

/** An open pull request, and the jobs of `infra ci` for its playbook. */
export async function openPull(kind: ForgeKind) {
  const forge = await new FakeForge(kind).start();
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, 'p.yaml'), PLAYBOOK);
  const pull = forge.open();
  /** In seconds. No time passes. */
  const waits: number[] = [];
  const timing = { now: () => 0, random: () => 0, sleep: async (ms: number) => void waits.push(ms / 1000) };
  const ci = async (line: string, event: CiEvent = { name: 'pull_request', pull }, more: object = {}) => {
    const env = { ...forge.variables(event), [`${kind.toUpperCase()}_TOKEN`]: FORGE_TOKEN, ...more };
    const whole = line.includes(' -- ') ? line : `${line} -- p.yaml --emulator`;
    const { code, stdout, stderr } = await infraInside(['ci', ...whole.split(' ')], { cwd, env, timing });
    return { code, stdout, output: (stdout + stderr).replace(/\s+/g, ' ') };
  };
  const change = (from = 'first', to = 'second') => edit(cwd, 'p.yaml', from, to);
  return { forge, cwd, pull, ci, change, waits };
}
