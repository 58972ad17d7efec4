import { describe, expect, test } from 'vitest';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import {
  type FailureReason,
  GAP_REASONS,
  type Gap,
  type GapReason,
  gapsOf,
} from '../../../src/core/documents/unchecked-reasons.ts';
import { renderHtml } from '../../../src/views/html/render.ts';
import { renderText } from '../../../src/views/human/render.ts';
import { notChecked } from '../../../src/views/json/plan.ts';
import { renderMarkdown } from '../../../src/views/markdown/render.ts';
import { ending, endingTexts } from '../../../src/views/model/ending.ts';
import { type View, view } from '../../../src/views/model/view.ts';
import { renderGithub } from '../../../src/views/pipeline/github.ts';
import { renderJunit } from '../../../src/views/pipeline/junit.ts';
import { renderSarif } from '../../../src/views/pipeline/sarif.ts';
import { renderImportBlocks } from '../../../src/views/terraform/import-blocks.ts';
import { RUN } from '../support/named-views.ts';
import { PLAIN } from '../support/plans.ts';
import { orphansReport } from '../support/reports.ts';

const CLEAR = { verdict: 'No drift', counts: '3 in sync' };
const viewOf = (gaps: readonly Gap[], parts: Partial<View> = {}) =>
  view({ title: 'Drift', ...parts, ...ending({ summary: CLEAR, gaps }, PLAIN) });

/** The words of a gap that counts two, named a and b. Null for a reason that is always a failure. */
const LIMITS: Readonly<Record<GapReason, string | null>> = {
  unselected_steps: '2 steps (--target or --exclude)',
  unselected_resources: '2 resources (--target or --exclude)',
  unlisted_stacks: 'stacks a, b (not in infra.yaml)',
  other_stacks: 'a, b (--all)',
  secrets: '2 secret values',
  no_baseline: 'undeclared fields of 2 resources (adopt --baseline)',
  unread: null,
  unread_metadata: null,
  unread_variables: 'variables of 2 functions',
  unread_results: null,
  unread_members: '2 undeclared lists',
  unread_policies: null,
  unread_references: null,
  unread_catalogues: 'whether a, b exist',
  public_access: 'public access to a, b (read refused)',
  unsearched_grants: 'grants on 2 Yandex resources (IAM bindings of buckets a, b)',
  unknown_agents: 'grants of 2 service agents (a, b)',
  authoritative_steps: 'authoritative steps of a, b (give the playbooks)',
  unread_assets: null,
  unidentified_types: '2 unidentified Terraform resources (a, b)',
  unchecked_orphans: 'orphans of a, b (--stack)',
  not_searched: 'a, b',
  no_log: 'what infra manages (no event log)',
  unread_log: null,
  skipped_checks: '2 skipped checks',
  not_imported: '2 resources not imported',
  state_of_plan: 'changes outside Terraform (a state shows those, a plan does not)',
  added_rules: 'added rules of 2 firewall policies',
  project_metadata: '2 items of project metadata',
  undeclared_values: '2 undeclared values',
  assigned_values: '2 values set by Yandex',
  unrecorded_keys: '2 lists of SSH keys (adopt --baseline)',
  unrecorded_fields: 'a, b (adopt --baseline)',
  unrecorded_code: 'code of 2 functions (until the next update)',
  unread_versions: null,
  expiring_keys: '2 expiring SSH keys',
  foreign_versions: null,
  default_pools: '2 default-pools',
  managed_resources: 'resources that Google manages',
  empty_states: 'anything (no state has a resource to compare)',
  unread_states: null,
  unread_plans: null,
  excluded_states: 'a, b (--exclude)',
  skipped_states: '2 skipped states (a, b)',
  deploys: '2 deploys (--strict)',
  sensitive_values: '2 sensitive values',
  known_hidden: 'hidden values of 2 known findings (a, b)',
  known_dangers: 'new dangers of 2 known resources',
  unread_dangers: null,
  unsure_fields: '2 unsure fields',
  newer_members: '2 fields newer than infra (a, b)',
  unreturned_values: '2 unreturned values (a, b)',
  unconverted_fields: '2 unconverted attributes',
  unconverted_resources: '2 unconverted resources (a, b)',
  other_providers: '2 resources of other providers',
  leaving_instances: '2 tainted or deposed instances',
  grants: 'IAM (--grants)',
};

const FAILURES: Readonly<Record<FailureReason, string>> = {
  secrets: 'The secret of step c could not be compared: this run lacks the value.',
  unread: '2 resources could not be read.',
  unread_metadata: 'The metadata of 2 machines could not be read.',
  unread_results: 'The results of other steps in d could not be compared.',
  unread_policies: 'The grants of 2 resources (a, b) could not be read.',
  unread_references: 'a, b could not be read, and may not exist.',
  unread_catalogues: 'The catalogue for a, b could not be read.',
  unread_assets: 'The search could not read all resources.',
  not_searched: 'The search could not list everything.',
  no_log: 'There is no event log, or it is empty, so nothing that was applied is checked.',
  unread_log: 'A part of the event log could not be read.',
  skipped_checks: '2 checks (a, b) could not run.',
  unread_versions: 'The current version of 2 Lockbox secrets could not be read.',
  foreign_versions: 'Somebody added a version that may have replaced 2 Lockbox entries.',
  unread_states: '2 states (a, b) could not be read.',
  unread_plans: 'The plan of a, b failed.',
  skipped_states: '2 skipped states (a, b) may have resources that no other state has.',
  unread_dangers: 'The dangers of a, b are unknown: fields or grants could not be read.',
};

const limits = GAP_REASONS.flatMap((reason) => (LIMITS[reason] === null ? [] : [[reason, LIMITS[reason]] as const]));

test.each(limits)('the limit %s has a few words, and no warning', (reason, words) => {
  const shown = viewOf([{ reason, count: 2, failed: false, names: ['a', 'b'] }]);
  expect(shown).toMatchObject({ summary: `No drift: 3 in sync. Not checked: ${words}.`, failures: [] });
});

test('a reason without words for a limit is always a failure', () => {
  const gaps = gapsOf(Object.fromEntries(GAP_REASONS.map((reason) => [reason, 1])));
  const failures = gaps.filter(({ failed }) => failed).map(({ reason }) => reason);
  expect(failures).toEqual(GAP_REASONS.filter((reason) => LIMITS[reason] === null));
});

const CAUSE = 'things.get is denied.';

/** Each format's text, and what marks a warning there. */
const FORMATS: Readonly<Record<string, readonly [(gap: Gap) => string, string]>> = {
  text: [(gap) => renderText(viewOf([gap]), PLAIN), '\nwarning: '],
  brief: [(gap) => renderText(viewOf([gap]), { ...PLAIN, brief: true }), '\nwarning: '],
  markdown: [(gap) => renderMarkdown(viewOf([gap]), RUN).replaceAll('\\', ''), '**Warning:** '],
  html: [(gap) => renderHtml(viewOf([gap]), RUN), 'class="caution">Warning: '],
  github: [(gap) => renderGithub(viewOf([gap]), RUN), '::warning title=Incomplete%3A something could not be read::'],
  junit: [(gap) => renderJunit(viewOf([gap]), RUN), 'warning: '],
  sarif: [
    (gap) => JSON.stringify(JSON.parse(renderSarif(viewOf([gap]), RUN))),
    '"level":"warning","message":{"text":"',
  ],
  "a job's log": [(gap) => endingTexts({ summary: 'Nothing is new.', gaps: [gap] }).join('\n'), 'warning: '],
  'import blocks': [
    (gap) => renderImportBlocks(orphansReport({ gaps: [gap] }), () => null).replaceAll('\n# ', ' '),
    'Warning: ',
  ],
};

describe.each(Object.entries(FAILURES) as [FailureReason, string][])('the failure %s', (reason, sentence) => {
  const gap: Gap = { reason, count: 2, failed: true, causes: [CAUSE], names: ['a', 'b'], unset: ['c'], items: ['d'] };

  test.each(Object.entries(FORMATS))('has its warning and "Incomplete" in %s', (format, [render, mark]) => {
    const text = render(gap);
    const isDoubt = format === 'import blocks' && reason === 'skipped_states';
    expect(text).toContain(mark + (isDoubt ? 'Terraform may own some of these' : `${sentence} ${CAUSE}`));
    expect(text.replace('Incomplete%3A', '').replace('Incomplete: something', '')).toMatch(
      /Incomplete(: 3 in sync)?\./,
    );
    expect(text).not.toContain('No drift');
  });

  test('is marked in JSON', () => {
    expect(notChecked([gap]).not_checked).toEqual([{ reason, count: 2, failed: true, text: expect.any(String) }]);
  });
});

test('a failure that a diagnostic warns of has no second warning, unless it has a cause of its own', () => {
  const diagnostics = [diagnostic('METADATA_UNCHECKED', 'It is denied.')];
  const gap: Gap = { reason: 'unread_metadata', count: 1, failed: true };
  const warnings = (one: Gap) => renderText(viewOf([one], { diagnostics }), PLAIN).match(/^warning/gm);
  expect(warnings(gap)).toHaveLength(1);
  expect(warnings({ ...gap, causes: [CAUSE] })).toHaveLength(2);
});

test('the limits within a failed gap stay under "Not checked"', () => {
  const secrets: Gap = { reason: 'secrets', count: 3, failed: true, names: ['a'], unset: ['b'], linked: 1 };
  const kinds: Gap = { reason: 'not_searched', count: 1, failed: true, names: ['Kafka clusters'] };
  expect(viewOf([secrets, kinds]).summary).toBe('Incomplete: 3 in sync. Not checked: 1 secret value, Kafka clusters.');
});

test('a warning has the first two causes, escaped, and -v has all', () => {
  const gaps: Gap[] = [{ reason: 'unread', count: 3, failed: true, causes: ['A\u001b.', 'B.', 'C.'] }];
  const textOf = (verbose: boolean) => ending({ summary: CLEAR, gaps }, { verbose }).failures?.[0]?.text;
  expect(textOf(false)).toMatch(/read\. A\\.*\. B\. -v has 1 more cause\.$/);
  expect(textOf(true)).toMatch(/ B\. C\.$/);
});

test('"Not checked:" starts a line only if the summary does not fit the window', () => {
  const lines = (width: number) =>
    renderText(viewOf(gapsOf({ grants: 1 })), { ...PLAIN, hasWindow: true, width })
      .trimEnd()
      .split('\n');
  expect(lines(49).at(-1)).toBe('No drift: 3 in sync. Not checked: IAM (--grants).');
  expect(lines(48).slice(-2)).toEqual(['No drift: 3 in sync.', 'Not checked: IAM (--grants).']);
});
