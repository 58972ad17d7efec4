import { expect, test } from 'vitest';
import { ensure, openDraft, topic } from '../../support/scenes/drafts.ts';
import { errorsIn } from '../../support/scenes/language.ts';

const STEPS = [
  ensure('db', 'secretmanager.secrets', 'name: db, replication: { automatic: {} }'),
  ensure('password', 'secretmanager.secrets.versions', 'secret: db, generate: { length: 32 }'),
  'step: web, action: google.run.services.describe, input: { name: web }',
  'step: vm, zone: europe-west1-b, action: google.compute.instances.describe, input: { name: vm }',
];

test.each([
  ['password.resource.payload.data', 'write steps.password.value'],
  ['password.result', 'write steps.password.value'],
  ['web.resource.id', 'write `resource.name` in place of resource.id'],
  ['db.secret_id', 'write `resource.name | basename`'],
  ['web.outputs.url', 'did you mean "resource.uri"?'],
  ['vm.network_interface[0].network_ip', 'did you mean "resource.networkInterfaces[0].networkIP"?'],
  ['vm.resource.nat_ip', '"resource.networkInterfaces[0].accessConfigs[0].natIP"'],
  ['vm.resource.ip', 'it has '],
])('steps.%s gets: %s', async (path, hint) => {
  expect(await errorsIn(await openDraft(STEPS, `outputs: { a: "{{ steps.${path} }}" }`))).toContain(hint);
});

const EACH = ensure('each', 'secretmanager.secrets.versions', 'secret: "{{ item }}", generate: {}', 'loop: [a, b]');
const VALUES = `"{{ steps.each | values | map(attribute='value') | join }}"`;

test.each([
  ['a label', topic('events', `name: events, labels: { a: ${VALUES} }`)],
  ['a secret', ensure('copy', 'secretmanager.secrets.versions', `secret: all, data: ${VALUES}`)],
])("%s that picks the values of a loop's versions is told to name each", async (_, step) => {
  const errors = await errorsIn(await openDraft([EACH, step]));
  expect(errors).toContain('a filter or a copy of the result does not have it');
  expect(errors).toContain('write steps.each[<key>].value');
});
