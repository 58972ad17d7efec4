// The protections that no way of deleting waives, even for contents: the cloud's own, and a KMS key's.
import { describe, expect, it } from 'vitest';
import { expectExit, stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps, openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import type { YcCloud } from '../../support/cloud/yandex.ts';
import { ageFacts, database, FREE, guard, instance, SQL } from '../../support/scenes/locked-database.ts';
import { applyOnly, declareOrNothing, remove, WAYS } from '../../support/scenes/removing.ts';
import * as yandex from '../../support/yandex-services/steps.ts';

describe("Google's deletion protection", () => {
  it.each(WAYS)('%s keeps a database until its own step has protect: false', async (way) => {
    const cloud = await openProjectWith([instance(), database()], FREE);
    expect(await remove(cloud, way)).toEqual({ sent: [], said: expect.stringContaining('which is protected') });
    await applySteps(cloud, [instance(), database(FREE)], FREE);
    expect((await remove(cloud, way)).sent).toEqual(['orders']);
  });

  it('ends when its field is turned off, though the hint asks only for an entry', async () => {
    const cloud = await openProjectWith([instance(), database()], FREE);
    const held = await remove(cloud, 'prune', [instance()]);
    expect(held).toEqual({ sent: [], said: expect.stringContaining('under unprotect') });
    await applySteps(cloud, [instance(false)], { prune: false });
    expect((await remove(cloud, 'prune', [instance(false)])).sent).toEqual(['orders']);
  });

  it('is not lifted by a step with use', async () => {
    const input = { project: 'acme-logs', region: 'europe-west1' };
    const cloud = await openProjectWith([
      { step: 'network', use: 'infra/network', with: input },
      { step: 'db', use: 'infra/postgres', with: input, ...FREE },
    ]);
    const { said } = await remove(cloud, 'destroy');
    expect(cloud.writes.filter((write) => write.includes('/instances/'))).toEqual([]);
    expect(said).toContain('kept with db/instance, which is protected');
  });

  it("lets the hint's step end the hold of an older fact", async () => {
    const cloud = await openProjectWith([instance(), database(FREE)]);
    ageFacts(cloud);
    expect((await remove(cloud, 'prune')).said).toContain('declare it again with protect: false in its own step');
    await applySteps(cloud, [instance(), database(FREE)]);
    expect((await remove(cloud, 'prune')).sent).toEqual(['orders']);
  });

  it('lets a delete step with protect: false end the hold of an older fact', async () => {
    const cloud = await openProjectWith([instance(), database(FREE)]);
    ageFacts(cloud);
    expect((await remove(cloud, 'prune', [database(FREE, 'delete')])).sent).toEqual(['orders']);
  });

  it("destroy asks the step what an older fact can't tell", async () => {
    const cloud = await openProjectWith([instance(), database(FREE)]);
    ageFacts(cloud);
    expect((await remove(cloud, 'destroy')).sent).toEqual(['orders']);
  });

  it('holds the delete step of an unowned database, also if it was turned on by hand', async () => {
    const cloud = await openProjectWith([instance(false)]);
    await cloud.outOfBand('POST', `/v1/${SQL}/databases`, { name: 'orders' }, 'sqladmin');
    await cloud.outOfBand('PATCH', `/v1/${SQL}`, guard(true), 'sqladmin');
    expect((await applyOnly(cloud, database({}, 'delete'), FREE)).sent).toEqual([]);
    expect((await applyOnly(cloud, database(FREE, 'delete'))).sent).toEqual(['orders']);
  });

  it('blocks a replacement', async () => {
    const cloud = await openProjectWith([instance(), database()], FREE);
    const planned = async () => stepAt((await cloud.plan('--replace', 'orders')).plan, 'orders');
    expect(await planned()).toMatchObject({ change: 'blocked', diagnostics: [{ code: 'PROTECTED' }] });
    await applySteps(cloud, [instance(), database(FREE)]);
    expect(await planned()).toMatchObject({ change: 'replace', held: null });
  });
});

describe("a KMS key's protection", () => {
  const RING = `${PROJECT}/locations/europe/keyRings/main`;
  const KEY = `${RING}/cryptoKeys/data`;
  const KEYS = 'cloudkms.keyRings.cryptoKeys';
  const UNPRUNED = { prune: false };
  const ring = google('ring', 'cloudkms.keyRings.ensure', { name: RING });
  const key = (tool = {}) => google('key', `${KEYS}.ensure`, { name: KEY, purpose: 'ENCRYPT_DECRYPT' }, tool);
  const version = (tool = {}) =>
    google('second', `${KEYS}.cryptoKeyVersions.ensure`, { parent: KEY }, { revision: 1, ...tool });
  const deleteKey = (tool = {}) => google('retire', `${KEYS}.delete`, { name: KEY }, tool);
  const deleteVersion = (tool = {}, number = 1) =>
    google('retire', `${KEYS}.cryptoKeyVersions.delete`, { name: `${KEY}/cryptoKeyVersions/${number}` }, tool);

  describe.each([
    ['the key', deleteKey],
    ['a version', deleteVersion],
  ])('the delete step of %s', (_, removal) => {
    it.each(['owned', 'unowned'])('needs its own protect: false, if the key is %s', async (state) => {
      const cloud = await openProjectWith(state === 'owned' ? [ring, key()] : [ring]);
      if (state === 'unowned')
        await cloud.outOfBand(
          'POST',
          `/v1/${RING}/cryptoKeys?cryptoKeyId=data`,
          { purpose: 'ENCRYPT_DECRYPT' },
          'cloudkms',
        );
      const held = await applyOnly(cloud, removal(), { ...FREE, ...UNPRUNED });
      expect(held).toEqual({ sent: [], said: expect.stringContaining('write protect: false') });
      expect((await applyOnly(cloud, removal(FREE), UNPRUNED)).sent).toContain('1:destroy');
    });

    it('needs nothing once the key is released', async () => {
      const cloud = await openProjectWith([ring, key(FREE), version()]);
      expect((await applyOnly(cloud, removal(), UNPRUNED)).sent).toContain('1:destroy');
    });
  });

  it("a delete step overrules the key's protect: true only for a version that has none", async () => {
    const cloud = await openProjectWith([ring, key({ protect: true }), version({ protect: true })]);
    for (const step of [deleteKey(FREE), deleteVersion(), deleteVersion(FREE, 2)])
      expect((await applyOnly(cloud, step)).sent).toEqual([]);
    expect((await applyOnly(cloud, deleteVersion(FREE))).sent).toContain('1:destroy');
  });

  it.each(WAYS)('%s keeps a version until its own step has protect: false', async (way) => {
    const staying = [ring, key({ protect: true })];
    const cloud = await openProjectWith([...staying, version()], FREE);
    expect((await remove(cloud, way, staying)).sent).toEqual([]);
    await applySteps(cloud, [...staying, version(FREE)]);
    expect((await remove(cloud, way, staying)).sent).toContain('2:destroy');
  });

  it("holds the delete step of the key's project", async () => {
    const cloud = await openProjectWith([ring, key()]);
    const held = async () => {
      declareOrNothing(cloud, [google('all', 'cloudresourcemanager.projects.delete', { project_id: 'acme-logs' })]);
      return stepAt((await cloud.plan('--no-prune')).plan, 'all').held;
    };
    expect(await held()).toBe('protected');
    await applySteps(cloud, [ring, key(FREE)]);
    expect(await held()).toBeNull();
  });
});

describe('on Yandex Cloud', () => {
  const RECORDS = yandex.only(yandex.EVERYTHING, 'net', 'zone', 'web');
  const GUARDED = yandex.edited(RECORDS, { zone: { deletion_protection: true } });
  const RECORD = RECORDS['web']?.[1] ?? {};

  async function releasedByDefaults(steps: yandex.Steps): Promise<YcCloud> {
    const cloud = await yandex.openYcWithKnobs();
    yandex.declareServices(cloud, steps);
    cloud.writeText('playbook.yaml', cloud.readText('playbook.yaml').replace('"defaults": {', '$& "protect": false,'));
    await cloud.applied();
    cloud.fake.clearCommands();
    return cloud;
  }

  it('a guarded zone keeps a record until its own step has protect: false', async () => {
    const cloud = await releasedByDefaults(GUARDED);
    expectExit(await yandex.destroy(cloud), 2);
    expect(yandex.writesOf(cloud)).toEqual([]);
    yandex.declareServices(cloud, { ...GUARDED, web: ['dns.record_set', RECORD, FREE] });
    await cloud.applied();
    yandex.declareServices(cloud, yandex.only(GUARDED, 'net', 'zone'));
    await cloud.applied('--prune');
    expect(yandex.writesOf(cloud)).toEqual([expect.stringContaining('records')]);
  });

  it("a guarded cluster keeps its user from destroy, in spite of the defaults' protect: false", async () => {
    const cloud = await releasedByDefaults({
      ...yandex.edited(yandex.only(yandex.EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'pg'), {
        pg: { deletion_protection: true },
      }),
      analyst: ['postgresql.user', { cluster_dependency: 'pg', name: 'analyst' }],
    });
    expectExit(await yandex.destroy(cloud), 2);
    expect(yandex.writesOf(cloud)).toEqual([]);
  });

  it('so does a zone whose protection was turned on by hand', async () => {
    const cloud = await yandex.openServices(RECORDS);
    cloud.fake.change(({ services }) => {
      for (const zone of Object.values(services['dns zone'] ?? {}))
        Object.assign(zone.row, { deletion_protection: true });
    });
    expectExit(await yandex.destroy(cloud), 2);
    expect(yandex.writesOf(cloud)).toEqual([]);
  });

  it('a rollback keeps the record of a guarded zone', async () => {
    const cloud = await yandex.openServices(yandex.only(GUARDED, 'net', 'zone'));
    yandex.declareServices(cloud, { ...GUARDED, last: ['lockbox.secret', { name: 'last' }, { depends_on: ['web'] }] });
    cloud.fake.addFaults({ match: 'lockbox secret create', action: { kind: 'fail', failure: 'unknown_flag' } });
    await cloud.converge();
    expect(await yandex.changes(cloud)).toEqual({ last: 'create' });
  });

  it("a guarded secret's grant stays under destroy, and goes by a prune", async () => {
    const steps: yandex.Steps = {
      secret: ['lockbox.secret', { name: 'app', deletion_protection: true }],
      reader: ['iam.grant', { role: 'lockbox.payloadViewer', subject: 'group:aje2', lockbox_dependency: 'secret' }],
    };
    const cloud = await releasedByDefaults(steps);
    await yandex.destroy(cloud);
    expect(yandex.census(cloud)).toHaveProperty('grants', 1);
    yandex.declareServices(cloud, yandex.only(steps, 'secret'));
    await cloud.applied('--prune');
    expect(yandex.census(cloud)).not.toHaveProperty('grants');
  });

  it.each([
    ['kms.key', { it: ['kms.key', { name: 'main' }] }, 'it'],
    ['dns.record_set', GUARDED, 'web'],
  ] as const)('the delete step of a %s needs its own protect: false', async (kind, steps, name) => {
    const cloud = await yandex.openServices(steps);
    const writesWith = async (keys: object) => {
      const removal = [kind, {}, { action: `yandex.${kind}.delete`, ...keys }] as const;
      yandex.declareServices(cloud, { ...yandex.only(steps, 'net', 'zone'), [name]: removal });
      await cloud.converge();
      return yandex.writesOf(cloud);
    };
    expect(await writesWith({})).toEqual([]);
    expect(await writesWith(FREE)).toHaveLength(1);
  });
});
