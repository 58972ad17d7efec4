import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import { type Cloud, ORG } from '../../support/cloud/google.ts';
import { grant, type Step } from '../../support/cloud/playbooks.ts';

type Found = { readonly code: string; readonly severity: string; readonly detail: string; readonly hint: string };

export const BOTH = 'playbooks: [shop.yaml, blog.yaml]';
export const viewer = (team: string, keys = {}) =>
  grant(team, { organization: ORG, role: 'roles/viewer', member: `group:${team}@acme.example` }, keys);

export function write(cloud: Cloud, name: string, ...steps: readonly Step[]): void {
  cloud.write({ name, defaults: { stack: 'prod' }, steps }, `${name}.yaml`);
}

export async function review(cloud: AnyCloud, ...argv: readonly string[]) {
  const { stdout } = await cloud.run([...argv, '--format', 'json']);
  return JSON.parse(stdout) as {
    digest: string;
    diagnostics: Found[];
    steps: { address: string; change: string; diagnostics: Found[] }[];
  };
}

export async function unanswered(cloud: AnyCloud, ...argv: readonly string[]): Promise<readonly Found[]> {
  return (await review(cloud, ...argv)).diagnostics.filter(({ code }) => code === 'NO_PLAYBOOK');
}

/** Runs the hint's command as printed, and applies the file that it writes. */
export async function cleanUp(cloud: AnyCloud, found: Found | undefined): Promise<void> {
  const words = /`infra (orphans [^`]+)`/.exec(found?.hint ?? '')?.[1]?.split(' ') ?? [];
  const { stdout, stderr } = await cloud.run(words.map((word) => word.replaceAll("'", '')));
  expect(stdout + stderr).toContain('infra plan clean-up.yaml');
  expect(readFileSync(join(cloud.folder, 'clean-up.yaml'), 'utf8')).toMatch(/127\.0\.0\.1|yc_profile/);
  await cloud.confirm('apply', 'clean-up.yaml');
}
