import { execFileSync } from 'node:child_process';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import { renderDiagnostics } from '../../../src/views/human/diagnostics.ts';
import { fitted, foldCommand, visibleWidth } from '../../../src/views/human/fit.ts';
import { paint } from '../../../src/views/human/style.ts';
import { shellCommand } from '../../../src/views/shell.ts';
import { escapeText } from '../../../src/views/text.ts';

const window = (width: number) => ({ width, color: true, hasWindow: true });

test('any line fits unless it is one name, and keeps its characters and colours', () => {
  const word = fc.string({ unit: 'grapheme', maxLength: 90 }).map(escapeText);
  fc.assert(
    fc.property(fc.array(word), fc.integer({ min: 40, max: 140 }), (words, width) => {
      const line = words.map((text, index) => (index % 3 === 0 ? paint(window(width), 'add', text) : text)).join(' ');
      const folded = fitted(`  + ${line}`, window(width));
      expect(folded.split('\n').filter((one) => visibleWidth(one) > width && one.trim().includes(' '))).toEqual([]);
      expect(folded.match(/\S+/g)).toEqual(`+ ${line}`.match(/\S+/g));
    }),
    { seed: 21 },
  );
});

test('a shell reads the same words from a folded command', () => {
  const words = [
    'apply',
    '--set',
    "note=it's a long text with  blanks in it",
    '--stack',
    'a b',
    '--confirm',
    'a'.repeat(64),
  ];
  const folded = foldCommand(`  ${shellCommand(['printf', '%s\\n', ...words])}`, 40);
  expect(folded.length).toBeGreaterThan(3);
  expect(execFileSync('sh', ['-c', folded.join('\n')], { encoding: 'utf8' })).toBe(`${words.join('\n')}\n`);
});

test("a hint's gcloud command can be pasted", () => {
  const command = 'gcloud projects add-iam-policy-binding acme-shop --member=MEMBER --role=roles/pubsub.editor';
  const refusal = [diagnostic('PERMISSION_DENIED', 'no', { hint: `Ask an owner to run: ${command}` })];
  expect(renderDiagnostics(refusal, { width: 100, color: false })).toContain(`\n  ${command}\n`);
  expect(renderDiagnostics(refusal, window(60)).replace(/ \\\n +/g, ' ')).toContain(`\n  ${command}\n`);
});
