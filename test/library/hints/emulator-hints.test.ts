import { expect, it } from 'vitest';
import { advice, type Hint, harmless, hintText, infra, onRealCloud } from '../../../src/core/command-hints.ts';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import { occupiedBy } from '../../../src/core/steps/blocking-contents.ts';
import { emulatorHint, withoutConsoleLinks } from '../../../src/library/hints/emulator-hints.ts';
import { wayToRead } from '../../../src/plan/decide/read-resource.ts';
import { OpenSecrets } from '../../../src/providers/google/write-kit/unwrap-secrets.ts';

const LEFT_OUT = '[left out: it would change the real cloud]';
const INSTEAD = 'On the emulator, make that change with a step of a playbook.';
const REMOVE = onRealCloud('gcloud storage rm gs://acme/**');

const onEmulator = (...given: Parameters<typeof emulatorHint>) => {
  const hint = emulatorHint(...given);
  return hint && hintText(hint);
};

it.each<[Hint, string]>([
  [onRealCloud('gcloud services enable run.googleapis.com --project=acme-shop'), INSTEAD],
  [onRealCloud('gcloud compute instances start list --zone a'), INSTEAD],
  [onRealCloud('bq rm -r acme:logs'), INSTEAD],
  [advice`Add one with \`${onRealCloud('gcloud secrets versions add')}\`.`, `Add one with \`${LEFT_OUT}\`. ${INSTEAD}`],
  [advice`Run ${REMOVE}, then ${infra('recover')}.`, `Run ${LEFT_OUT}, then infra recover. ${INSTEAD}`],
  [advice`by hand (${onRealCloud('yc compute instance stop web')})`, `by hand (${LEFT_OUT}). ${INSTEAD}`],
  [advice`ask at ${onRealCloud('https://console.cloud.google.com/iam-admin')}.`, `ask at ${LEFT_OUT}. ${INSTEAD}`],
  [harmless('gcloud auth application-default login'), 'gcloud auth application-default login'],
  [advice`${harmless('gcloud organizations list')} shows the number.`, 'gcloud organizations list shows the number.'],
  [harmless('yc compute disk list; yc operation get e1'), 'yc compute disk list; yc operation get e1'],
])('rewords hint %# once', (hint, expected) => {
  expect(onEmulator(hint, {})).toBe(expected);
  expect(onEmulator(expected, {})).toBe(expected);
});

it("leaves out the link to the console in Google's own message", () => {
  const said = 'Enable it by visiting https://console.developers.google.com/apis/api/run?project=1, then retry.';
  expect(withoutConsoleLinks(said)).toBe(`Enable it by visiting ${LEFT_OUT}, then retry.`);
});

it('still knows a command from which a secret was scrubbed', () => {
  const why = diagnostic('IN_USE', 'Refused.', { hint: onRealCloud('gcloud storage rm gs://hunter2-files') });
  const scrubbed = new OpenSecrets(new Map([['password', 'hunter2']]), []).scrub(why);
  expect(JSON.stringify(scrubbed)).not.toContain('hunter2');
  expect(onEmulator(scrubbed.hint, scrubbed)).toBe(INSTEAD);
});

it('still knows a command among the remedies of several contents', () => {
  const occupant = (remedy: Hint) => ({ relation: 'contents', name: 'a', id: null, urn: null, remedy }) as const;
  const hint = occupiedBy([REMOVE, 'Wait.', [...REMOVE]].map(occupant))[0]?.hint ?? '';
  expect(hintText(hint)).toBe(`${hintText(REMOVE)} Wait.`);
  expect(onEmulator(hint, {})).toBe(`${LEFT_OUT} Wait. ${INSTEAD}`);
});

it('still knows a command in the advice on an unread step', () => {
  const why = diagnostic('BILLING_REQUIRED', 'Refused.', { hint: onRealCloud('gcloud billing projects link acme') });
  expect(hintText(wayToRead(why))).toBe('gcloud billing projects link acme.');
  expect(onEmulator(wayToRead(why), {})).toBe(`${LEFT_OUT}. ${INSTEAD}`);
});
