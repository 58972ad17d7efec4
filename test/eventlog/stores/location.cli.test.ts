import { expect, test } from 'vitest';
import { ended, LOG, team } from '../support/team.ts';

const DATABASE = 'postgres://me:hunter2@127.0.0.1:1/db';

test.each([`"${LOG}"`, ` ${LOG}`, `${LOG} `, `jdbc:${DATABASE}`])(
  'the mistyped URL <%s> starts no new log',
  async (url) => {
    const result = await (await team()).fresh({ INFRA_EVENTLOG: url }).run('plan', 'p.yaml');
    expect(result).toMatchObject(ended(3, 'USAGE'));
    expect(result.text).not.toContain('hunter2');
  },
);

test.each([
  [`plan p.yaml --event-log=${DATABASE}`, '--event-log'],
  [`plan p.yaml ${DATABASE}`, 'postgres://me@127.0.0.1'],
  [`log ${DATABASE}`, 'postgres://me@127.0.0.1'],
])('the error of %s shows no password', async (line, named) => {
  const result = await (await team()).fresh().run(...line.split(' '));
  expect(result).toMatchObject(ended(3, named));
  expect(result.text).not.toContain('hunter2');
});
