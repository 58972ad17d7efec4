import { expect, test } from 'vitest';
import { ensure, openDraft, topic } from '../../support/scenes/drafts.ts';

const STEPS = [
  topic('t', 'name: orders'),
  topic('all', 'name: "{{ item }}"', 'loop: [web]'),
  ensure('app', 'iam.serviceAccounts', 'name: shop-app'),
  ensure('images', 'artifactregistry.repositories', 'name: images, format: DOCKER'),
  ensure('files', 'storage.buckets', 'name: acme-files, location: EU'),
  'step: project, action: google.cloudresourcemanager.projects.describe, input: { project_id: acme-shop }',
  'step: zone, action: google.compute.zones.describe, input: { name: projects/acme-shop/zones/europe-west1-b }',
];

test.each([
  ['v1/topics/{{ steps.t.resource.name }}:publish', true],
  ["{{ 'topics/' ~ steps.all.web.resource.name }}", true],
  ["{{ 'topics/' + steps.t.resource.name }}", true],
  ["{{ 'projects/-/serviceAccounts/' + steps.app.resource.name }}", true],
  ["{{ 'projects/%s/topics/%s' | format(infra.project, steps.t.resource.name) }}", true],
  ["{{ 'topics/%s/%s' | format('of', steps.t.resource.name) }}", false],
  ['{{ steps.app.resource.uniqueId | lower }}/topics/{{ steps.t.resource.name }}', true],
  ['projects/-/serviceAccounts/{{ steps.app.resource.name }}', true],
  ['projects/{{ steps.project.resource.name }}', true],
  ['europe-docker.pkg.dev/{{ infra.project }}/{{ steps.images.resource.name }}/web', true],
  ['europe-docker.pkg.dev/{{ infra.project }}/{{ steps.images.resource.name | basename }}', false],
  ['pubsub.googleapis.com/{{ steps.t.resource.name }}', false],
  ['dead-topics/{{ steps.t.resource.name }}', false],
  ['projects/_/buckets/{{ steps.files.resource.name }}', false],
  ['zones/{{ steps.zone.resource.name }}', false],
])('%s warns, in an input and in an output: %s', async (text, warns) => {
  const reader = ensure(
    'reader',
    'iam.serviceAccounts',
    `name: "reader-{{ item }}", description: "${text}"`,
    'loop: [a, b]',
  );
  const { plan } = await (await openDraft([...STEPS, reader], `outputs: { a: "${text}" }`)).plan('--offline');
  const warning = { severity: 'warning', hint: expect.stringContaining('| basename') };
  expect(plan.diagnostics.filter(({ code }) => code === 'NAME_DOUBLED')).toMatchObject(warns ? [warning, warning] : []);
});
