import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { listingWords, NO_LISTING } from '../../../src/core/advised-listings.ts';
import { advice, type Hint, infra, lineToPaste, onRealCloud, sentence } from '../../../src/core/command-hints.ts';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import { renderDiagnostics } from '../../../src/views/human/diagnostics.ts';
import { renderText } from '../../../src/views/human/render.ts';
import { paint } from '../../../src/views/human/style.ts';
import { fitted, foldCommand } from '../../../src/views/human/wrap-lines.ts';
import { stepDangerLines } from '../../../src/views/model/dangers.ts';
import { doctorView } from '../../../src/views/model/verbs/doctor.ts';
import { entry, list, view } from '../../../src/views/model/view.ts';
import { shellCommand } from '../../../src/views/shell.ts';
import { escapeText, hanging, visibleWidth } from '../../../src/views/text.ts';
import { planStep } from '../support/plans.ts';

const window = (width: number) => ({ width, color: true, hasWindow: true });

test('any line fits unless it is one name, and keeps its characters and colours', async () => {
  const word = fc.string({ unit: 'grapheme', maxLength: 90 }).map(escapeText);
  await fc.assert(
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
  const refusal = [
    diagnostic('PERMISSION_DENIED', 'no', { hint: advice`Ask an owner to run: ${onRealCloud(command)}` }),
  ];
  expect(renderDiagnostics(refusal, { width: 100, color: false })).toContain(`\n  ${command}\n`);
  expect(renderDiagnostics(refusal, window(60)).replace(/ \\\n +/g, ' ')).toContain(`\n  ${command}\n`);
});

const URN = `google:storage:bucket:${'long-name-'.repeat(5)}with blanks in it`;
const FORGET = `infra forget '${URN}' --stack prod`;
const hint = advice`Give it up: ${infra('forget', URN, '--stack', 'prod')}`;
const warning = diagnostic('CONTENTS_GO', 'It stays.', { hint });
const endangered = {
  ...planStep({ diagnostics: [warning] }),
  dangers: [{ kind: 'deletion', contents: 'It stays.' }] as const,
};
const checks = [{ name: 'locks', status: 'fail', detail: hint }] as const;

test.each([
  ['a hint', view({ diagnostics: [warning] }), 1],
  [
    'a detail that repeats its hint',
    view({ diagnostics: [diagnostic('LOCK_STALE', sentence`So. ${hint}`, { hint })] }),
    2,
  ],
  ['a danger', view({ dangers: stepDangerLines([endangered], () => null) }), 1],
  ['a check', doctorView({ format_version: '1.0', command: 'doctor', checks, diagnostics: [] }), 1],
  ['the closing lines', view({ closing: [{ command: FORGET }] }), 1],
  ['a closing sentence', view({ closing: [`To give it up, run \`${FORGET}\` first.`] }), 1],
])('the command in %s can be pasted, even if an argument is wider than the window', (_, shown, times) => {
  for (const style of [{ width: 100, color: false }, window(40)]) {
    const text = renderText(shown, { ...style, verbose: false, showReads: false });
    expect(text.replace(/ \\\n */g, ' ').split(FORGET)).toHaveLength(times + 1);
  }
});

const LINE = `protect: "{{ false if infra.stack == 'prod' else omit }}"`;
const BLOCK = `unprotect:\n  # Deletes the Secret Manager secret, and its data.\n  - ${'x'.repeat(37)}`;
const FILES = ['playbook.yaml', 'networks.yaml', 'databases.yaml'];
const hinting = (text: Hint, code: 'PROTECTED' | 'MAYBE_RENAMED' = 'PROTECTED') => [
  diagnostic(code, 'So.', { hint: text }),
];
const withLine = advice`Write this: ${lineToPaste(LINE)}`;
const listing = (parts: Parameters<typeof entry>[1]) =>
  view({ sections: [list('Kept', 'info', [entry('it', parts)])] });

test.each([
  ['the closing lines', view({ closing: [{ snippet: BLOCK }] }), `${BLOCK}\n`],
  ['a hint', view({ diagnostics: hinting(withLine) }), ` ${LINE}\n`],
  ["an entry's hint", listing({ diagnostics: hinting(withLine) }), ` ${LINE}\n`],
  ['a remark', listing({ remarks: [withLine] }), ` ${LINE}\n`],
  ['the hint of a rename', view({ diagnostics: hinting(`Add this:\n${LINE}`, 'MAYBE_RENAMED') }), ` ${LINE}\n`],
  [
    'a sentence',
    view({ diagnostics: hinting(listingWords(NO_LISTING, ...FILES)) }),
    `playbooks: [${FILES.join(', ')}]`,
  ],
])('the YAML in %s is neither wrapped nor moved', (_, shown, yaml) => {
  const text = renderText(shown, { ...window(40), color: false, verbose: false, showReads: false });
  expect(text).toContain(yaml);
  expect(text).not.toContain('\0');
});

test.each(['::error::x', '::add-mask::x', '::warning title=a b::x', '::stop-commands::x'])(
  'no break makes %s start a line',
  (command) => {
    const text = escapeText(`description: one two three four five ${command} six ${command}`);
    for (let width = 20; width < text.length; width += 1) {
      const style = { width, color: false, hasWindow: true };
      const lines = [...fitted(text, style).split('\n'), ...foldCommand(text, width), ...hanging(text, '  ', width)];
      expect(lines.filter((line) => /^\s*::.*::/.test(line))).toEqual([]);
    }
  },
);
