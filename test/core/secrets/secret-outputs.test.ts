import { expect, test } from 'vitest';
import { hideOutput } from '../../../src/core/secrets/secret-outputs.ts';
import { REDACTED } from '../../../src/core/values/redaction-marks.ts';

test.each([
  ['db_password', 'hunter2', REDACTED],
  ['db', { user: 'app', password: 'hunter2' }, { user: 'app', password: REDACTED }],
  ['args', ['--port=80', '--db-password=hunter2'], ['--port=80', REDACTED]],
])('the output %s with the value %j is a secret', (name, value, shown) => {
  expect(hideOutput({ name, value })).toMatchObject({ name, value: shown, isSecret: true });
});

test.each([
  ['db', { user: 'app' }],
  ['region', 'europe-west1'],
  ['db_password', 'projects/acme/secrets/db'],
])('the output %s with the value %j is public', (name, value) => {
  expect(hideOutput({ name, value })).toEqual({ name, value });
});
