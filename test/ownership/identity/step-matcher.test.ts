import { describe, expect, test } from 'vitest';
import { detailText } from '../../../src/core/diagnostics.ts';
import { foldFacts } from '../../../src/core/log/fold.ts';
import { displayObject } from '../../../src/core/values/value.ts';
import { Ownership } from '../../../src/ownership/identity/resource-index.ts';
import { isCertain, StepMatcher, type StepPlace } from '../../../src/ownership/identity/step-matcher.ts';
import { DEFAULT_OPTIONS } from '../../../src/plan/engine-ports.ts';
import { prepare } from '../../../src/plan/prepare/prepare.ts';
import { googleCatalogue } from '../../../src/providers/google/catalogue.ts';
import { fact } from '../../core/support/facts.ts';
import { google, type Step } from '../../support/cloud/playbooks.ts';
import { loadOnGoogle } from '../../support/load-on-google.ts';

const catalogues = new Map([['google', googleCatalogue]]);
const READ = google('read', 'pubsub.topics.describe', { name: 'projects/acme-dev/topics/settings' });
/** Only the step's own plan can tell this value. */
const ANY = '{{ steps.read.resource.labels.any }}';

async function linked(stack: string | null, steps: readonly Step[]) {
  const { playbook, diagnostics } = await loadOnGoogle(steps, stack === null ? {} : { stack });
  if (playbook === null) throw new Error(diagnostics.map(detailText).join('\n'));
  return prepare({ catalogues }, playbook, DEFAULT_OPTIONS, 'plan').declared;
}

async function factsOf(stack: string, applied: Step) {
  return [...(await linked(stack, [applied])).values()].map(({ spec, declaration: { urn, desired } }) =>
    fact('it', { urn: urn ?? '', resource_type: spec.resourceType, stack, desired: displayObject(desired) }),
  );
}

/** How the steps of the stack `new` match the resource that the stack `old` has made with the step `applied`. */
async function matchOf(applied: Step, steps: readonly Step[], place: StepPlace = 'other stack') {
  const model = foldFacts(await factsOf('old', applied));
  const matcher = new StepMatcher(new Ownership(catalogues, model), await linked('new', [READ, ...steps]), () => place);
  const matches = [...model.owned.values()].flatMap((claim) => matcher.declaring(claim));
  return matches.map((match) => (isCertain(match) ? 'certain' : 'possible')).join() || 'none';
}

const topic = (project: string, id: string, verb = 'ensure') =>
  google('it', `pubsub.topics.${verb}`, { name: `projects/${project}/topics/${id}` });
const JOBS = topic('acme-dev', 'jobs');

test.each([
  ['the same name', 'certain', [JOBS]],
  ['another name', 'none', [topic('acme-dev', 'mail')]],
  ['a read of it', 'none', [topic('acme-dev', 'jobs', 'describe')]],
  ["a project's number that the log can't place", 'possible', [topic('4200', 'jobs')]],
  ['an unknown project', 'possible', [topic(ANY, 'jobs')]],
  ['an unknown project and another id', 'none', [topic(ANY, 'mail')]],
  ['an unknown id in another project', 'none', [topic('acme-prod', ANY)]],
])("another stack's step with %s is a match: %s", async (_, match, steps) => {
  expect(await matchOf(JOBS, steps)).toBe(match);
});

test.each([
  ['audit', 'possible'],
  ['other', 'none'],
  ['{{ steps.source.resource.name }}-other', 'possible'],
])("an unplanned step with a folder's path and the id %s is a match: %s", async (id, match) => {
  const guard = { require_org: '123456789012' };
  const sink = (folder: string, name: string) =>
    google('it', 'logging.sinks.ensure', { folder, name, destination: 'x' }, { guard });
  const steps = [{ ...JOBS, step: 'source' }, sink('folders/by-display-name/prod', id)];
  expect(await matchOf(sink('7', 'audit'), steps, 'unplanned')).toBe(match);
});

describe('a grant', () => {
  const resource = '//pubsub.googleapis.com/projects/acme-dev/topics/jobs';
  const member = 'serviceAccount:app@acme-dev.iam.gserviceaccount.com';
  const grant = (input = {}) =>
    google('it', 'iam.bindings.ensure', { resource, role: 'roles/viewer', member, ...input });
  const account = google('account', 'iam.serviceAccounts.ensure', { project: 'acme-dev', account_id: 'brand-new' });

  test.each([
    ['possible', { member: `serviceAccount:${ANY}` }],
    ['none', { member: `user:${ANY}` }],
    ['none', { member: `serviceAccount:${ANY}@acme-prod.iam.gserviceaccount.com` }],
    ['none', { member: `serviceAccount:${ANY}`, role: 'roles/editor' }],
    ['none', { member: 'serviceAccount:{{ steps.account.resource.description }}' }],
    ['possible', { resource: `//pubsub.googleapis.com/projects/acme-dev/topics/${ANY}` }],
    ['none', { resource: `//pubsub.googleapis.com/projects/acme-prod/topics/${ANY}` }],
  ])('has the match "%s" in a step with %j', async (match, input) => {
    expect(await matchOf(grant(), [account, grant(input)])).toBe(match);
  });

  test.each([
    ['old', 0],
    ['other', 1],
  ])('that a step without a stack has applied in %s leaves it %i matches with a claim of old', async (stack, count) => {
    const theirs = await factsOf('old', grant());
    const own = await factsOf(stack, grant({ member: member.replace('app@', 'web@') }));
    const model = foldFacts([...theirs, ...own.map((one) => ({ ...one, step: 'it', playbook: 'test' }))]);
    const steps = await linked(null, [READ, grant({ member: `serviceAccount:${ANY}` })]);
    const matcher = new StepMatcher(new Ownership(catalogues, model), steps, () => 'unplanned');
    const others = [...model.owned.values()].filter(({ step }) => step !== 'it');
    expect(others.flatMap((claim) => matcher.declaring(claim))).toHaveLength(count);
  });
});
