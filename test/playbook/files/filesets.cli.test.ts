import { chmodSync, cpSync, rmSync, symlinkSync, truncateSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { unzipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { type Cloud, codesOf, expectExit, stepAt, TOKEN } from '../../support/cloud/google.ts';
import { deviations } from '../../support/cloud/outcomes.ts';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { destroyAll, openProject, PROJECT } from '../../support/cloud/resources.ts';

const OBJECTS = 'google.storage.buckets.objects.ensure';
const bucket = {
  step: 'bucket',
  action: 'google.storage.buckets.ensure',
  protect: false,
  input: { name: 'acme-site', project: 'acme-logs', location: 'US' },
};
const pages = (input: object = {}, from = 'filesets.site') => ({
  step: 'page',
  loop: { in: `{{ ${from} }}`, iterator: 'f' },
  action: OBJECTS,
  input: { bucket: 'acme-site', name: '{{ iter.f.key }}', file: '{{ iter.f.value }}', ...input },
});
const zip = (archive: unknown = '{{ filesets.site }}') => ({
  step: 'zip',
  action: OBJECTS,
  input: { bucket: 'acme-site', name: 'app.zip', archive },
});

function declareSite(cloud: Cloud, workflow: readonly object[], top: object = {}, file = 'playbook.yaml'): void {
  const defaults = { ...cloud.defaults, stack: 'prod', poll: { interval_ms: 1 } };
  const head = { apiVersion: 'infra/v1', metadata: { name: file }, filesets: { site: { folder: 'public' } } };
  cloud.writeText(file, yamlText({ ...head, defaults, workflow, ...top }));
}

/** Each file has its own name as its content. */
async function openSite(names: readonly string[], workflow: readonly object[] = [bucket, pages()]): Promise<Cloud> {
  const cloud = await openProject();
  for (const name of names) cloud.writeText(`public/${name}`, name);
  declareSite(cloud, workflow);
  return cloud;
}

const numbered = (count: number) => Array.from({ length: count }, (_, n) => `p${String(n).padStart(4, '0')}.html`);
const remove = (cloud: Cloud, path: string) => rmSync(join(cloud.folder, path), { recursive: true });

async function download(cloud: Cloud, name: string): Promise<Buffer> {
  const url = `${cloud.emulator.url}/storage/v1/b/acme-site/o/${encodeURIComponent(name)}?alt=media`;
  return Buffer.from(await (await fetch(url, { headers: { authorization: 'Bearer any' } })).arrayBuffer());
}

async function changes(cloud: Cloud, ...flags: readonly string[]): Promise<readonly string[]> {
  const { steps } = (await cloud.plan(...flags)).plan;
  return steps.filter(({ change }) => change !== 'none').map(({ change, address }) => `${change} ${address}`);
}

describe('a site', () => {
  test('is uploaded, edited and pruned, whatever its files are called', async () => {
    const names = ['index.html', 'css/main.css', '[id] (1).js', 'grüße 100%.txt', '{{ x }}.txt', 'password', '404'];
    const cloud = await openSite([...names, '.env']);
    await cloud.applied();
    for (const name of names) expect(String(await download(cloud, name))).toBe(name);
    expect(cloud.writes).toHaveLength(names.length + 1);
    expect(await changes(cloud)).toEqual([]);

    cloud.writeText('public/index.html', 'new');
    remove(cloud, 'public/404');
    expect(await changes(cloud, '--prune')).toEqual([
      'update page[index.html]',
      expect.stringMatching(/^delete .*404/),
    ]);
  });

  test('takes no part of a name for the syntax of a URL, or for another bucket', async () => {
    const names = ['News #12.pdf', 'font.eot?v=1', '-/a', 'b/other/o/x', 'x'];
    const cloud = await openSite(names);
    await cloud.applied();
    for (const name of names) expect(String(await download(cloud, name))).toBe(name);
    expect(await changes(cloud)).toEqual([]);
    expect(await deviations(cloud)).toEqual([]);
    expectExit(await destroyAll(cloud), 0);
    expect(cloud.writes.filter((write) => write.startsWith('DELETE /storage/v1/b/acme-site/o/'))).toHaveLength(5);
  });

  test('names the file that no object can be called after', async () => {
    const { failure } = await (await openSite(['*'])).fail(['plan', 'playbook.yaml']);
    expect(failure.diagnostics).toMatchObject([{ address: 'page[*]', code: 'WILDCARD' }]);
  });

  test('is compared by its own reads where a key hides the checksums from the list', async () => {
    const options = { kmsKeyName: `${PROJECT}/locations/us/keyRings/main/cryptoKeys/files` };
    const cloud = await openSite(numbered(6), [bucket, { ...pages(), options }]);
    await cloud.applied();
    expect(JSON.stringify(await cloud.outOfBand('GET', '/storage/v1/b/acme-site/o'))).not.toContain('md5Hash');
    expect(await deviations(cloud)).toEqual([]);
    cloud.writeText('public/p0001.html', 'new');
    expect(await changes(cloud)).toEqual(['update page[p0001.html]']);
  });

  test('has a digest that a changed, new or missing file makes stale', async () => {
    const cloud = await openSite(['a', 'b']);
    const confirm = ['apply', '--confirm', (await cloud.plan()).plan.digest ?? ''];
    const rewind = cloud.savepoint();
    for (const [edit, code] of [
      [() => cloud.writeText('public/a', 'edited'), 'DIGEST_STALE'],
      [() => cloud.writeText('public/c', 'new'), 'DIGEST_STALE'],
      [() => remove(cloud, 'public/a'), 'DIGEST_STALE'],
      [() => remove(cloud, 'public'), 'FILESET_UNREADABLE'],
    ] as const) {
      edit();
      expect(codesOf((await cloud.fail(confirm)).failure.diagnostics)[0]).toBe(code);
      expect(cloud.writes).toEqual([]);
      rewind();
    }
    expectExit(await cloud.run(confirm), 0);
  });

  test('uploads no file that changes during the apply', async () => {
    const cloud = await openSite(['a', 'b']);
    const { plan } = await cloud.plan();
    cloud.resetRequests();
    // The files are read before the first request, and uploaded after the bucket's create.
    const applying = cloud.apply(plan.digest);
    const deadline = Date.now() + 20_000;
    while (cloud.emulator.requests.length === 0 && Date.now() < deadline) await setImmediate();
    cloud.writeText('public/a', 'unreviewed');
    const { report } = await applying;
    expect(stepAt(report, 'page[a]')).toMatchObject({
      outcome: 'failed',
      diagnostics: [{ code: 'FILESET_UNREADABLE' }],
    });
    expect(cloud.writes.filter((write) => write.includes('/upload'))).toHaveLength(1);
  });

  test('is never pruned while it is unbuilt, and needs no folder for drift and destroy', async () => {
    const single = { ...zip(), step: 'one', input: { bucket: 'acme-site', name: 'c', file: '{{ filesets.site.a }}' } };
    const cloud = await openSite(['a', 'b']);
    const outputs = { link: '{{ steps.page.a.resource.id }}' };
    declareSite(cloud, [bucket, pages(), { ...zip(), depends_on: ['page[a]'] }, single], { outputs });
    await cloud.applied();
    remove(cloud, 'public');
    expectExit(await cloud.run(['plan', 'playbook.yaml', '--prune']), 3);
    expectExit(await cloud.run(['orphans', 'playbook.yaml']), 3);
    await cloud.outOfBand('POST', '/upload/storage/v1/b/acme-site/o?uploadType=media&name=a', 7);
    expect(await deviations(cloud)).toEqual(['modified content']);
    expect((await cloud.run(['drift', 'playbook.yaml'])).stdout).not.toMatch(/no longer declared/i);
    cloud.resetRequests();
    expectExit(await destroyAll(cloud), 0);
    expect(cloud.writes.map((write) => write.split('/').at(-1)).sort()).toEqual([
      'a',
      'acme-site',
      'app.zip',
      'b',
      'c',
    ]);
  });

  test("is not pruned by another playbook's destroy while it is unbuilt", async () => {
    const cloud = await openSite(['a']);
    await cloud.applied();
    // The loop moves to another playbook of the stack, so the log still names this one.
    cloud.writeText('infra.yaml', 'playbooks: [playbook.yaml, site.yaml]');
    declareSite(cloud, [pages()], {}, 'site.yaml');
    declareSite(cloud, [bucket], { filesets: undefined });
    remove(cloud, 'public');
    for (const verb of ['plan', 'destroy']) expectExit(await cloud.run([verb, 'playbook.yaml', '--prune']), 3);
  });

  test('keeps the objects of a loop that has moved to an unbuilt stack', async () => {
    const cloud = await openSite(['a']);
    await cloud.applied();
    cloud.writeText('infra.yaml', 'stacks: { prod: { playbooks: [playbook.yaml] }, web: { playbooks: [web.yaml] } }');
    declareSite(cloud, [pages()], { defaults: cloud.defaults }, 'web.yaml');
    declareSite(cloud, [bucket], { filesets: undefined });
    remove(cloud, 'public');
    const { plan } = await cloud.plan('--stack', 'prod', '--prune');
    expect(plan.diagnostics).toMatchObject([{ detail: expect.stringContaining('page of stack "web"') }]);
    expect(plan.summary).toMatchObject({ delete: 0, held: 1 });

    // A loop that is still here prunes its own files, whatever another stack calls its loop.
    cloud.writeText('own/b', 'b');
    declareSite(cloud, [bucket, pages()], { filesets: { site: { folder: 'own' } } });
    expect((await cloud.plan('--stack', 'prod', '--prune')).plan.summary).toMatchObject({ delete: 1, held: 0 });
  });

  test('is read object by object if its list is refused, or never ends', async () => {
    const cloud = await openSite(numbered(50));
    await cloud.applied();
    const list = '/storage/v1/b/acme-site/o';
    const body = { items: [], nextPageToken: 'more' };
    for (const [action, pages] of [
      [{ kind: 'respond', status: 403, body: { error: { code: 403, message: 'no' } } }, 1],
      [{ kind: 'respond', status: 200, body }, 2],
    ] as const) {
      cloud.emulator.clearFaults();
      cloud.emulator.addFault({ path: `^${list}\\?`, action });
      cloud.resetRequests();
      expect(await changes(cloud)).toEqual([]);
      expect(cloud.emulator.requests.filter(({ path }) => path === list)).toHaveLength(pages);
    }
  });

  test('has a short first plan, which still shows each sort of file, and all of them under -v', async () => {
    const cacheControl = "{{ 'no-store' if iter.f.key == 'p0500.html' else 'max-age=60' }}";
    const cloud = await openSite(numbered(1000), [bucket, pages({ cacheControl })]);
    const { stdout } = await cloud.run(['plan', 'playbook.yaml']);
    expect(stdout).toMatch(/create 1000 .*p0004\.html.*p0500\.html.*no-store.*and 994 more/s);
    expect(stdout.split('\n').length).toBeLessThanOrEqual(30);
    expect((await cloud.run(['plan', 'playbook.yaml', '-v'])).stdout).toContain('page[p0999.html]');
  });

  test('is read by its list, folds its updates, and names each deletion', async () => {
    const names = numbered(60);
    const cloud = await openSite(names, [bucket]);
    await cloud.applied();
    const reads = async (...argv: readonly string[]) => {
      cloud.resetRequests();
      expectExit(await cloud.run([...argv, 'playbook.yaml']), 0);
      return cloud.emulator.requests.map(({ path }) => path).filter((path) => path.includes('/acme-site/o'));
    };
    declareSite(cloud, [bucket, pages({ name: 'v1/{{ iter.f.key }}' })]);
    expect(await reads('plan')).toHaveLength(2);
    expectExit(await cloud.run(['apply', '--confirm', (await cloud.plan()).plan.digest ?? '']), 0);
    expect(await reads('plan')).toEqual(['/storage/v1/b/acme-site/o']);
    expect(cloud.emulator.requests.find(({ path }) => path.endsWith('/o'))?.query).toMatchObject({
      prefix: ['v1/p00'],
    });
    expect(await reads('drift')).toHaveLength(1);

    for (const name of names.slice(0, 30)) cloud.writeText(`public/${name}`, 'new');
    for (const name of names.slice(30)) remove(cloud, `public/${name}`);
    const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--prune']);
    expect(stdout).toMatch(/change 30 .*and 25 more/s);
    for (const name of names.slice(30)) expect(stdout).toContain(name);
  });
});

describe('an archive', () => {
  const hook = {
    step: 'hook',
    action: 'google.cloudfunctions.functions.ensure',
    input: {
      name: `${PROJECT}/locations/europe-west1/functions/hook`,
      buildConfig: { runtime: 'nodejs22', source: { storageSource: { bucket: 'acme-site', object: 'app.zip' } } },
    },
  };

  test('changes with contents and the executable bit alone, and deploys its function again', async () => {
    const names = ['api_key', 'auth/token', 'index.js', 'password'];
    const cloud = await openSite([...names, '.env'], [bucket, zip(), hook]);
    await cloud.applied();
    const unpacked = Object.entries(unzipSync(await download(cloud, 'app.zip')));
    expect(unpacked.map(([name, bytes]) => [name, Buffer.from(bytes).toString()])).toEqual(names.map((n) => [n, n]));

    cpSync(join(cloud.folder, 'public'), join(cloud.folder, 'moved'), { recursive: true });
    declareSite(cloud, [bucket, zip(), hook], { filesets: { site: { folder: 'moved' } } });
    const file = join(cloud.folder, 'moved/index.js');
    utimesSync(file, 1, 1);
    chmodSync(file, 0o600);
    expect(await changes(cloud)).toEqual([]);
    chmodSync(file, 0o700);
    expect(await changes(cloud)).toEqual(['update zip', 'update hook']);
  });

  test('has its files named by the plan: the top level first, and all under -v', async () => {
    const cloud = await openSite([...numbered(30).map((name) => `deps/${name}`), 'key.json'], [bucket, zip()]);
    const planned = async (...flags: string[]) =>
      (await cloud.run(['plan', 'playbook.yaml', ...flags])).stdout.replace(/\s+/g, ' ');
    expect(await planned()).toMatch(/in the archive: key.json, deps\/p0000.html, .* and 11 more/);
    expect(await planned('-v')).toContain('deps/p0029.html');
  });

  test.each([
    [{}, 'has no file'],
    ['public', 'must be a map'],
    [{ '../a': 'public/a' }, "can't be a name"],
    [{ a: 'public/a', 'a/b': 'public/a' }, 'has both'],
    [{ a: 7 }, 'has no path'],
    [{ a: '../a' }, 'leads outside'],
    [{ a: 'public/none' }, 'does not exist'],
    [{ a: 'token' }, 'contains an auth token'],
    [{ a: '{{ steps.bucket.resource.id }}' }, "can't wait"],
    [{ token: 'token', ...Object.fromEntries([...'abcde'].map((name) => [name, 'large'])) }, 'larger than 256 MiB'],
  ])('%j is refused', async (archive, text) => {
    const cloud = await openSite(['a'], [bucket, zip(archive)]);
    cloud.writeText('token', TOKEN);
    cloud.writeText('large', '');
    truncateSync(join(cloud.folder, 'large'), 2 ** 26);
    const { code, failure } = await cloud.fail(['plan', 'playbook.yaml']);
    expect([code, ...failure.diagnostics.map(({ detail }) => detail)]).toEqual([3, expect.stringContaining(text)]);
  });
});

test('a module uploads its own fileset, a given one and its own file, each from the right folder', async () => {
  const cloud = await openSite(
    ['a'],
    [bucket, { step: 'web', use: './web/site.yaml', with: { given: '{{ filesets.site }}' } }],
  );
  cloud.writeText('web/public/a', "the module's");
  const workflow = [
    { ...pages({ name: 'given' }, 'workload.given'), step: 'given' },
    { ...pages({ name: 'own' }), step: 'own' },
    { step: 'plain', action: OBJECTS, input: { bucket: 'acme-site', name: 'plain', file: 'public/a' } },
  ];
  declareSite(cloud, workflow, { inputs: { given: { type: 'object' } }, defaults: undefined }, 'web/site.yaml');
  await cloud.applied();
  const contents = await Promise.all(['given', 'own', 'plain'].map((name) => download(cloud, name)));
  expect(contents.map(String)).toEqual(['a', "the module's", "the module's"]);
  remove(cloud, 'public');
  expectExit(await destroyAll(cloud), 0);
  expect(cloud.writes.at(-1)).toBe('DELETE /storage/v1/b/acme-site');
});

describe('allow_paths', () => {
  async function beside(allowed: readonly string[], site: object = {}, step: object = zip()) {
    const cloud = await openProject();
    cloud.writeText('.git/HEAD', '');
    for (const name of ['code/a.js', 'code/.env', 'code/.hidden.yaml', 'other/b.js']) cloud.writeText(name, 'a: 1');
    cloud.writeText('infra.yaml', yamlText({ allow_paths: allowed }));
    declareSite(cloud, [bucket, step], { filesets: { site: { folder: '../code', ...site } } }, 'infra/app.yaml');
    return cloud;
  }
  const outcome = async (cloud: Cloud, ...flags: readonly string[]) => {
    const { code, stderr } = await cloud.run(['plan', 'infra/app.yaml', ...flags]);
    return code === 0 ? 'planned' : `${code} ${stderr.replace(/\s+/g, ' ')}`;
  };

  test('opens a folder beside the playbooks, also for a stored plan, but not under --untrusted', async () => {
    const cloud = await beside(['./code/']);
    expect(await outcome(cloud, '--untrusted')).toMatch(/^3 .*leads outside/);
    expect(await outcome(cloud, '--untrusted', '--allow-path', 'code')).toBe('planned');
    const { plan } = await cloud.planOf('infra/app.yaml');
    expect(stepAt(plan, 'zip').input['archive']).toEqual({ 'a.js': '../code/a.js' });
    expectExit(await cloud.run(['apply', '--confirm', plan.digest ?? '']), 0);
  });

  test('comes from --rules-from, and means the folders of this checkout', async () => {
    const cloud = await beside(['other']);
    cloud.writeText('.rules/infra.yaml', 'allow_paths: [code]');
    expect(await outcome(cloud, '--rules-from', '.rules/infra.yaml')).toBe('planned');
    cloud.writeText('infra.yaml', 'allow_paths: [code]');
    cloud.writeText('.rules/infra.yaml', 'allow_paths: [other]');
    expect(await outcome(cloud, '--rules-from', '.rules/infra.yaml')).toMatch(/^3 .*leads outside/);
  });

  test('opens no name that starts with a dot', async () => {
    const noDot = /^3 .*allows no name that starts with a dot/;
    expect(await outcome(await beside(['code'], { include: ['.env'] }))).toMatch(noDot);
    expect(await outcome(await beside(['code'], {}, zip({ a: '../code/.env' })))).toMatch(noDot);
    const cloud = await beside(['code']);
    declareSite(cloud, [bucket], { filesets: undefined, data: { a: '../code/.*.yaml' } }, 'infra/app.yaml');
    expect(await outcome(cloud)).toMatch(noDot);
  });

  test('opens no folder that has become a link to a hidden one', async () => {
    const cloud = await beside(['code']);
    remove(cloud, 'code');
    symlinkSync('.git', join(cloud.folder, 'code'));
    expect(await outcome(cloud)).toMatch(/^3 .*leads outside/);
  });

  test('takes only plain folders below infra.yaml', async () => {
    const cloud = await beside(['.', '..', '/srv', '.git', 'code/../..', 'code/.cache', 'code/*']);
    const { failure } = await cloud.fail(['plan', 'infra/app.yaml']);
    expect(codesOf(failure.diagnostics)).toEqual(Array(7).fill('CONFIG_INVALID'));
  });
});

test.each([
  ['filesets.site | hash', 1],
  ["filesets.site | combine({'b': 'public/a.html'}) | tojson | hash(8)", 1],
  ["filesets.site['a.html'] | hash", 1],
  ['filesets.site | list | hash', 0],
  ["'filesets' | hash", 0],
])("%s gets %i warning that it ignores the files' contents", async (expression, count) => {
  const step = { ...zip(), input: { ...zip().input, name: `{{ ${expression} }}.zip` } };
  const planned = await (await openSite(['a.html'], [bucket, step])).plan('--offline');
  expectExit(planned, 0);
  expect(planned.plan.diagnostics.filter(({ code }) => code === 'FILESET_HASHED')).toHaveLength(count);
});
