import { expect, test } from 'vitest';
import { CANARY, openWatched, service } from '../../support/scenes/secrets.ts';

const WORKLOAD = { url: `postgres://app:${CANARY}@db.example/shop`, json: `{"user": "app", "password": "${CANARY}"}` };

test.each([
  ["workload.url | split('@') | first", `postgres://app:${CANARY}`],
  ["workload.url | split(':') | last", `${CANARY}@db.example/shop`],
  ["workload.url | replace('://', ' ') | upper", `POSTGRES APP:${CANARY.toUpperCase()}@DB.EXAMPLE/SHOP`],
  ['workload.url[15:]', `${CANARY}@db.example/shop`],
  ['workload.url | b64encode', btoa(WORKLOAD.url)],
  ['(workload.json | fromjson).password', CANARY],
])('%s keeps a written password hidden', async (expression, sent) => {
  const { write, applyWatched, liveVariables, leaks } = await openWatched();
  write([service({ UPSTREAM: `{{ ${expression} }}` })], WORKLOAD);
  await applyWatched();
  expect(await liveVariables()).toEqual({ UPSTREAM: sent });
  expect(leaks(new RegExp(`canary|${btoa(WORKLOAD.url)}`, 'i'))).toEqual(['playbook.yaml']);
});

test.each([
  ["workload.url | split('@') | last", /^db.example\/shop$/],
  ['(workload.json | fromjson).user', /^app$/],
  ['workload.url | hash', /^[\da-f]+$/],
])('%s has no part of that password, and is shown', async (expression, shown) => {
  const { write, plan } = await openWatched();
  write([service({ UPSTREAM: `{{ ${expression} }}` })], WORKLOAD);
  expect((await plan()).steps[0].desired.template.containers[0].env[0].value).toMatch(shown);
});
