// Secrets that a playbook spells out, and that a release applied in clear. stored-data.cli.test.ts shows that the stack
// on Google plans and sends nothing.
import { expect, test } from 'vitest';
import { changedIn, LOG, openLeft } from './left-folder.ts';

const LITERALS = '0.18.0/literals';

test.each(['app', 'yc'])('no command prints the literals that the stack %s logged', async (stack) => {
  const { run, read } = await openLeft(LITERALS);
  expect(read(LOG)).toContain('canary-of-hook');
  const verbs = ['plan', 'destroy', 'drift', 'history'].map((verb) => `${verb} --stack ${stack}`);
  for (const line of [...verbs, 'log show', 'log owned']) {
    const { document, stderr } = await run(line);
    expect(JSON.stringify(document) + stderr, line).not.toContain('canary');
  }
});

test('an edit of a hidden literal on Google is sent, and not logged', async () => {
  const { carryOut, edit, read } = await openLeft(LITERALS);
  const before = read(LOG);
  edit('app.yaml', (text) => text.replace('canary-of-argument', 'canary-rotated'));
  const { code, document, writes } = await carryOut('plan --stack app');
  expect([code, changedIn(document)]).toEqual([0, ['service']]);
  expect(writes).toEqual([expect.stringContaining('canary-rotated')]);
  expect(read(LOG).slice(before.length)).not.toContain('canary');
});

test('Yandex steps are refused with a remedy, show no drift, and apply once they are mended', async () => {
  const { run, confirm, edit, read } = await openLeft(LITERALS);
  const before = read(LOG);
  const refused = await run('plan --stack yc');
  expect([refused.code, refused.writes]).toEqual([3, []]);
  expect(refused.document.diagnostics).toMatchObject([
    { detail: expect.stringContaining('Write it without the secret.') },
    { code: 'SECRET_MISPLACED', hint: expect.stringContaining('lockbox_variables') },
    { code: 'SECRET_MISPLACED', hint: expect.stringContaining('lockbox_variables') },
  ]);

  edit('yc.yaml', (text) => text.replace(/\?token=[\w-]+|, --token, [\w-]+|ALERTS: ".*"/g, ''));
  expect((await run('drift --stack yc')).code).toBe(0);
  const plan = await run('plan --stack yc');
  const applied = await confirm('plan --stack yc', plan.document.digest);
  expect([applied.code, changedIn(applied.document)]).toEqual([0, ['container', 'network']]);
  expect(JSON.stringify([plan, applied]) + read(LOG).slice(before.length)).not.toContain('canary');
  expect(applied.writes).toContainEqual(expect.stringContaining('https://shop.example/'));
  expect((await run('plan --stack yc --detailed-exitcode')).code).toBe(0);
});
