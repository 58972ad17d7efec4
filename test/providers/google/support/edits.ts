import { expect } from 'vitest';
import type { JsonObject } from '../../../../src/core/values/value.ts';
import type { Cloud } from '../../../support/cloud/google.ts';
import { google, type Step } from '../../../support/cloud/playbooks.ts';
import { applySteps, openProject } from '../../../support/cloud/resources.ts';

export async function planOf(cloud: Cloud, steps: readonly Step[], ...flags: string[]) {
  cloud.write({ steps, defaults: { stack: 'prod', poll: { interval_ms: 1 } } });
  return await cloud.plan(...flags);
}

/** Applies the steps with `--prune`, and gives the report and the writes. */
export async function pruneTo(cloud: Cloud, steps: readonly Step[]) {
  const { plan } = await planOf(cloud, steps, '--prune');
  cloud.resetRequests();
  const ended = await cloud.apply(plan.digest, '--prune');
  return { ended, writes: cloud.emulator.requests.filter(({ method }) => method !== 'GET') };
}

/** Applies a step and then its edit, each to a clean plan, and gives the edit's writes. */
export async function writesOfEdit(kind: string, input: JsonObject, edit: JsonObject) {
  const cloud = await openProject();
  await applySteps(cloud, [google('it', `${kind}.ensure`, input)]);
  return (await applySteps(cloud, [google('it', `${kind}.ensure`, { ...input, ...edit })])).writes;
}

export const blockedBy = (words: string) => ({
  change: 'blocked',
  diagnostics: expect.arrayContaining([expect.objectContaining({ hint: expect.stringContaining(words) })]),
});

export const notesOf = ({ diagnostics }: { diagnostics: readonly { code: string; detail: string }[] }) =>
  diagnostics.filter(({ code }) => code === 'REQUEST_OPTION').map(({ detail }) => detail);

/** Sends somebody else's request to the emulator. */
export async function statusOf({ emulator }: Cloud, method: string, service: string, path: string, body: object = {}) {
  const headers = { authorization: 'Bearer fake', 'x-forwarded-host': `${service}.googleapis.com` };
  const answer = await fetch(`${emulator.url}/${path}`, { method, headers, body: JSON.stringify(body) });
  return answer.status;
}
