import { expect, test } from 'vitest';
import { machine, startCloud } from '../../support/scenes/team.ts';
import { topic } from '../../support/scenes/team-project.ts';
import { PASSWORD, startPostgres } from '../../support/servers/servers.ts';

const postgres = await startPostgres();
await postgres.sql(`CREATE ROLE team; CREATE USER ada IN ROLE team PASSWORD '${PASSWORD}';
  CREATE USER bob IN ROLE team PASSWORD '${PASSWORD}'; CREATE USER eve IN ROLE team PASSWORD '${PASSWORD}'`);

/** A database in which ada and bob have schemas of their own, and eve has none. */
async function database(name: string) {
  const cloud = await startCloud();
  await postgres.newLog(name);
  const sql = (text: string) => postgres.sql(text, name);
  await sql('CREATE SCHEMA AUTHORIZATION ada; CREATE SCHEMA AUTHORIZATION bob');
  const as = (user: string, query = '') =>
    machine(cloud, { INFRA_EVENTLOG: postgres.urlOf(user, name) + query, PGPASSWORD: PASSWORD }, [topic(user)], user);
  const schemas = async () =>
    (await sql("SELECT schemaname FROM pg_tables WHERE tablename = 'infra_objects' ORDER BY 1")).map(
      (row) => row.schemaname,
    );
  return { sql, as, schemas };
}

const SHARE_TABLES = 'ALTER DEFAULT PRIVILEGES FOR ROLE ada, bob GRANT SELECT, INSERT ON TABLES TO team';

test("a log in a colleague's schema is found, and no second one is started", async () => {
  const { sql, as, schemas } = await database('colleague');
  await sql('REVOKE CREATE ON SCHEMA public FROM PUBLIC');
  expect((await as('ada').apply()).code).toBe(0);
  const refused = await as('bob').run('plan', 'p.yaml', '--share');
  expect(refused).toMatchObject({ code: 4, text: expect.stringContaining('USAGE on the schema ada') });
  await sql('GRANT USAGE ON SCHEMA ada TO team; GRANT SELECT, INSERT ON ada.infra_objects TO team');
  expect((await as('bob').apply()).code).toBe(0);
  expect((await as('eve').run('log', 'owned')).json).toMatchObject({ owned: [{}, {}], diagnostics: [] });
  expect(await schemas()).toEqual(['ada']);
});

test('the first writer prefers public to its own schema, but not to a search path that was set', async () => {
  const usual = await database('usual');
  await usual.sql('GRANT CREATE ON SCHEMA public TO team');
  await usual.as('ada').apply();
  expect(await usual.schemas()).toEqual(['public']);
  const set = await database('chosen');
  await set.sql(`CREATE SCHEMA "Ops' $$ ""log"; GRANT ALL ON SCHEMA public, "Ops' $$ ""log" TO team;
    ALTER DATABASE chosen SET search_path = "Ops' $$ ""log", public`);
  expect((await set.as('ada').apply()).code).toBe(0);
  expect(await set.schemas()).toEqual([`Ops' $$ "log`]);
});

test.each(['read committed', 'serializable'])('first writers that race make one table under %s', async (level) => {
  const name = `race_${level.length}`;
  const { sql, as, schemas } = await database(name);
  await sql(`REVOKE CREATE ON SCHEMA public FROM PUBLIC; GRANT USAGE ON SCHEMA ada, bob TO team; ${SHARE_TABLES};
    ALTER DATABASE ${name} SET default_transaction_isolation = '${level}'`);
  // Both have found no table by the time that this lock is free.
  const held = sql(`SELECT pg_advisory_xact_lock(hashtext('infra_objects'));
    DO 'BEGIN WHILE (SELECT count(*) FROM pg_locks WHERE NOT granted) < 2 AND clock_timestamp() < now() + ''10s''
      LOOP PERFORM pg_sleep(0.02); END LOOP; END'`);
  const [, ...results] = await Promise.all([held, as('ada').apply(), as('bob').apply()]);
  expect(results).toMatchObject([{ code: 0 }, { code: 0 }]);
  expect(await schemas()).toHaveLength(1);
  expect((await as('eve').run('log', 'owned')).json.owned).toHaveLength(2);
});

test('of two logs, each user opens the one on the search path with a warning, or the one that the URL names', async () => {
  const { sql, as } = await database('split');
  await sql(`GRANT USAGE ON SCHEMA ada, bob TO team; ${SHARE_TABLES}`);
  await as('ada', '?schema=ada').apply();
  const second = await as('bob', '?schema=bob').apply();
  expect(second).toMatchObject({ code: 0, text: expect.stringContaining('LOG_SPLIT') });
  for (const user of ['ada', 'bob']) {
    const owned = [{ stack: user }];
    expect((await as(user).run('log', 'owned')).json).toMatchObject({ owned, diagnostics: [{ code: 'LOG_SPLIT' }] });
    expect((await as(user).run('log', 'verify')).json).toMatchObject({
      ok: true,
      diagnostics: [{ code: 'LOG_SPLIT' }],
    });
    expect((await as('eve', `?schema=${user}`).run('log', 'owned')).json).toMatchObject({ owned, diagnostics: [] });
  }
  expect(await as('eve').run('plan', 'p.yaml')).toMatchObject({ code: 6, text: expect.stringContaining('ada, bob') });
  const mistyped = await as('eve', '?schema=adda').apply();
  expect(mistyped).toMatchObject({ code: 6, text: expect.stringContaining('no such schema') });
});
