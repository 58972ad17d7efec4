import { expect, it } from 'vitest';
import { namedValuesIn } from '../../../src/core/secrets/env-and-header-values.ts';
import { mayBeCredential } from '../../../src/core/secrets/secret-forms.ts';
import { isHeldBack } from '../../../src/core/secrets/secret-keys.ts';
import type { Json } from '../../../src/core/values/value.ts';

it.each<Json>([
  { spec: { template: { spec: { containers: [{ env: [{ name: 'A', value: 'x' }] }] } } } },
  { container: { env: { A: 'x' } } },
  { options: { env: ['A=x'] } },
  { userEnvVars: { A: 'x' } },
  { buildEnvironmentVariables: { A: 'x' } },
  { substitutions: { A: 'x' } },
  { overrideEnv: [{ variable: 'A', value: 'x' }] },
  { httpGet: { httpHeaders: [{ name: 'A', value: 'x' }] } },
  { headerOverrides: [{ header: { key: 'A', value: 'x' } }] },
  { header: [{ key: 'A', value: ['x'] }] },
  { requestHeadersToAdd: [{ headerName: 'A', headerValue: 'x' }] },
  { customRequestHeaders: ['A: x'] },
  { config: { metadata: { A: 'x' } } },
  { commonInstanceMetadata: { items: [{ key: 'A', value: 'x' }] } },
  { project: 'p', key: 'A', value: 'x' },
])('finds the named value of %j', (value) => expect(namedValuesIn(value).map(({ name }) => name)).toEqual(['A']));

it.each<Json>([
  { env: [{ name: 'A', valueSource: { secretKeyRef: { secret: 's', version: '1' } } }] },
  { secretEnvironmentVariables: [{ key: 'A', secret: 's' }] },
  { metadata: { name: 'web', fingerprint: 'f', labels: { a: 'b' } } },
  { corsPolicy: { allowHeaders: ['A'] }, labels: { env: 'prod' } },
  { databaseFlags: [{ name: 'a', value: 'b' }] },
])('finds none in %j', (value) => expect(namedValuesIn(value)).toEqual([]));

it.each([
  'https://0123abcd@o1.ingest.sentry.example/42',
  'redis://:pw@cache:6379',
  'https://api.example/v1?api_key=abc',
  'https://files.example/a?sv=1&sig=abc',
  'https://chat.googleapis.com/v1/spaces/A/messages?key=k&token=t',
  'https://hooks.slack.example/services/T0/B0/x',
  'https://chat.example/api/webhooks/123/aB3-dEf6hIj',
  'https://api.telegram.example/bot123:AAE/sendMessage',
  'https://ping.example/0a1b2c3d-1111-2222-3333-444455556666',
  'app:pw@tcp(db:3306)/shop',
  'app:pw@db:5432/shop',
  `123456789:AA${'x-_'.repeat(11)}`,
  'jdbc:oracle:thin:app/pw@db:1521/shop',
  'Server=db;Uid=app;Pwd=pw',
  'Server=db;Uid=app;Pwd={pw}',
  'repo:pw@db/shop',
  'scott/pw@db:1521/orcl',
  '#!/bin/sh\nexport DB=app:pw@tcp(db)/shop',
  'https://api.example/a?token=%2Babc',
  '{"db":"postgres:\\/\\/app:pw@db/shop"}',
  'PlainLoginModule required username="app" password="pw";',
  'https://script.google.com/macros/s/AKfycb0123/exec',
  'AccountName=a;AccountKey=abc==',
  '#!/bin/sh\ncurl https://hooks.example/in/abc',
])('%j is a credential', (text) => expect(mayBeCredential(text)).toBe(true));

it.each([
  'https://shop.example/healthz?verbose=1',
  'https://shop.example/webhooks/payments',
  'https://web-abc123xyz-ew.a.run.app/tasks',
  'https://www.googleapis.com/compute/v1/projects/p/global/images/0123456789abcdef0123456789abcdef',
  `app:1@sha256:${'0a'.repeat(32)}`,
  `europe-docker.pkg.dev/p/r/app@sha256:${'0a'.repeat(32)}`,
  'serviceAccount:app@p.iam.gserviceaccount.com',
  `shop/app@sha256:${'0a'.repeat(32)}`,
  'ssh://git@git.example/a.git',
  '20240101:AAAA',
  'repo:acme@123/shop@456:environment:prod',
  'https://$TOKEN@git.example/a.git',
  'gs://bucket/0123456789abcdef0123456789abcdef.zip',
])('%j is none', (text) => expect(mayBeCredential(text)).toBe(false));

it.each([
  ['webhook_tokenauth', true],
  ['campfire', false],
])('holds back the URL of a channel of the type %s: %s', (type, isHeld) => {
  const url = 'https://alerts.example/in';
  expect(isHeldBack(url, { type, labels: { url } }, ['labels', 'url'])).toBe(isHeld);
});
