import { describe, expect, it } from 'vitest';
import { stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, PROJECT } from '../../../../support/cloud/resources.ts';
import { openIn, openInPlan } from '../../../../support/scenes/open-edits.ts';
import { app, data, edited, named, service, topic } from '../../../../support/scenes/unsent-edits.ts';

const sink = (writer: string, fields = {}) =>
  google(
    'it',
    'logging.sinks.ensure',
    { name: `${PROJECT}/sinks/all`, destination: `logging.googleapis.com/${PROJECT}`, ...fields },
    { options: { customWriterIdentity: `serviceAccount:${writer}@acme-logs.iam.gserviceaccount.com` } },
  );
const dataset = (updateMode: string) =>
  google(
    'it',
    'bigquery.datasets.ensure',
    { name: `${PROJECT}/datasets/shop`, location: 'EU' },
    { options: { updateMode } },
  );
const secret = google('secret', 'secretmanager.secrets.ensure', {
  name: `${PROJECT}/secrets/key`,
  replication: { automatic: {} },
});
const version = (length: number, revision = 1) =>
  google('it', 'secretmanager.secrets.versions.ensure', {
    secret: `${PROJECT}/secrets/key`,
    generate: { length },
    revision,
  });
const bucket = google('bucket', 'storage.buckets.ensure', { project: 'acme-logs', name: 'acme-site', location: 'US' });
const page = (input = {}, tool = {}) =>
  google('it', 'storage.buckets.objects.ensure', { bucket: 'acme-site', name: 'index.html', ...input }, tool);

describe('an edit that the plan sends nothing for', () => {
  const schema = (encoding: string) => topic({ schemaSettings: { schema: `${PROJECT}/schemas/s`, encoding } });
  it.each([
    ['options.updateMode', [dataset('UPDATE_FULL')], [dataset('UPDATE_METADATA')]],
    ['template.containers[0].image', [service([app('web:1')], 'template')], [service([app('web:2')], 'template')]],
    ['generate.length', [secret, version(16)], [secret, version(32)]],
    ['content.md5Hash, content.size', [bucket, page({ content: 'a' })], [bucket, page()]],
    ['revision', [topic({}, { revision: 1 })], [topic({}, { revision: 2 })]],
    ['schemaSettings.encoding', [schema('JSON')], [schema('ENCODING_UNSPECIFIED')]],
  ])('is named until an apply records it: %s', async (path, before, after) => {
    const cloud = await edited(before, after);
    const [warning, ...others] = await named(cloud);
    expect([warning?.severity, warning?.detail.split(': ')[0], others]).toEqual(['warning', path, []]);
    const { plan, writes } = await applySteps(cloud, after);
    expect(stepAt(plan, 'it')).toMatchObject({ change: 'none', record: 'own' });
    expect(writes).toEqual([]);
    expect(await named(cloud)).toEqual([]);
  });

  it("is a project's removed display name only without pruning", async () => {
    const cloud = await edited([data({ display_name: 'Data' })], [data()]);
    expect(await named(cloud)).toEqual([]);
    const cleared = { change: 'update', diff: { display_name: { actual: 'Data', desired: 'acme-data' } } };
    expect(stepAt((await cloud.plan()).plan, 'it')).toMatchObject(cleared);

    cloud.declare([data()], { prune: false });
    expect(await named(cloud)).toMatchObject([
      { severity: 'warning', detail: expect.stringMatching(/^display_name: /) },
    ]);
    const { plan, writes } = await applySteps(cloud, [data()], { prune: false });
    expect(stepAt(plan, 'it')).toMatchObject({ change: 'none', record: 'own' });
    expect(writes).toEqual([]);
    expect(await named(cloud)).toEqual([]);
  });

  it('stays open if it is an option that decides an identity', async () => {
    const cloud = await edited([sink('old')], [sink('new')]);
    expect(openIn((await cloud.converge()).report)).toEqual(['options.customWriterIdentity']);
    expect(await openInPlan(cloud)).toEqual(['options.customWriterIdentity']);
  });

  it('is named beside an update of the same list', async () => {
    const side = { name: 'side', image: 'side:1' };
    const cloud = await edited([service([app('web:1')])], [service([side, app('web:2', { args: ['-v'] })])]);
    expect(await named(cloud)).toMatchObject([{ detail: expect.stringMatching(/^template.containers\[1\].image: /) }]);
  });

  it('is named for a secret that is added to a field which Google does not answer', async () => {
    const database = (fields = {}) =>
      google('it', 'sqladmin.instances.ensure', { name: `${PROJECT}/instances/db`, ...fields });
    const cloud = await edited([database()], [database({ rootPassword: '{{ env.DB_PASSWORD }}' })]);
    cloud.writeText('infra/config.yaml', 'expose_env: [DB_PASSWORD]\n');
    const env = { DB_PASSWORD: 'hunter-2', XDG_CONFIG_HOME: cloud.folder };
    const { stdout } = await cloud.run(['plan', 'playbook.yaml'], env);
    expect(stdout).toContain('rootPassword: Google does not return the value');
    expect(stdout).not.toContain('hunter');
  });
});

describe('an edit that has its effect', () => {
  const kept = { messageRetentionDuration: '3600s' };
  it.each([
    ['an option that goes with an update', [sink('old')], [sink('new', { filter: 'severity>=ERROR' })]],
    ['a length that goes with a new revision', [secret, version(16)], [secret, version(32, 2)]],
    ['another spelling of the live value', [topic(kept)], [topic({ messageRetentionDuration: '3600.0s' })]],
    ['a field that the step lets go of', [topic(kept)], [topic({}, { create_only: ['messageRetentionDuration'] })]],
    ['a dropped field, which has its own warning', [topic(kept)], [topic()]],
    [
      'a revision and an option that go with an upload',
      [bucket, page({ content: 'a' })],
      [bucket, page({ content: 'a' }, { revision: 2, options: { predefinedAcl: 'private' } })],
    ],
    ['a removed label', [data({ labels: { team: 'a' } })], [data()]],
  ])('gets no warning: %s', async (_what, before, after) => {
    expect(await named(await edited(before, after))).toEqual([]);
  });
});
