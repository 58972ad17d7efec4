import { expect, test } from 'vitest';
import { checkConfirmation } from '../../src/apply/confirmation.ts';
import { digestOf, type JsonObject } from '../../src/core/values/value.ts';
import { type ApplyRequest, DEFAULT_OPTIONS } from '../../src/plan/engine-ports.ts';
import type { PlanRun } from '../../src/plan/plan-run.ts';

const RENAME = { method: 'PATCH', path: 'boxes/a', body: { title: 'new' } };
const RESIZE = { method: 'POST', path: 'boxes/a:resize', body: { size: 2 } };
const UPDATE = {
  address: 'a',
  change: 'update',
  actual: { title: 'old', size: 1 },
  desired: { title: 'new', size: 2 },
  requests: [RENAME, RESIZE],
};
const HALF_DONE = { ...UPDATE, actual: { title: 'new', size: 1 }, requests: [RESIZE] };
const OTHER = { address: 'b', change: 'delete' };
const REVIEWED = { verb: 'apply', target: 'cloud', stacks: ['prod'], steps: [UPDATE, OTHER] };

/** Confirms the reviewed digest for a plan that has these changes by now. */
function verdict(changes: JsonObject, begun = ['a'], reviewed: JsonObject = REVIEWED): string {
  const digestInput = { ...reviewed, ...changes };
  const request: unknown = {
    confirm: digestOf(reviewed),
    reviewed: { digestInput: reviewed, plan: { steps: [] } },
    settings: { version: '1.2.3' },
    options: DEFAULT_OPTIONS,
  };
  const now: unknown = { plan: { digest: digestOf(digestInput), undeclared: [] }, digestInput, steps: new Map() };
  return checkConfirmation(request as ApplyRequest, now as PlanRun, new Set(begun))?.diagnostics[0]?.code ?? 'resumes';
}

test('a half-done update resumes with the rest of its reviewed requests', () => {
  expect(verdict({ steps: [HALF_DONE, OTHER] })).toBe('resumes');
});

test('a half-done update does not resume with a request that nobody reviewed', () => {
  const requests = [RESIZE, { ...RESIZE, path: 'boxes/a:recreate' }];
  const extended = { ...HALF_DONE, requests };
  expect(verdict({ steps: [extended, OTHER] })).toBe('DIGEST_STALE');
});

test('a half-done update does not resume once somebody has edited a map or a list that it writes', () => {
  const actual = { labels: { team: 'old', tier: 'old' }, hosts: ['a', 'b'] };
  const update = { ...UPDATE, actual, desired: { labels: { team: 'new', tier: 'new' }, hosts: ['b', 'c'] } };
  const after = (edit: JsonObject) =>
    verdict({ steps: [{ ...update, actual: { ...actual, ...edit } }] }, ['a'], { ...REVIEWED, steps: [update] });
  expect(after({ labels: { team: 'new', tier: 'old' }, hosts: ['a', 'b', 'c'] })).toBe('resumes');
  expect(after({ labels: { team: 'new', tier: 'theirs' } })).toBe('DIGEST_STALE');
  expect(after({ hosts: ['a', 'b', 'theirs'] })).toBe('DIGEST_STALE');
  expect(after({ hosts: ['a', 'c'] })).toBe('DIGEST_STALE');
});

test('a begun digest does not resume once a file that --write edits has changed', () => {
  const reviewed = { ...REVIEWED, files: { 'org.yaml': 'reviewed' } };
  expect(verdict({ steps: [HALF_DONE, OTHER] }, ['a'], reviewed)).toBe('resumes');
  expect(verdict({ steps: [HALF_DONE, OTHER], files: { 'org.yaml': 'edited' } }, ['a'], reviewed)).toBe('DIGEST_STALE');
});

test('a step without a change resumes only with the reviewed record of the reviewed resource', () => {
  const step = { address: 'a', change: 'none', record: 'protect', urn: 'box:a', fields: { title: 'old' } };
  const after = (edit: JsonObject) => verdict({ steps: [{ ...step, ...edit }] }, ['a'], { ...REVIEWED, steps: [step] });
  expect(after({ fields: { title: 'new' } })).toBe('resumes');
  expect(after({ record: 'claim' })).toBe('DIGEST_STALE');
  expect(after({ urn: 'box:theirs' })).toBe('DIGEST_STALE');
});

test.each([{ verb: 'destroy' }, { target: 'emulator' }, { stacks: ['dev'] }])(
  'a begun digest does not resume with %j',
  (frame) => {
    expect(verdict({ ...frame, steps: [HALF_DONE, OTHER] })).toBe('DIGEST_STALE');
  },
);

test('a digest that was never begun covers no other plan, even one with the same steps', () => {
  expect(verdict({ steps: [OTHER, UPDATE] }, [])).toBe('DIGEST_STALE');
});
