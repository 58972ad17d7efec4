// An open edit in the reports and exit codes of each command, on both clouds.

import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { AnyCloud } from '../support/cloud/any-cloud.ts';
import { expectExit } from '../support/cloud/google.ts';
import { bucket, openStacks } from '../support/cloud/stacks.ts';
import type { YcCloud } from '../support/cloud/yandex.ts';
import { runInfra } from '../support/program/cli-host.ts';
import { environment } from '../support/program/cli-process.ts';
import { ON_GOOGLE, ON_YANDEX } from '../support/scenes/unclosed-bucket.ts';

const ALL_CLEAR = /Nothing to do|nothing to do|No drift|No cloud change|Nothing to adopt|1 unchanged/;
const FORMATS = ['human', 'markdown', 'html', 'github', 'sarif', 'junit'];

async function said(cloud: AnyCloud, line: string) {
  const { code, stdout, stderr } = await cloud.run(line.split(' '));
  return { code, text: (stdout + stderr).replace(/\s+/g, ' ') };
}

describe.each([ON_GOOGLE, ON_YANDEX])('on $name', (scene) => {
  const { path } = scene;
  const opened = scene.opening();
  const edited = async () => {
    const cloud = await opened();
    scene.writeSite(cloud, { isEdited: true });
    return cloud;
  };
  const recorded = async () => {
    const cloud = await edited();
    expectExit(await cloud.converge(), 2);
    return cloud;
  };

  /** Runs the line once, and expects each format to name the edit and to claim no all-clear. */
  async function expectNamedInEachFormat(cloud: AnyCloud, line: string, code: number): Promise<void> {
    const outs = FORMATS.map((format) => `--out ${format}=report.${format}`).join(' ');
    const ended = await said(cloud, `${line} --quiet ${outs}`);
    expect(ended.code, ended.text).toBe(code);
    for (const text of [ended.text, ...FORMATS.map((format) => cloud.readText(`report.${format}`))]) {
      expect(text).toContain(path);
      expect(text).toContain('1 open edit');
      expect(text).not.toMatch(ALL_CLEAR);
    }
  }

  it('a plan names it, and exits 2 only with --detailed-exitcode', async () => {
    for (const opening of [edited, recorded]) {
      const cloud = await opening();
      await expectNamedInEachFormat(cloud, 'plan playbook.yaml', 0);
      expect(await said(cloud, 'plan playbook.yaml --brief --detailed-exitcode')).toEqual({
        code: 2,
        text: expect.stringContaining(`Open edits, which apply does not send: site (${path})`),
      });
    }
  });

  it('each apply names it with its ways to end, and exits 2', async () => {
    const cloud = await edited();
    for (const _apply of ['the first', 'a later one']) {
      const line = `apply playbook.yaml --confirm ${await cloud.digestOf('apply playbook.yaml')}`;
      await expectNamedInEachFormat(cloud, line, 2);
      expect(cloud.readText('report.human')).toContain('infra adopt');
    }
  });

  it('an apply at a terminal exits 2, and asks only before it records the edit', async () => {
    const cloud = await edited();
    const { folder } = cloud;
    const at = {
      cwd: folder,
      home: folder,
      env: environment(folder, cloud.env()),
      tty: true,
      uid: process.getuid?.() ?? 0,
    };
    for (const answers of [['yes'], []]) {
      const { code, stdout, host } = await runInfra(['apply', 'playbook.yaml'], { ...at, answers });
      expect([code, host.questions.length], stdout).toEqual([2, answers.length]);
      expect(stdout).not.toMatch(ALL_CLEAR);
      expect((await cloud.drift()).code).toBe(2);
    }
  });

  it('exec exits 2 for an applied step, and only warns in a report', async () => {
    const cloud = await opened();
    const warning = expect.stringContaining('EDIT_OPEN');
    scene.writeSite(cloud, { isEdited: true, keys: { dry_run: false } });
    expect(await said(cloud, 'exec playbook.yaml')).toEqual({ code: 2, text: warning });
    scene.writeSite(cloud, { isEdited: true, keys: { dry_run: false, reconcile: 'report' } });
    expect(await said(cloud, 'exec playbook.yaml')).toEqual({ code: 0, text: warning });
    scene.writeSite(cloud, { isEdited: true, keys: { dry_run: true } });
    expect((await said(cloud, 'exec playbook.yaml')).code).toBe(0);
  });

  it('adopt names it and exits 0, and destroy goes ahead', async () => {
    const cloud = await recorded();
    const { code, text } = await said(cloud, 'adopt playbook.yaml --detailed-exitcode');
    expect([code, text]).toEqual([0, expect.stringContaining('1 open edit')]);
    expect(text).not.toMatch(ALL_CLEAR);
    expect((await cloud.confirm('destroy playbook.yaml')).summary).toMatchObject({ deleted: 1 });
  });

  it('drift names it only once it is recorded, with or without the playbook', async () => {
    expect((await (await edited()).drift()).code).toBe(0);
    const cloud = await recorded();
    for (const line of ['drift playbook.yaml', `drift ${scene.signIn(cloud)}`])
      await expectNamedInEachFormat(cloud, line, 2);
    expect(await cloud.json('drift playbook.yaml')).toMatchObject({
      resources: [{ drift: 'modified', fields: [], open_edits: [path] }],
      diagnostics: expect.arrayContaining([expect.objectContaining({ code: 'EDIT_OPEN' })]),
    });
  });

  it.each(['with', 'without'])('the advice of drift %s a playbook ends it', async (way) => {
    const cloud = await recorded();
    const line = `drift ${way === 'with' ? 'playbook.yaml' : scene.signIn(cloud)}`;
    const { stdout } = await cloud.run(line.split(' '));
    expect(stdout).not.toMatch(/replace|To undo it, apply this plan/);
    const [, adopt = ''] = /infra (adopt [^`\n]*?)\.?(`|$)/m.exec(stdout) ?? [];
    await cloud.confirm(adopt.replace('<its playbook>', 'playbook.yaml'));
    expect(await said(cloud, line)).toEqual({ code: 0, text: expect.stringContaining('No drift') });
    await cloud.applied();
  });

  it('drift advises no adoption once the step is gone', async () => {
    const cloud = await recorded();
    const book = parse(cloud.readText('playbook.yaml'));
    cloud.writeText('playbook.yaml', JSON.stringify({ ...book, workflow: [{ ...book.workflow[0], enabled: false }] }));
    const { text } = await said(cloud, 'drift playbook.yaml');
    expect(text).toContain('No step declares it any more.');
    expect(text).not.toContain('infra adopt');
  });

  it('an entry of ignore hides it from drift, and not from a plan', async () => {
    const cloud = await recorded();
    const [{ urn }] = (await cloud.json('drift playbook.yaml')).resources;
    const ignoring = (field: string) =>
      cloud.writeText('infra.yaml', JSON.stringify({ ignore: [{ urn, field, reason: 'known' }] }));
    ignoring('labels');
    expect((await cloud.drift()).code).toBe(2);
    ignoring(path);
    const { code, text } = await said(cloud, 'drift playbook.yaml');
    expect([code, text]).toEqual([0, expect.not.stringMatching(/open edit|adopt/)]);
    expect((await cloud.plan('--detailed-exitcode')).code).toBe(2);
  });

  it('drift --known tells it once, and tells its end once', async () => {
    const cloud = await opened();
    await said(cloud, 'drift playbook.yaml --out known.json');
    const night = async () => (await said(cloud, 'drift playbook.yaml --known known.json --out known.json')).text;
    scene.writeSite(cloud, { isEdited: true });
    await cloud.converge();
    expect(await night()).toMatch(/infra adopt.*New drift: 1 open edit|New drift: 1 open edit.*infra adopt/);
    const again = await night();
    expect(again).toContain('Nothing new: 1 known finding');
    expect(again).not.toContain('adopt');
    scene.writeSite(cloud);
    await cloud.applied();
    expect(await night()).toContain(`Open edits that have ended (1) ${path} of `);
    expect(await night()).not.toContain(path);
  });

  it('why and show do not claim that it was applied', async () => {
    const cloud = await recorded();
    expect((await said(cloud, 'why site')).text).toContain(`${path} (not sent)`);
    expect((await said(cloud, 'history')).text).not.toContain(path);
    expect(await said(cloud, 'show site playbook.yaml')).toEqual({
      code: 0,
      text: expect.stringContaining('EDIT_OPEN'),
    });
  });
});

it('history marks an open edit beside a sent one', async () => {
  const cloud = await ON_YANDEX.opening()();
  ON_YANDEX.writeSite(cloud, { isEdited: true, isVersioned: true });
  expectExit(await cloud.converge(), 2);
  const { text } = await said(cloud, 'history');
  expect(text).toContain('versioning: ');
  expect(text.match(/\S+ \(not sent\)/g)).toEqual(['acl (not sent)']);
});

it('history has an open edit as a change of the later run that sends it, which exits 0', async () => {
  const cloud = await ON_GOOGLE.opening()();
  ON_GOOGLE.writeSite(cloud, { isEdited: true });
  expectExit(await cloud.converge(), 2);
  ON_GOOGLE.writeSite(cloud, { isEdited: true, isVersioned: true });
  await cloud.applied();
  expect((await said(cloud, 'history --limit 1')).text).toContain('predefinedAcl: publicRead → private');
});

it('drift says that the undo of another change leaves the open edit', async () => {
  const cloud = (await ON_YANDEX.opening()()) as YcCloud;
  ON_YANDEX.writeSite(cloud, { isEdited: true, isVersioned: true });
  await cloud.converge();
  await cloud.yc('storage', 'bucket', 'update', '--name', 'acme-site', '--versioning', 'versioning-suspended');
  const { text } = await said(cloud, 'drift playbook.yaml');
  expect(text).toContain('Drift: 1 modified (1 protection off), 1 open edit.');
  expect(text).toContain('The undo leaves the open edits of site.');
});

it.each(['drift --all', 'drift'])("`%s` advises an adoption in the resource's own stack", async (line) => {
  const stacks = await openStacks();
  const site = (predefinedAcl: string) => stacks.writeWorkflow([bucket(undefined, { options: { predefinedAcl } })]);
  site('publicRead');
  await stacks.confirmFlat('apply --all');
  site('private');
  await stacks.confirmFlat('apply --all', 2);
  const { stdout } = await stacks.cloud.run([
    ...line.split(' '),
    ...(line === 'drift' ? ON_GOOGLE.signIn(stacks.cloud).split(' ') : []),
  ]);
  const [, adopt = ''] = /infra (adopt .*--stack dev.*)/.exec(stdout) ?? [];
  await stacks.cloud.confirm(adopt);
  const { resources } = await stacks.cloud.json('drift --all');
  expect(resources).toMatchObject([
    { stack: 'dev', drift: 'in_sync' },
    { stack: 'prod', drift: 'modified' },
  ]);
});
