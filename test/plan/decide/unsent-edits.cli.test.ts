import { describe, expect, it } from 'vitest';
import { type Cloud, expectExit, ORG, stepAt } from '../../support/cloud/google.ts';
import { google, project, type Step } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../support/cloud/resources.ts';

const CODES = ['EDIT_NOT_SENT', 'PROTECTION_UNCHANGED'];

const topic = (fields = {}, tool = {}) =>
  google('it', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/audit`, ...fields }, tool);
const sink = (writer: string, fields = {}) =>
  google(
    'it',
    'logging.sinks.ensure',
    { name: `${PROJECT}/sinks/all`, destination: `logging.googleapis.com/${PROJECT}`, ...fields },
    { options: { customWriterIdentity: `serviceAccount:${writer}@acme-logs.iam.gserviceaccount.com` } },
  );
const service = (containers: readonly object[], path = 'template.containers.image') =>
  google(
    'it',
    'run.services.ensure',
    { name: `${PROJECT}/locations/us-west2/services/web`, template: { containers } },
    { create_only: [path] },
  );
const app = (image: string, more = {}) => ({ name: 'app', image, ports: [{ containerPort: 80 }], ...more });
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
const bucket = google('bucket', 'storage.buckets.ensure', { project: 'acme-logs', name: 'acme-site' });
const page = (input = {}, tool = {}) =>
  google('it', 'storage.buckets.objects.ensure', { bucket: 'acme-site', name: 'index.html', ...input }, tool);
const data = (input = {}, tool = {}) => project('it', { project_id: 'acme-data', parent: ORG, ...input }, tool);

async function edited(before: readonly Step[], after: readonly Step[]): Promise<Cloud> {
  const cloud = await openProject();
  await applySteps(cloud, before);
  expect(await named(cloud)).toEqual([]);
  cloud.write({ steps: after, defaults: { stack: 'prod', poll: { interval_ms: 1 } } });
  return cloud;
}

async function named(cloud: Cloud) {
  return stepAt((await cloud.plan()).plan, 'it').diagnostics.filter(({ code }) => CODES.includes(code));
}

async function printed(cloud: Cloud, format = 'human'): Promise<string> {
  return (await cloud.run(['plan', 'playbook.yaml', '--format', format])).stdout.replace(/\s+/g, ' ');
}

describe('an edit that the plan sends nothing for', () => {
  const schema = (encoding: string) => topic({ schemaSettings: { schema: `${PROJECT}/schemas/s`, encoding } });
  it.each([
    ['options.customWriterIdentity', [sink('old')], [sink('new')]],
    ['template.containers[0].image', [service([app('web:1')], 'template')], [service([app('web:2')], 'template')]],
    ['generate.length', [secret, version(16)], [secret, version(32)]],
    ['content.md5Hash, content.size', [bucket, page({ content: 'a' })], [bucket, page()]],
    ['display_name', [data({ display_name: 'Data' })], [data()]],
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

  it('is named beside an update of the same list', async () => {
    const side = { name: 'side', image: 'side:1' };
    const cloud = await edited([service([app('web:1')])], [service([side, app('web:2', { args: ['-v'] })])]);
    expect(await named(cloud)).toMatchObject([{ detail: expect.stringMatching(/^template.containers\[1\].image: /) }]);
  });

  it('is shown at its line, without its value, and not as a change of ownership', async () => {
    const cloud = await edited([service([app('web:1')])], [service([app('web:2')])]);
    const [warning] = await named(cloud);
    expect(cloud.readText('playbook.yaml').split('\n')[(warning?.source?.line ?? 0) - 1]).toContain('web:2');
    expect(JSON.stringify(warning)).not.toContain('web:');
    for (const format of ['human', 'markdown']) {
      const text = await printed(cloud, format);
      expect(text).toContain('edited without effect, record the edited step');
      expect(text).toContain('is sent only when the resource is created');
    }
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

describe('protection', () => {
  it('holds after protect: true is removed, until protect: false is applied', async () => {
    const cloud = await edited([topic({}, { protect: true })], [topic()]);
    const planned = await cloud.plan('--detailed-exitcode');
    expectExit(planned, 0);
    expect(stepAt(planned.plan, 'it')).toMatchObject({ change: 'none', record: null });
    const text = await printed(cloud);
    expect(text).toContain('The protection holds until protect: false is applied.');
    expect(text).not.toMatch(/everything is as|already as declared/);

    await applySteps(cloud, [topic({ labels: { team: 'a' } })]);
    expect(await named(cloud)).toMatchObject([{ code: 'PROTECTION_UNCHANGED', severity: 'warning' }]);
    await applySteps(cloud, [topic({}, { protect: false })]);
    expect(await named(cloud)).toEqual([]);
  });

  it.each([
    ['warning', 'a project', data],
    ['note', 'a topic', topic],
  ])('stays off after protect: false is removed, which is a %s for %s', async (severity, _kind, step) => {
    const cloud = await edited([step({}, { protect: false })], [step()]);
    expect(await named(cloud)).toMatchObject([{ severity, detail: expect.stringContaining('is not protected') }]);
  });

  it('is not recorded by a held step, and the plan says so', async () => {
    const cloud = await edited([topic()], [topic({}, { protect: true, reconcile: 'report' })]);
    expect(await named(cloud)).toMatchObject([{ detail: expect.stringContaining('protect: true is not recorded') }]);
  });

  it("of another stack is not this step's edit", async () => {
    const cloud = await edited([topic({}, { protect: true })], [topic()]);
    cloud.write({ steps: [topic()], defaults: { stack: 'dev' } });
    expect(await named(cloud)).toEqual([]);
    await cloud.applied();
    expect(await named(cloud)).toEqual([]);
  });
});

describe('a container that once had protect: true', () => {
  const inside = (tool = {}) =>
    google('inside', 'pubsub.topics.ensure', { name: 'projects/acme-data/topics/audit' }, tool, { depends_on: ['it'] });
  const formerly = () => edited([data({}, { protect: true }), inside()], [data(), inside()]);
  const hints = async (cloud: Cloud, ...flags: readonly string[]) => {
    const { plan } = await cloud.plan(...flags);
    return [...plan.diagnostics, ...plan.steps.flatMap(({ diagnostics }) => diagnostics)]
      .map(({ hint }) => hint)
      .join();
  };

  it('has no way back to its default, and the plan says so', async () => {
    expect(await hints(await formerly())).toContain('No setting brings back the default protection');
  });

  it('lets a prune delete a resource inside it in the way of the hint', async () => {
    const cloud = await formerly();
    cloud.write({ steps: [data()], defaults: { stack: 'prod' } });
    expect(await hints(cloud, '--prune')).toMatch(
      /declare it again with protect: false.*protect: false in the step it, and apply/,
    );
    await applySteps(cloud, [data(), inside({ protect: false })]);
    cloud.write({ steps: [data()], defaults: { stack: 'prod' } });
    expect((await cloud.plan('--prune')).plan.steps).toContainEqual(
      expect.objectContaining({ change: 'delete', held: null }),
    );
  });

  it('lets a resource inside it be replaced in the way of the hint', async () => {
    const cloud = await formerly();
    expect(await hints(cloud, '--replace', 'inside')).toMatch(/protect: false to inside.*container needs no change/);
    await applySteps(cloud, [data(), inside({ protect: false })]);
    expect(stepAt((await cloud.plan('--replace', 'inside')).plan, 'inside').change).toBe('replace');
  });
});
