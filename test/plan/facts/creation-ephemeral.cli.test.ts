import { describe, expect, test } from 'vitest';
import { ORG } from '../../support/cloud/google.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { bucket, expectNoWrite, STACKS, type Stacks, topic } from '../../support/cloud/stacks.ts';
import { NAME, openStack, PATH } from '../support/remade-bucket.ts';

const LASTING = STACKS.replace(', ephemeral: true', '');
const previewsOwn = rewinding(() => openStack('pr-1', [bucket(NAME)]));

describe("a preview's bucket is not disposable", () => {
  const AS_PROD = '--stack prod --set project=acme-dev';
  const expectKept = async (stacks: Stacks) => {
    await stacks.upload(NAME, 'data.csv');
    await expectNoWrite(stacks, 'destroy --stack pr-1', 2);
  };

  test('after prod has made it again and let go of it', async () => {
    const stacks = await previewsOwn();
    stacks.cloud.letStacksShare();
    await stacks.cloud.outOfBand('DELETE', PATH);
    await stacks.confirmFlat(`apply ${AS_PROD}`);
    await expectNoWrite(stacks, `destroy ${AS_PROD}`);
    await expectKept(stacks);
  });

  test('after prod has claimed it and let go of it, whatever the preview applies next', async () => {
    const stacks = await previewsOwn();
    stacks.cloud.letStacksShare();
    await stacks.confirmFlat(`apply ${AS_PROD}`);
    await expectNoWrite(stacks, `destroy ${AS_PROD}`);
    stacks.cloud.writeText('app.yaml', stacks.cloud.readText('app.yaml').replace('enabled: true', 'enabled: false'));
    await stacks.confirmFlat('apply --stack pr-1');
    stacks.rewriteFacts((fact) => (fact.stack === 'pr-1' ? { ...fact, ephemeral: true } : fact));
    await expectKept(stacks);
  });

  test('after the stack has applied it as a lasting one', async () => {
    const stacks = await previewsOwn();
    stacks.cloud.writeText('infra.yaml', LASTING);
    expect(await stacks.runFlat('plan --stack pr-1 --detailed-exitcode')).toMatchObject({ code: 0 });
    await stacks.confirmFlat('apply --stack pr-1');
    stacks.cloud.writeText('infra.yaml', STACKS);
    await expectKept(stacks);
  });

  test('if the run was killed before its create was answered', async () => {
    const stacks = await previewsOwn();
    stacks.cutAfterCreateIntent();
    await expectKept(stacks);
  });

  test('if the log says that the stack only found it', async () => {
    const stacks = await previewsOwn();
    stacks.rewriteFacts((fact) => ({ ...fact, origin: 'found' }));
    await stacks.upload(NAME, 'data.csv');
    await expectNoWrite(stacks, 'destroy --stack pr-1 --include-found', 2);
  });
});

test("a preview's new bucket is disposable although prod once shared the old one", async () => {
  const stacks = await previewsOwn();
  stacks.cloud.letStacksShare();
  await stacks.confirmFlat('apply --stack prod --set project=acme-dev');
  await stacks.confirmFlat('destroy --stack prod --set project=acme-dev');
  await stacks.cloud.outOfBand('DELETE', PATH);
  await stacks.confirmFlat('apply --stack pr-1');
  await stacks.upload(NAME, 'data.csv');
  expect(await stacks.confirmFlat('destroy --stack pr-1')).toContain('1 deleted');
});

test("a later create ends the first maker's claim to have made a topic", async () => {
  const stacks = await openStack('dev', [topic('events')]);
  stacks.cloud.letStacksShare();
  await stacks.cloud.outOfBand('DELETE', '/v1/projects/acme-dev/topics/events');
  await stacks.confirmFlat('apply --stack prod');
  const [{ urn }] = (await stacks.cloud.json('log owned')).owned;
  await stacks.confirmFlat(`forget ${urn} --stack prod`);
  await expectNoWrite(stacks, 'destroy --stack dev', 2);
});

test.each(['forget', 'destroy'])(
  "a preview's secret is not disposable after prod's %s under its other URN",
  async (verb) => {
    const secret = (project: string) => ({
      step: 'secret',
      action: 'google.secretmanager.secrets.ensure',
      input: { name: `projects/${project}/secrets/key`, replication: { automatic: {} } },
    });
    const project = { step: 'project', action: 'google.cloudresourcemanager.projects.ensure' };
    const stacks = await openStack('pr-1', [secret('acme-dev')]);
    stacks.cloud.letStacksShare();
    stacks.writeWorkflow([{ ...project, input: { project_id: 'acme-dev', parent: ORG } }], {}, 'project.yaml');
    await stacks.confirmFlat('apply project.yaml --stack dev');
    stacks.writeWorkflow([secret(stacks.cloud.projectOf('acme-dev').name.replace('projects/', ''))], {}, 'prod.yaml');
    await stacks.confirmFlat('apply prod.yaml --stack prod');
    const { owned } = await stacks.cloud.json('log owned --stack prod');
    await stacks.confirmFlat(`${verb} ${verb === 'forget' ? owned[0].urn : 'prod.yaml'} --stack prod`);
    await expectNoWrite(stacks, 'destroy --stack pr-1', 2);
  },
);
