import { describe, expect, test } from 'vitest';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import { renderDiagnostics, renderRefusal, sortDiagnostics } from '../../../src/views/human/diagnostics.ts';
import { PLAIN } from '../support/plans.ts';

const at = (line: number, column = 1, file = 'org.yaml') => ({ source: { file, line, column } });

test('sorts by severity, then position, and shows each position, reason and hint', () => {
  const text = renderDiagnostics(
    [
      diagnostic('KEY_IGNORED', 'keychain belongs to NoETL.', at(2)),
      diagnostic('UNKNOWN_KEY', 'protct has no meaning here.', {
        ...at(12, 7),
        hint: 'did you mean protect?',
        address: 'projects[a]',
      }),
      diagnostic('INLINE_TOKEN', 'auth.token is spelt here.', at(5)),
      diagnostic(
        'MISSING_KEY',
        'A step needs the key step, by which others refer to it; the entry at this place has none, and no name can be made up for it.',
        at(3),
      ),
      diagnostic('UNAVAILABLE', 'Answered 503.', { urn: 'urn:x', operation: 'operations/1', retryable: true }),
    ],
    { ...PLAIN, width: 80 },
  );
  expect(text).toMatchInlineSnapshot(`
    "error[MISSING_KEY]: A required key is missing
      --> org.yaml:3:1
      A step needs the key step, by which others refer to it; the entry at this
      place has none, and no name can be made up for it.

    error[UNKNOWN_KEY]: The key is unknown
      --> org.yaml:12:7
      at projects[a]
      protct has no meaning here.
      hint: did you mean protect?

    error[UNAVAILABLE]: The cloud is not available
      at urn:x
      Answered 503.
      operation: operations/1
      It may work when tried again.

    warning[INLINE_TOKEN]: The playbook contains a token
      --> org.yaml:5:1
      auth.token is spelt here.

    note[KEY_IGNORED]: A key is accepted and ignored
      --> org.yaml:2:1
      keychain belongs to NoETL.

    3 errors, 1 warning, 1 note
    "
  `);
});

test('the first step is named before the further ones', () => {
  const items = ['a', 'b'].map((address) => diagnostic('KEY_IGNORED', 'x', { ...at(1), address }));
  expect(renderDiagnostics(items, PLAIN)).toContain('  --> org.yaml:1:1\n  at a\n  and b\n');
});

test('steps that share a position are all named by their addresses', () => {
  const items = ['a[1]', 'a[2]', 'b[1]', 'b[2]'].map((address) =>
    diagnostic('KEY_IGNORED', 'x', { ...at(address.startsWith('a') ? 1 : 5), address }),
  );
  expect(renderDiagnostics(items, PLAIN)).toContain('  at a[1]\n  and a[2], b[1], b[2]\n');
});

test('the same problem at several positions is reported once', () => {
  const items = [1, 2, 3, 4, 5, 6].map((line) => diagnostic('KEY_IGNORED', 'retry has no effect.', at(line)));
  expect(renderDiagnostics(items, PLAIN)).toMatchInlineSnapshot(`
    "note[KEY_IGNORED]: A key is accepted and ignored
      --> org.yaml:1:1
      and org.yaml:2:1, org.yaml:3:1, org.yaml:4:1 and 2 more
      retry has no effect.

    6 notes
    "
  `);
  expect(
    renderDiagnostics([diagnostic('BUG', 'x', { address: 'a' }), diagnostic('BUG', 'x', { urn: 'u' })], PLAIN),
  ).toContain('and u\n');
});

test('no diagnostics print nothing', () => {
  expect(renderDiagnostics([], PLAIN)).toBe('');
});

test('order is by file, line, column; without a position last; stable', () => {
  const items = [
    diagnostic('BUG', '1'),
    diagnostic('BUG', '2', at(1, 1, 'b')),
    diagnostic('BUG', '3', at(2, 1, 'a')),
    diagnostic('BUG', '4', at(1, 9, 'a')),
    diagnostic('BUG', '5', at(1, 2, 'a')),
    diagnostic('BUG', '6'),
  ];
  expect(sortDiagnostics(items).map((item) => item.detail)).toEqual(['5', '4', '3', '2', '1', '6']);
});

describe('a refusal', () => {
  const why = [diagnostic('DIGEST_STALE', 'The plan has another digest now.', { hint: 'review the plan again' })];

  test('shows what differs from the reviewed plan', () => {
    const differences = [
      { address: 'projects[acme-web]', field: 'actual.display_name', then: 'Acme Web', now: 'Someone else' },
      { address: 'folders[a]', field: 'change', then: 'create', now: 'none' },
    ];
    expect(renderRefusal(why, differences, PLAIN)).toMatchInlineSnapshot(`
      "error[DIGEST_STALE]: The confirmed plan no longer holds
        The plan has another digest now.
        hint: review the plan again

      1 error

      What differs from the reviewed plan:
        address             field                then      now
        projects[acme-web]  actual.display_name  Acme Web  Someone else
        folders[a]          change               create    none

      Review the new plan, then confirm its digest.
      "
    `);
  });

  test('lists the differences by step in a narrow window, and cuts long values to where they differ', () => {
    const template = (image: string) => `{"env":"${'x'.repeat(80)}","image":"${image}"}`;
    const differences = [
      { address: 'app/service', field: 'change', then: 'create', now: 'update' },
      { address: 'app/service', field: 'desired.template', then: template('web:1'), now: template('web:2') },
    ];
    const text = renderRefusal(why, differences, { ...PLAIN, hasWindow: true, width: 60 });
    expect(text).toContain(`  app/service
    change: create → update
    desired.template: …"image":"web:1"} → …"image":"web:2"}
`);
  });

  test('shows only the reason without the reviewed plan', () => {
    expect(renderRefusal(why, [], PLAIN)).toMatchInlineSnapshot(`
      "error[DIGEST_STALE]: The confirmed plan no longer holds
        The plan has another digest now.
        hint: review the plan again

      1 error
      "
    `);
  });
});

test('the list of differences is capped', () => {
  const differences = Array.from({ length: 35 }, (_, at) => ({ address: `a${at}`, field: 'x', then: '1', now: '2' }));
  const text = renderRefusal([diagnostic('DIGEST_STALE', 'Moved.')], differences, PLAIN);
  expect(text).toContain('… and 5 more (--format json lists them all)');
  expect(text).toContain('a29');
  expect(text).not.toContain('a30');
});
