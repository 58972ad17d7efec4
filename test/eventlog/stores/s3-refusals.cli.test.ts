import { expect, test } from 'vitest';
import { ended, team } from '../support/team.ts';

test("an S3 error's body is not shown", async () => {
  const { store, fresh } = await team();
  const body = '<Error><Code>ExpiredToken</Code><Message>hunter2</Message></Error>';
  store.addFault({ action: { kind: 'respond', status: 400, body } });
  const keys = { AWS_ACCESS_KEY_ID: 'id', AWS_SECRET_ACCESS_KEY: 'key', AWS_SESSION_TOKEN: 'hunter2' };
  const result = await fresh({ ...keys, AWS_ENDPOINT_URL: store.url, INFRA_EVENTLOG: 's3://log' }).run('log', 'owned');
  expect(result).toMatchObject(ended(4, 'ExpiredToken'));
  expect(result.json.diagnostics).toMatchObject([{ code: 'LOG_DENIED' }]);
  expect(result.text).not.toContain('hunter2');
});

test.each([
  [301, 'PermanentRedirect', 6, 'set AWS_REGION=eu-west-1'],
  [403, 'RequestTimeTooSkewed', 4, "this machine's clock"],
])("S3's %i %s gets its remedy", async (status, name, code, remedy) => {
  const { store, fresh } = await team();
  const headers = { 'x-amz-bucket-region': status === 301 ? 'eu-west-1' : 'us-east-1' };
  store.addFault({ action: { kind: 'respond', status, headers, body: `<Error><Code>${name}</Code></Error>` } });
  const s3 = { AWS_ACCESS_KEY_ID: 'id', AWS_SECRET_ACCESS_KEY: 'key', AWS_ENDPOINT_URL: store.url };
  expect(await fresh({ ...s3, INFRA_EVENTLOG: 's3://log' }).run('log', 'owned')).toMatchObject(ended(code, remedy));
});
