import { describe, expect, test } from 'vitest';
import { diagnostic } from '../../../../src/core/diagnostics.ts';
import { gapsOf } from '../../../../src/core/documents/unchecked-reasons.ts';
import { failureOfOperationError } from '../../../../src/providers/google/transport/failures.ts';
import { partlyDone } from '../../../../src/providers/google/write-kit/results.ts';
import { appliedStep, DIGEST, PLAIN, planOf, reportOf } from '../../support/plans.ts';
import { renderApply } from '../../support/render.ts';

const DONE = [
  appliedStep('changed', {
    address: 'folders[a]',
    action: 'google.cloudresourcemanager.folders.ensure',
    desired: { display_name: 'a' },
    duration_ms: 3120,
  }),
  appliedStep('changed', {
    address: 'apis',
    action: 'google.serviceusage.services.enable',
    desired: { project_id: 'p', service: 'dns.googleapis.com' },
    duration_ms: 61_000,
  }),
  appliedStep('deleted', { address: 'old', change: 'delete', duration_ms: 812 }),
  appliedStep('adopted', { address: 'taken', change: 'adopt' }),
];
const IDLE = [
  appliedStep('noop', { address: 'same' }),
  appliedStep('absent', { address: 'gone' }),
  appliedStep('read', { address: 'read', change: 'read' }),
];
const TROUBLE = [
  appliedStep('failed', {
    address: 'link',
    duration_ms: 400,
    diagnostics: [
      diagnostic('BILLING_CAP', 'billingAccounts/X is linked to 5 projects.', {
        hint: 'ask for a higher cap',
        retryable: false,
      }),
    ],
  }),
  appliedStep('blocked', { address: 'child', diagnostics: [diagnostic('BLOCKED', 'It needs link, which failed.')] }),
  appliedStep('held', { address: 'later', held: 'dry_run' }),
  appliedStep('refused', { address: 'moved', diagnostics: [diagnostic('STALE', 'Its etag is another one now.')] }),
  appliedStep('pending', { address: 'slow', operation: 'operations/cp.1', duration_ms: 120_000 }),
  appliedStep('uncertain', {
    address: 'lost',
    diagnostics: [
      diagnostic('OUTCOME_UNKNOWN', 'The connection was reset after the request was sent.', {
        operation: 'operations/cp.2',
      }),
    ],
    operation: 'operations/cp.2',
  }),
  appliedStep('rolled_back', { address: 'undone' }),
];

test('all done', () => {
  expect(renderApply(reportOf([...DONE, ...IDLE]), PLAIN)).toMatchInlineSnapshot(`
    "Apply of stack foundation on the real cloud
      + folders[a]  created  folder "a"
      + apis        enabled  API dns.googleapis.com of project p, 1 min 1 s
      - old         deleted  project acme-dns-prod "Acme DNS Prod"
      ⊕ taken       adopted  project acme-dns-prod "Acme DNS Prod"

    Result: 2 created, 1 deleted, 1 adopted, 1 unchanged, 1 already gone, 1 read.
    "
  `);
});

test('partly done', () => {
  expect(renderApply(reportOf([...DONE, ...TROUBLE]), PLAIN)).toMatchInlineSnapshot(`
    "Apply of stack foundation on the real cloud
      + folders[a]  created  folder "a"
      + apis        enabled  API dns.googleapis.com of project p, 1 min 1 s
      - old         deleted  project acme-dns-prod "Acme DNS Prod"
      ⊕ taken       adopted  project acme-dns-prod "Acme DNS Prod"
      ! link        failed   project acme-dns-prod "Acme DNS Prod"
          error[BILLING_CAP]: The billing account's project cap is reached
            billingAccounts/X is linked to 5 projects.
            hint: ask for a higher cap
      ! child       blocked  project acme-dns-prod "Acme DNS Prod"
          error[BLOCKED]: The step is blocked
            It needs link, which failed.
      + later       held (dry_run)  project acme-dns-prod "Acme DNS Prod"
      ! moved       refused  project acme-dns-prod "Acme DNS Prod"
          error[STALE]: The resource changed since the plan
            Its etag is another one now.
      + undone      created, then rolled back  project acme-dns-prod "Acme DNS Prod"
      ? slow        still running  project acme-dns-prod "Acme DNS Prod", 2 min 0 s
          operation: operations/cp.1
      ? lost        uncertain: sent, but not confirmed  project acme-dns-prod "Acme DNS Prod"
          error[OUTCOME_UNKNOWN]: It is not known whether the write happened
            The connection was reset after the request was sent.
            operation: operations/cp.2

    Result: 2 created, 1 deleted, 1 adopted, 1 held, 1 failed, 1 refused, 1 blocked, 1 rolled back, 1 still running, 1 uncertain.
    Held (dry_run): later
    Stopped by BILLING_CAP: link
    Stopped by STALE: moved
    Stopped by OUTCOME_UNKNOWN: lost
    To go on with the remaining steps, if nothing else has changed:
      infra apply org.yaml --confirm 3f9a3f9a3f9a3f9a3f9a3f9a3f9a3f9a3f9a3f9a3f9a3f9a3f9a3f9a3f9a3f9a
    To learn only how the uncertain requests ended:
      infra recover
    "
  `);
});

test('verbose also lists unchanged steps', () => {
  expect(renderApply(reportOf(IDLE), { ...PLAIN, verbose: true })).toMatch(/same +unchanged +project/);
});

test('prints the reason instead of a command when only held steps remain', () => {
  const text = renderApply(reportOf([appliedStep('held', { held: 'dry_run' })]), PLAIN);
  expect(text).toMatch(/held.*dry_run.*Result: 1 held\./s);
  expect(text).not.toContain('--confirm');
});

test("the run's warnings come before the result", () => {
  const text = renderApply(
    reportOf(DONE, { diagnostics: [diagnostic('LOG_NOT_KEPT', 'CI=true.')], head: null }),
    PLAIN,
  );
  expect(text.indexOf('warning[LOG_NOT_KEPT]')).toBeLessThan(text.indexOf('Result:'));
  expect(text).not.toContain('Last log row');
});

test('every finished step has its row', () => {
  const steps = Array.from({ length: 60 }, (_, index) => appliedStep('changed', { address: `s${index}` }));
  expect(renderApply(reportOf(steps), PLAIN).match(/^ {2}\+ s\d+ /gm)).toHaveLength(60);
});

test('an empty report', () => {
  expect(renderApply(reportOf([]), PLAIN)).toContain('Result: nothing to do.');
});

test('the resume command has the confirmed digest', () => {
  const report = reportOf(TROUBLE, {
    ...planOf([]),
    summary: reportOf(TROUBLE).summary,
    steps: TROUBLE,
    command: 'destroy',
  });
  expect(renderApply(report, { ...PLAIN, applyCommand: 'infra destroy org.yaml' })).toContain(
    `  infra destroy org.yaml --confirm ${DIGEST}\n`,
  );
});

test('a finished step omits its notes, and stays on one row', () => {
  const member = `group:${'x'.repeat(60)}@example.com`;
  const step = appliedStep('changed', {
    address: 'admins',
    action: 'google.cloudresourcemanager.folders.iam.ensure_binding',
    desired: { folder: 'folders/1', role: 'roles/viewer', member },
    diagnostics: [diagnostic('RECORD_MISMATCH', 'told before')],
  });
  expect(renderApply(reportOf([step]), PLAIN)).toContain(`  + admins  added  grant of roles/viewer to `);
  expect(renderApply(reportOf([step]), PLAIN)).not.toContain('told before');
  expect(renderApply(reportOf([step]), { ...PLAIN, verbose: true })).toContain('told before');
});

test('a note of the plan is not repeated where the step failed', () => {
  const note = diagnostic('NOT_VISIBLE', 'It may be out of sight.', { severity: 'note' });
  const failure = diagnostic('PERMISSION_DENIED', 'No.');
  const report = reportOf([appliedStep('failed', { address: 'a', diagnostics: [note, failure] })]);
  expect(renderApply(report, PLAIN)).not.toContain('NOT_VISIBLE');
  expect(renderApply(report, { ...PLAIN, verbose: true })).toContain('NOT_VISIBLE');
});

describe('the hint to resume', () => {
  const interrupted = diagnostic('INTERRUPTED', 'the run was interrupted: nothing new was started.');

  test('an interrupted run names what it did not start', () => {
    const text = renderApply(
      reportOf([
        ...DONE,
        appliedStep('skipped', {
          address: 'next',
          change: 'create',
          diagnostics: [{ ...interrupted, severity: 'note' }],
        }),
        appliedStep('skipped', { address: 'other', change: 'skipped' }),
      ]),
      PLAIN,
    );
    expect(text).toMatch(/\n {2}\+ next +not started {2}/);
    expect(text).toContain('1 not started, 1 skipped.');
    expect(text).toContain('To go on with the remaining steps');
    expect(text).toContain(`--confirm ${DIGEST}`);
    expect(text).not.toContain('other');
  });

  test("does not offer the same digest after a template's error", () => {
    const diagnostics = [diagnostic('TEMPLATE_UNDEFINED', 'The result of step topic has no "resource.size".')];
    const text = renderApply(reportOf([...DONE, appliedStep('failed', { address: 'copy', diagnostics })]), PLAIN);
    expect(text).toContain('Fix the cause, then plan again:\n  infra plan org.yaml\n');
    expect(text).not.toContain('--confirm');
  });

  test('after a failed create that no deploy repairs is one: a new plan', () => {
    const why = failureOfOperationError('run', { code: 13, message: 'The container failed to start.' }).diagnostic;
    const { partly = why } = partlyDone({ kind: 'failed', why }, [], null);
    const step = appliedStep('failed', { address: 'app', change: 'create', diagnostics: [why, partly] });
    const text = renderApply(reportOf([step]), PLAIN);
    expect(text).toContain('error[UNAVAILABLE]: The operation failed\n');
    expect(text.match(/again|--confirm/g)).toEqual(['again']);
    expect(text).toMatch(/then plan again:\n {2}infra plan org.yaml\n$/);
  });

  test('after a failed deploy starts with the cause, and does not advise a plain retry', () => {
    const why = failureOfOperationError('run', { code: 13, message: 'The container failed to start.' }).diagnostic;
    const partly = diagnostic('PARTLY_DONE', 'Google kept it.', { cause: 'failed_deploy' });
    const text = renderApply(
      reportOf([appliedStep('failed', { change: 'create', diagnostics: [why, partly] })]),
      PLAIN,
    );
    expect(text).not.toContain('tried again');
    expect(text).toMatch(/\nFix the cause\. If the playbook is unchanged, .*same digest.*\n {2}infra plan org.yaml\n$/);
  });

  test('after a blocked destroy is its own plan, which creates nothing', () => {
    const report = { ...reportOf([appliedStep('blocked', { change: 'blocked' })]), command: 'destroy' as const };
    const text = renderApply(report, { ...PLAIN, applyCommand: 'infra destroy org.yaml' });
    expect(text).toMatch(/then plan again:\n {2}infra destroy org.yaml\n$/);
  });

  test('does not offer the same digest when all remaining steps are refused or blocked', () => {
    const left = [
      appliedStep('refused', { address: 'moved' }),
      appliedStep('blocked', { address: 'b', change: 'blocked' }),
    ];
    const text = renderApply(reportOf([...DONE, ...left]), PLAIN);
    expect(text).not.toContain('To go on');
    expect(text).toContain('plan again');
  });
});

test('an apply repeats no limit of its plan, but a failure', () => {
  const [limit, failure] = [gapsOf({ unselected_steps: 2 }), gapsOf({ unread_log: 1 })];
  expect(renderApply(reportOf(DONE, { gaps: limit }), PLAIN)).not.toContain('Not checked');
  expect(renderApply(reportOf(DONE, { gaps: failure }), PLAIN)).toMatch(/warning: .*Result: .*Incomplete/s);
});
