import { expect, test } from 'vitest';
import {
  advice,
  distinctHints,
  finished,
  harmless,
  hintText,
  infra,
  joinHints,
  mention,
  onRealCloud,
  PLAYBOOK,
  quoteArgument,
  rewordPublicParts,
  sentence,
} from '../../src/core/command-hints.ts';
import { diagnostic, scrubbed } from '../../src/core/diagnostics.ts';

const RECOVER = advice`Then run ${infra('recover')}.`;

test.each([
  ['--stack=prod', '--stack=prod'],
  ['disk[0]', "'disk[0]'"],
  ['~/a', "'~/a'"],
  ['=a', "'=a'"],
  ["it's", "'it'\\''s'"],
  ['', "''"],
])('the argument <%s> is written %s', (word, written) => {
  expect(quoteArgument(word)).toBe(written);
});

test("a command's arguments are quoted, and its placeholders are not", () => {
  expect(hintText(advice`Run ${infra('plan', PLAYBOOK, 'a b')}.`)).toBe("Run infra plan <playbook> 'a b'.");
});

test('only a command that acts on the real cloud is not harmless', () => {
  expect([onRealCloud, harmless, finished].flatMap((suggest) => suggest('a'))).toMatchObject(
    [false, true, true].map((isHarmless) => ({ isHarmless })),
  );
});

test('joined hints keep their commands as data, and plain ones stay a string', () => {
  expect(joinHints(['a', infra('recover')], ', or ')).toEqual(['a', ', or ', ...infra('recover')]);
  expect(joinHints(distinctHints(['a', 'b', 'a']), ' ')).toBe('a b');
});

test('a reworded infra command becomes text, and any other command stays one', () => {
  const hint = [...infra('why', 'old'), ...infra('recover'), ...onRealCloud('gcloud old')];
  expect(rewordPublicParts(hint, (text) => text.replace('old', 'new'))).toEqual([
    'infra why new',
    ...infra('recover'),
    ...onRealCloud('gcloud new'),
  ]);
});

const BUCKET = 'google:storage:buckets:b/acme logs';

test('a sentence has a resource as data, and is a plain string without one', () => {
  expect(sentence`See ${mention('db')}.`).toBe('See db.');
  const text = sentence`See ${mention(BUCKET, { note: 'stack prod' })}.`;
  expect(text).toEqual(['See ', { urn: BUCKET, note: 'stack prod' }, '.']);
  expect(hintText(text)).toBe(`See ${BUCKET} (stack prod).`);
});

test('a scrubbed diagnostic keeps its parts, unless they have a secret, which may span two', () => {
  const found = diagnostic('IN_USE', sentence`${mention(BUCKET)} has hunter2.`, { hint: RECOVER });
  const without = (secret: string) => scrubbed(found, (text) => text.replace(secret, '***'));
  expect(without('other')).toEqual(found);
  expect(without('hunter2')).toMatchObject({ detail: `${BUCKET} has ***.`, hint: RECOVER });
  expect(without('logs has')).toMatchObject({ detail: 'google:storage:buckets:b/acme *** hunter2.', hint: RECOVER });
  expect(without('run infra')).toMatchObject({ detail: found.detail, hint: 'Then *** recover.' });
});
