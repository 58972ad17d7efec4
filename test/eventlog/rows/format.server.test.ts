import { expect, test } from 'vitest';
import { segmentName } from '../../../src/eventlog/shared/segments.ts';
import { machine, startCloud } from '../../support/scenes/team.ts';
import { startPostgres } from '../../support/servers/servers.ts';
import { newerRow } from '../support/rows.ts';
import { STEPS } from '../support/team.ts';

test('a log of a higher format in PostgreSQL is refused, and gets no further object', async () => {
  const server = await startPostgres();
  const [cloud, log] = [await startCloud(), await server.newLog('newer')];
  const fresh = () => machine(cloud, log, STEPS);
  await fresh().apply();
  const objects = () => server.sql('SELECT * FROM infra_objects ORDER BY name', 'newer');
  const segments = (await objects()).filter(({ name }) => name.startsWith('log/'));
  const row = Buffer.from(newerRow(String(segments.at(-1).body), {})).toString('hex');
  const values = `'${segmentName(segments.length + 1)}', decode('${row}', 'hex')`;
  await server.sql(`INSERT INTO infra_objects (name, body) VALUES (${values})`, 'newer');
  const before = await objects();
  for (const line of ['plan p.yaml --share', `apply p.yaml --confirm ${'a'.repeat(64)}`, 'log verify', 'history'])
    expect((await fresh().run(...line.split(' '))).json.diagnostics, line).toMatchObject([{ code: 'LOG_TOO_NEW' }]);
  expect(await objects()).toEqual(before);
});
