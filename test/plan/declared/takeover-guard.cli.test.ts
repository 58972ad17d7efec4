import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type Cloud, codesOf, ORG, openCloudInside, stepAt } from '../../support/cloud/google.ts';
import { folder } from '../../support/cloud/playbooks.ts';
import { FOLDER, type YcCloud } from '../../support/cloud/yandex.ts';
import { openYcWithKnobs, theOne } from '../../support/yandex-services/steps.ts';
import { BOTH, review, unanswered, viewer, write } from '../support/two-playbooks.ts';

describe('a folder that another playbook declares', () => {
  const MEDIA = folder('media', { parent: ORG, display_name: 'media' });
  const VIDEO = folder('video', { parent: ORG, display_name: 'video', was: { display_name: 'media' } });

  async function withShopsFolder(): Promise<Cloud> {
    const cloud = await openCloudInside();
    cloud.writeText('infra.yaml', BOTH);
    write(cloud, 'shop', MEDIA);
    write(cloud, 'blog', VIDEO);
    await cloud.confirm('apply', 'shop.yaml');
    return cloud;
  }
  const video = async (cloud: Cloud) => stepAt(await review(cloud, 'plan', 'blog.yaml'), 'video');

  it('is not renamed, until that playbook asks for the same name or gives the folder up', async () => {
    const cloud = await withShopsFolder();
    expect(await video(cloud)).toMatchObject({
      change: 'blocked',
      diagnostics: [{ code: 'OTHER_PLAYBOOK', detail: expect.stringContaining('media of shop.yaml') }],
    });
    write(cloud, 'shop', VIDEO);
    expect((await video(cloud)).change).toBe('update');
    write(cloud, 'shop', viewer('ops'));
    expect((await video(cloud)).change).toBe('update');
  });

  it('is not renamed although no stack owns it', async () => {
    const cloud = await withShopsFolder();
    rmSync(join(cloud.folder, '.infra'), { recursive: true });
    expect(codesOf((await video(cloud)).diagnostics)).toEqual(['OTHER_PLAYBOOK']);
  });

  it('is not renamed while its playbook does not load, and that stops no other rename', async () => {
    const cloud = await withShopsFolder();
    write(cloud, 'blog', folder('own', { parent: ORG, display_name: 'own' }));
    await cloud.confirm('apply', 'blog.yaml');
    write(cloud, 'blog', VIDEO, folder('own', { parent: ORG, display_name: 'mine', was: { display_name: 'own' } }));
    cloud.writeText('shop.yaml', 'workflow: [');
    const plan = await review(cloud, 'plan', 'blog.yaml');
    expect([stepAt(plan, 'video').change, stepAt(plan, 'own').change]).toEqual(['blocked', 'update']);
  });

  it('may be shared', async () => {
    const cloud = await withShopsFolder();
    write(cloud, 'blog', MEDIA);
    await cloud.confirm('apply', 'blog.yaml');
    await cloud.confirm('apply', 'shop.yaml');
  });
});

it('--take-over is refused while another playbook of the stack declares the resource', async () => {
  const cloud = await openCloudInside();
  cloud.write({ name: 'old', defaults: { stack: 'dev' }, steps: [viewer('ops')] }, 'old.yaml');
  await cloud.confirm('apply', 'old.yaml');
  cloud.writeText('infra.yaml', 'playbooks: [shop.yaml, blog.yaml, old.yaml]');
  write(cloud, 'shop', viewer('ops'));
  write(cloud, 'blog', viewer('ops'));
  const step = async () => stepAt(await review(cloud, 'adopt', 'blog.yaml', '--take-over', 'dev'), 'ops');
  expect(await step()).toMatchObject({ change: 'blocked', diagnostics: [{ code: 'OTHER_PLAYBOOK' }] });
  write(cloud, 'shop', viewer('web'));
  expect(await step()).toMatchObject({
    change: 'adopt',
    diagnostics: [{ code: 'OTHER_STACK', hint: 'Remove it from old.yaml.' }],
  });
});

describe("two playbooks' steps of one name on Yandex", () => {
  const disk = (name: string, keys = {}) => ({
    step: 'data',
    action: 'yandex.compute.disk.ensure',
    input: { name, zone_id: 'ru-central1-a', size_gib: 20, blank: true },
    ...keys,
  });
  const NETWORK = { step: 'net', action: 'yandex.vpc.network.ensure', input: { name: 'net' } };

  const access = (role: string) => ({
    step: 'data',
    action: 'yandex.iam.grant.ensure',
    input: { role, service_account_dependency: 'robot', folder_id: FOLDER },
  });
  const ROBOT = { step: 'robot', action: 'yandex.iam.service_account.ensure', input: { name: 'robot' } };

  function writePlaybook(cloud: YcCloud, name: string, ...workflow: readonly object[]): void {
    const defaults = {
      provider: 'yandex',
      stack: 'prod',
      reconcile: 'enforce',
      auth: { type: 'yc_profile' },
      settings: { folder_id: FOLDER },
      identity: { project: 'acme', owner: 'platform' },
    };
    cloud.writeText(`${name}.yaml`, JSON.stringify({ apiVersion: 'infra/v1', metadata: { name }, defaults, workflow }));
  }

  async function withShopsDisk(config: string | null = BOTH): Promise<YcCloud> {
    const cloud = await openYcWithKnobs();
    if (config !== null) cloud.writeText('infra.yaml', config);
    writePlaybook(cloud, 'shop', disk('shop-data'));
    writePlaybook(cloud, 'blog', disk('blog-data'));
    await cloud.confirm('apply', 'shop.yaml');
    return cloud;
  }
  const data = async (cloud: YcCloud, ...argv: readonly string[]) => stepAt(await review(cloud, ...argv), 'data');
  const REFUSED = {
    change: 'blocked',
    diagnostics: [{ code: 'OTHER_PLAYBOOK', hint: expect.stringContaining('logical_id') }],
  };

  it.each([BOTH, null])('are refused, and are two disks with a logical_id (infra.yaml: %s)', async (config) => {
    const cloud = await withShopsDisk(config);
    for (const argv of [['plan'], ['adopt'], ['plan', '--replace', 'data']])
      expect(await data(cloud, ...argv, 'blog.yaml')).toMatchObject(REFUSED);
    expect((await data(cloud, 'plan', 'shop.yaml')).change).toBe('none');
    writePlaybook(cloud, 'blog', disk('blog-data', { logical_id: 'blog-data' }));
    expect((await data(cloud, 'plan', 'blog.yaml')).change).toBe('create');
  });

  it('are refused without a log too, if one names the other disk by its id', async () => {
    const cloud = await withShopsDisk();
    rmSync(join(cloud.folder, '.infra'), { recursive: true });
    const [id] = Object.keys(cloud.fake.state().resources.disk);
    writePlaybook(cloud, 'blog', disk('blog-data', { resource_id: id }));
    expect(await data(cloud, 'plan', 'blog.yaml')).toMatchObject(REFUSED);
  });

  it('are not suspected in an unapplied step of another name, when a lost grant is made again', async () => {
    const cloud = await openYcWithKnobs();
    cloud.writeText('infra.yaml', BOTH);
    const ours = access('editor');
    const theirs = { ...ours, step: 'theirs', input: { ...ours.input, service_account_dependency: 'writer' } };
    writePlaybook(cloud, 'shop', ROBOT, ours);
    writePlaybook(cloud, 'blog', { ...ROBOT, step: 'writer', input: { name: 'writer' } }, theirs);
    await cloud.confirm('apply', 'shop.yaml');
    await cloud.yc('iam', 'service-account', 'delete', '--id', theOne(cloud, 'iam service-account').id, '--async');
    expect((await data(cloud, 'plan', 'shop.yaml')).change).toBe('create');
  });

  it('share a disk that they declare alike, and rename it together', async () => {
    const cloud = await withShopsDisk();
    writePlaybook(cloud, 'blog', disk('shop-data'));
    await cloud.confirm('apply', 'blog.yaml');
    for (const name of ['shop', 'blog']) writePlaybook(cloud, name, disk('our-data'));
    expect((await data(cloud, 'plan', 'shop.yaml')).change).toBe('update');
  });

  it('are one step, with a warning of the new name, if it has moved or if its playbook was renamed', async () => {
    const cloud = await withShopsDisk();
    writePlaybook(cloud, 'shop', NETWORK);
    const warned = { change: 'update', diagnostics: [{ code: 'OTHER_PLAYBOOK', severity: 'warning' }] };
    expect(await data(cloud, 'plan', 'blog.yaml')).toMatchObject(warned);
    cloud.writeText('infra.yaml', 'playbooks: [blog.yaml]');
    expect(await data(cloud, 'plan', 'blog.yaml')).toMatchObject(warned);
  });

  it('are refused if they give a grant to different roles', async () => {
    const cloud = await withShopsDisk();
    writePlaybook(cloud, 'shop', ROBOT, access('viewer'));
    writePlaybook(cloud, 'blog', ROBOT, access('storage.viewer'));
    await cloud.confirm('apply --no-prune', 'shop.yaml');
    expect(await data(cloud, 'plan', 'blog.yaml')).toMatchObject(REFUSED);
  });

  it('make a shared grant again after its account was deleted by hand', async () => {
    const cloud = await withShopsDisk();
    for (const name of ['shop', 'blog']) writePlaybook(cloud, name, ROBOT, access('viewer'));
    await cloud.confirm('apply --no-prune', 'shop.yaml');
    await cloud.confirm('apply', 'blog.yaml');
    cloud.fake.change(({ services }) => {
      services['iam service-account'] = {};
    });
    expect(codesOf((await data(cloud, 'plan', 'shop.yaml')).diagnostics)).not.toContain('OTHER_PLAYBOOK');
  });

  it("leave a removed playbook's resource to a clean-up", async () => {
    const cloud = await withShopsDisk('playbooks: [blog.yaml]');
    writePlaybook(cloud, 'gone', NETWORK);
    await cloud.confirm('apply', 'gone.yaml');
    cloud.writeText('infra.yaml', 'playbooks: [shop.yaml]');
    expect(await unanswered(cloud, 'plan', 'shop.yaml')).toHaveLength(1);
    await cloud.run(['orphans', '--plan-destroy', 'clean-up.yaml']);
    await cloud.confirm('apply', 'clean-up.yaml');
    expect(await unanswered(cloud, 'plan', 'shop.yaml')).toEqual([]);
  });
});
