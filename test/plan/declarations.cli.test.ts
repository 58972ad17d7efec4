import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { AnyCloud } from '../support/cloud/any-cloud.ts';
import { type Cloud, codesOf, expectExit, ORG, openCloudInside, stepAt } from '../support/cloud/google.ts';
import { confirmed, driftDocument, owned } from '../support/cloud/ownership.ts';
import { folder, grant, type Step } from '../support/cloud/playbooks.ts';
import { FOLDER, type YcCloud } from '../support/cloud/yandex.ts';
import { openYcWithKnobs, theOne } from '../support/yandex-services/steps.ts';

type Found = { readonly code: string; readonly severity: string; readonly detail: string; readonly hint: string };

const BOTH = 'playbooks: [shop.yaml, blog.yaml]';
const viewer = (team: string, keys = {}) =>
  grant(team, { organization: ORG, role: 'roles/viewer', member: `group:${team}@acme.example` }, keys);

function write(cloud: Cloud, name: string, ...steps: readonly Step[]): void {
  cloud.write({ name, defaults: { stack: 'prod' }, steps }, `${name}.yaml`);
}

async function review(cloud: AnyCloud, ...argv: readonly string[]) {
  const { stdout } = await cloud.run([...argv, '--format', 'json']);
  return JSON.parse(stdout) as {
    digest: string;
    diagnostics: Found[];
    steps: { address: string; change: string; diagnostics: Found[] }[];
  };
}

async function unanswered(cloud: AnyCloud, ...argv: readonly string[]): Promise<readonly Found[]> {
  return (await review(cloud, ...argv)).diagnostics.filter(({ code }) => code === 'NO_PLAYBOOK');
}

/** Runs the hint's command as printed, and applies the file that it writes. */
async function cleanUp(cloud: AnyCloud, found: Found | undefined): Promise<void> {
  const words = /`infra (orphans [^`]+)`/.exec(found?.hint ?? '')?.[1]?.split(' ') ?? [];
  const { stdout, stderr } = await cloud.run(words.map((word) => word.replaceAll("'", '')));
  expect(stdout + stderr).toContain('infra plan clean-up.yaml');
  expect(readFileSync(join(cloud.folder, 'clean-up.yaml'), 'utf8')).toMatch(/127\.0\.0\.1|yc_profile/);
  await cloud.confirm('apply', 'clean-up.yaml');
}

async function ownedUrns(cloud: Cloud): Promise<string> {
  return JSON.stringify((await owned(cloud)).document);
}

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

describe('a grant that two playbooks declare', () => {
  async function shared(): Promise<Cloud> {
    const cloud = await openCloudInside();
    cloud.writeText('infra.yaml', BOTH);
    write(cloud, 'shop', viewer('ops'));
    write(cloud, 'blog', viewer('ops'), viewer('editors'));
    await cloud.confirm('apply', 'shop.yaml');
    await cloud.confirm('apply', 'blog.yaml');
    return cloud;
  }

  it('outlasts the destroy of one, and goes once only the other declares it', async () => {
    const cloud = await shared();
    const { done } = await confirmed(cloud, 'destroy', 'blog.yaml');
    expectExit(done, 2);
    expect(stepAt(done.document, 'ops').held).toBe('declared by shop');
    expect(cloud.membersOf(ORG, 'roles/viewer')).toEqual(['group:ops@acme.example']);
    write(cloud, 'blog', viewer('editors'));
    expectExit((await confirmed(cloud, 'destroy', 'shop.yaml')).done, 0);
    expect(cloud.membersOf(ORG, 'roles/viewer')).toEqual([]);
  });

  it('outlasts that destroy also while the other playbook does not load', async () => {
    const cloud = await shared();
    cloud.writeText('shop.yaml', 'workflow: [');
    await confirmed(cloud, 'destroy', 'blog.yaml');
    expect(cloud.membersOf(ORG, 'roles/viewer')).toEqual(['group:ops@acme.example']);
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

describe('a claim that no playbook covers', () => {
  it('is listed after its playbook was renamed, outlives --prune, and goes by the printed command', async () => {
    const cloud = await openCloudInside();
    write(cloud, 'old', viewer('ops'), viewer('agency'), viewer('web'));
    await cloud.confirm('apply', 'old.yaml');
    cloud.writeText('infra.yaml', BOTH);
    write(cloud, 'shop', viewer('ops'));
    write(cloud, 'blog', viewer('web'));
    for (const verb of ['plan', 'drift', 'destroy']) {
      const found = await unanswered(cloud, verb, 'shop.yaml');
      expect(found).toMatchObject([{ severity: 'warning', detail: expect.stringMatching(/"old".*agency@/) }]);
      expect(found[0]?.detail).not.toMatch(/ops@|web@/);
      expect((await cloud.run([verb, 'shop.yaml'])).stdout).toContain('agency@');
    }
    await cloud.confirm('apply', 'shop.yaml');
    expect((await cloud.run(['plan', 'shop.yaml'])).stdout).toContain('some resources have no playbook');
    expect(await unanswered(cloud, 'plan', 'shop.yaml', '--target', 'ops')).toEqual([]);
    await cloud.confirm('apply', 'shop.yaml', '--prune');
    expect(await ownedUrns(cloud)).toContain('agency@');

    await cleanUp(cloud, (await unanswered(cloud, 'plan', 'shop.yaml', '--stack', 'prod'))[0]);
    expect(await ownedUrns(cloud)).toMatch(/^(?!.*agency@)(?=.*ops@)(?=.*web@)/);
    expect(await unanswered(cloud, 'plan', 'shop.yaml')).toEqual([]);
  });

  it('is only a note without a list of playbooks, and a protected one gets no command that would fail', async () => {
    const cloud = await openCloudInside();
    write(cloud, 'shop', viewer('ops'));
    write(cloud, 'blog', folder('media', { parent: ORG, display_name: 'media' }));
    await cloud.confirm('apply', 'blog.yaml');
    const [found] = await unanswered(cloud, 'plan', 'shop.yaml');
    expect(found).toMatchObject({ severity: 'note', hint: expect.stringContaining('protect: false') });
    expect(found?.hint).not.toContain('orphans');
  });

  const teams = (...names: readonly string[]): Step => ({
    ...grant(
      'teams',
      { organization: ORG, role: 'roles/viewer', member: 'group:{{ iter.team }}@acme.example' },
      { stack: 'team-{{ iter.team }}' },
    ),
    loop: { in: names, iterator: 'team' },
  });

  it.each([
    ['an element has left', [teams('web')], 'playbooks: [shop.yaml]'],
    ['the loop is empty', [teams()], 'playbooks: [shop.yaml]'],
    ['infra.yaml has stacks', [teams('web', 'ops')], "playbooks: [shop.yaml]\nstacks: { 'team-*': {}, prod: {} }"],
  ])('is listed in the stack of a loop element when %s', async (_, steps, config) => {
    const cloud = await openCloudInside();
    write(cloud, 'shop', teams('agency', 'web'));
    await cloud.confirm('apply', 'shop.yaml');
    cloud.writeText('infra.yaml', config);
    write(cloud, 'shop', ...steps);
    const found = (await unanswered(cloud, 'plan', 'shop.yaml')).find(({ detail }) => detail.includes('team-agency'));
    await cleanUp(cloud, found);
    expect(await ownedUrns(cloud)).toMatch(/^(?!.*agency@)(?=.*web@)/);
  });

  it('is listed in the stack of a removed step that was applied on its own', async () => {
    const cloud = await openCloudInside();
    write(cloud, 'shop', viewer('ops'));
    await cloud.confirm('apply', 'shop.yaml');
    write(cloud, 'shop', viewer('ops'), viewer('audit', { stack: 'security' }));
    await cloud.confirm('apply', 'shop.yaml');
    write(cloud, 'shop', viewer('ops'));
    const found = await unanswered(cloud, 'destroy', 'shop.yaml');
    expect(found).toMatchObject([{ detail: expect.stringMatching(/"security".*audit@/) }]);
    await cleanUp(cloud, found[0]);
    expect(await ownedUrns(cloud)).not.toContain('audit@');
  });

  it('is not one of a stack that infra.yaml lists, although one run applied both', async () => {
    const cloud = await openCloudInside();
    const stack = (name: string) => `  ${name}: { playbooks: [playbook.yaml], workload: [${name}.yaml] }`;
    cloud.writeText('infra.yaml', ['stacks:', stack('dev'), stack('prod')].join('\n'));
    cloud.writeText('dev.yaml', 'teams: [testers]');
    cloud.writeText('prod.yaml', 'teams: [ops]');
    const step = { ...viewer('{{ iter.team }}'), step: 'team', loop: { in: '{{ workload.teams }}', iterator: 'team' } };
    cloud.write({ workload: { teams: [] }, steps: [step] });
    await cloud.confirm('apply', '--all');
    cloud.writeText('dev.yaml', 'teams: []');
    for (const selection of ['--stack', '--stacks'])
      expect(await unanswered(cloud, 'plan', selection, 'dev', '--prune')).toEqual([]);
  });

  it('is not one of the same playbook in another stack', async () => {
    const cloud = await openCloudInside();
    cloud.write({ steps: [viewer('debug')] });
    await cloud.confirm('apply', 'playbook.yaml', '--stack', 'dev');
    cloud.write({ steps: [viewer('ops')] });
    await cloud.confirm('apply', 'playbook.yaml', '--stack', 'prod');
    expect(await unanswered(cloud, 'plan', 'playbook.yaml', '--stack', 'prod')).toEqual([]);
  });
});

it("an everyday plan and drift load none of the stack's other playbooks", async () => {
  const cloud = await openCloudInside();
  cloud.writeText('infra.yaml', BOTH);
  write(cloud, 'shop', viewer('ops'));
  write(cloud, 'blog', viewer('web'));
  await cloud.confirm('apply', 'blog.yaml');
  await cloud.confirm('apply', 'shop.yaml');
  // Whoever parses or loads this reports an error.
  cloud.writeText('blog.yaml', `${cloud.readText('blog.yaml')}\ndata: [`);
  write(cloud, 'shop', viewer('ops'), viewer('new'));
  expect((await review(cloud, 'plan', 'shop.yaml')).diagnostics).toEqual([]);
  expect(JSON.stringify((await driftDocument(cloud, 'shop.yaml')).document)).not.toMatch(/_PLAYBOOK/);
  write(cloud, 'shop', viewer('new'));
  expect(codesOf((await review(cloud, 'plan', 'shop.yaml')).diagnostics)).toEqual(['OTHER_PLAYBOOK_INVALID']);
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
    await cloud.confirm('apply', 'shop.yaml');
    expect(await data(cloud, 'plan', 'blog.yaml')).toMatchObject(REFUSED);
  });

  it('make a shared grant again after its account was deleted by hand', async () => {
    const cloud = await withShopsDisk();
    for (const name of ['shop', 'blog']) writePlaybook(cloud, name, ROBOT, access('viewer'));
    await cloud.confirm('apply', 'shop.yaml');
    await cloud.confirm('apply', 'blog.yaml');
    cloud.fake.change(({ services }) => {
      services['iam service-account'] = {};
    });
    expect(codesOf((await data(cloud, 'plan', 'shop.yaml')).diagnostics)).not.toContain('OTHER_PLAYBOOK');
  });

  it("leave a removed playbook's resource to the printed command", async () => {
    const cloud = await withShopsDisk('playbooks: [blog.yaml]');
    writePlaybook(cloud, 'gone', NETWORK);
    await cloud.confirm('apply', 'gone.yaml');
    cloud.writeText('infra.yaml', 'playbooks: [shop.yaml]');
    await cleanUp(cloud, (await unanswered(cloud, 'plan', 'shop.yaml'))[0]);
    expect(await unanswered(cloud, 'plan', 'shop.yaml')).toEqual([]);
  });
});

it("a delete that another stack's undeclared subnet blocks says that this stack must prune", async () => {
  const cloud = await openYcWithKnobs();
  const defaults = {
    reconcile: 'enforce',
    auth: { type: 'yc_profile' },
    settings: { folder_id: FOLDER },
    identity: { project: 'acme', owner: 'platform' },
  };
  const writePlaybook = (name: string, step: object) =>
    cloud.writeText(
      `${name}.yaml`,
      JSON.stringify({ apiVersion: 'infra/v1', metadata: { name }, defaults, workflow: [step] }),
    );
  cloud.writeText('infra.yaml', 'stacks: { base: { playbooks: [base.yaml] }, app: { playbooks: [app.yaml] } }');
  const network = (name: string) => ({ step: name, action: 'yandex.vpc.network.ensure', input: { name } });
  writePlaybook('base', network('hub'));
  await cloud.confirm('apply', '--stack', 'base');
  const [network_id] = Object.keys(cloud.fake.state().resources.network);
  const input = { name: 'spoke', network_id, zone_id: 'ru-central1-a', ipv4_cidr: '10.0.0.0/24' };
  writePlaybook('app', { step: 'spoke', action: 'yandex.vpc.subnet.ensure', input });
  await cloud.confirm('apply', '--stack', 'app');
  writePlaybook('app', network('own'));
  writePlaybook('base', { step: 'hub', action: 'yandex.vpc.network.delete' });
  const hub = async () => stepAt(await review(cloud, 'plan', '--stack', 'base'), 'hub');
  expect((await hub()).diagnostics[0]?.hint).toMatch(/infra plan --stack app.* add --prune/);
  await cloud.confirm('apply', '--stack', 'app', '--prune');
  expect((await hub()).change).toBe('delete');
});
