import { expect, it } from 'vitest';
import { NameIndex, withoutProse } from '../../../src/ownership/uses/names-in-text.ts';

const TOPIC = 'projects/acme/topics/events';
const EMAIL = 'web@acme.iam.gserviceaccount.com';
const index = new NameIndex<string>();
for (const name of [TOPIC, EMAIL, '10.0.0.0', 'gs://files']) index.add(name, name);

it.each([
  [`--topic=${TOPIC}`, [TOPIC]],
  [`https://pubsub.googleapis.com/v1/${TOPIC}:publish`, [TOPIC]],
  [`Write to ${TOPIC}.`, [TOPIC]],
  [encodeURIComponent(`?t=/${TOPIC}`), [TOPIC]],
  [JSON.stringify({ as: EMAIL, peer: '10.0.0.0:80' }), [EMAIL, '10.0.0.0']],
  ['10.0.0.0/32', ['10.0.0.0']],
  ['https://10.0.0.0.nip.io', ['10.0.0.0']],
  ['app.10-0-0-0.sslip.io', ['10.0.0.0']],
  ['cp gs://files/a.txt .', ['gs://files']],
])('finds the names in %s', (text, names) => {
  expect(index.mentionedIn({ args: [text] })).toEqual(names);
});

it.each(['events', `${TOPIC}-old`, `${TOPIC}.v2`, `old-${EMAIL}`, '110.0.0.0', '10.0.0.0/8', 'gs://files-2', ''])(
  'finds no name in "%s"',
  (text) => expect(index.mentionedIn(text)).toEqual([]),
);

it('passes over descriptions and labels at any depth', () => {
  const values = {
    description: TOPIC,
    template: { userLabels: { a: TOPIC }, rules: [{ description: TOPIC, as: EMAIL }] },
  };
  expect(index.mentionedIn(withoutProse(values))).toEqual([EMAIL]);
});

it('takes no variable for a description, whatever its name', () => {
  const values = { userEnvVars: { title: TOPIC }, serviceConfig: { environmentVariables: { description: EMAIL } } };
  expect(index.mentionedIn(withoutProse(values))).toEqual([TOPIC, EMAIL]);
});
