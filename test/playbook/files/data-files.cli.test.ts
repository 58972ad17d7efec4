import { readdirSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { expectExit, ORG } from '../../support/cloud/google.ts';
import { enable, grant, project } from '../../support/cloud/playbooks.ts';
import { addressesOf, errorsIn, errorsOf, evaluate, openPlaybook, SHARED } from '../../support/scenes/language.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const loop = { in: '{{ data.p }}', iterator: 'p' };
const project_id = '{{ iter.p.key }}';
const optional = (key: string, otherwise: string) => `{{ iter.p.value.${key} | default(${otherwise}) }}`;
const steps = [
  project(
    'p',
    { project_id, parent: '{{ iter.p.value.parent }}', labels: optional('labels', '{}') },
    { protect: optional('protect', 'true') },
    { loop },
  ),
  { ...enable('s', { project_id, services: "{{ ['iam.googleapis.com'] + iter.p.value.apis | default([]) }}" }), loop },
  { ...grant('g', { project_id, roles: optional('iam', '{}') }), loop },
  {
    ...grant('u', { project_id, role: 'roles/viewer', member: 'user:{{ iter.u }}' }),
    loop: [loop, { in: optional('users', '[]'), iterator: 'u' }],
  },
];
const PARENT = `parent: ${ORG}\n`;
const withFile = (text: string, name = 'acme-web') => ({
  steps,
  data: { p: 'd/*.yaml' },
  files: { 'd/acme-good.yaml': PARENT, [`d/${name}.yaml`]: text },
});

test('a pattern or a list gives a map by file name, and a path gives the content', async () => {
  const files = { 'd/a.yaml': 'n: 0123', 'd/b.json': '[2]', 'd/e/c.yml': 'no' };
  const data = { all: 'd/**/*', list: ['d/a.yaml', 'd/?.yaml', 'd/e/*.yml'], one: 'd/b.json' };
  const cloud = await openPlaybook({ files, data, workload: { n: '{{ data.all.a.n }}' } });
  const a = { n: '0123' };
  expect(await evaluate(cloud, '[data, workload.n]')).toEqual([
    { all: { a, b: [2], c: 'no' }, list: { a, c: 'no' }, one: [2] },
    '0123',
  ]);
});

test.each([
  ['none/*.yaml', 'No file matches none/*.yaml'],
  [['d/*.yaml', 'none/*.yaml'], 'No file matches'],
  ['none.yaml', 'none.yaml does not exist'],
  ['d/a.*', 'two files with the name "a"'],
  ['d/*.txt', 'not a .yaml'],
  ['{{ workload.x }}.yaml', "can't be a template"],
  [[], 'must be a string'],
])('data: %j is refused', async (p, expected) => {
  expect(await errorsOf({ data: { p }, files: { 'd/a.yaml': '1', 'd/a.json': '1', 'd/b.txt': '1' } })).toContain(
    expected,
  );
});

test('a JSON file that starts with a comment is refused, and not read as one text', async () => {
  const files = { 'p.json': '// exported\n{"a":1}\n' };
  expect(await errorsOf({ data: { p: 'p.json' }, files })).toContain('p.json starts with a comment');
});

test('a large JSON file gives the values and the errors of a small one', async () => {
  const web = `"acme-web": { "parent": "${ORG}", "ids": [9007199254740993, 1.0, 2],\n "apis": ["no api"] }`;
  const small = (text: string, padding = '') => ({
    data: { p: 'p.json' },
    files: { 'p.json': `\uFEFF{\r\n${text} }${padding}` },
  });
  const large = (text: string) => small(text, ' '.repeat(300_000));
  expect(await evaluate(await openPlaybook(large(web)), "data.p['acme-web'].ids")).toEqual([
    '9007199254740993',
    '1.0',
    2,
  ]);
  for (const text of [web, web.replace('parent', 'parents'), `${web}, ${web}`]) {
    const errors = await errorsOf({ ...large(text), steps });
    expect(errors).toMatch(/p\.json:[23]/);
    expect(errors).toBe(await errorsOf({ ...small(text), steps }));
  }
});

test('a file over the size limit is refused', async () => {
  const cloud = await openPlaybook(withFile(PARENT));
  truncateSync(join(cloud.folder, 'd/acme-web.yaml'), 65 * 1024 * 1024);
  expect(await errorsIn(cloud)).toContain('64 MiB');
});

test.each(['OUT/a.yaml', 'OUT/*.yaml', 'folder/*.yaml', 'link.yaml', 'l*.yaml', '*/a.yaml'])(
  '%s needs --allow-path',
  async (path) => {
    const outside = temporaryFolder();
    writeFileSync(join(outside, 'a.yaml'), 'n: 1');
    const cloud = await openPlaybook({ data: { p: path.replace('OUT', relative(temporaryFolder(), outside)) } });
    symlinkSync(outside, join(cloud.folder, 'folder'));
    symlinkSync(join(outside, 'a.yaml'), join(cloud.folder, 'link.yaml'));
    expect(await errorsIn(cloud)).toMatch(/outside the playbook's folder.*allow_paths.*--allow-path/s);
    expect(await evaluate(cloud, 'data.p | length', '--allow-path', outside)).toBe(1);
  },
);

test.each([
  ['# web\n\nparent: folder/1', '3:9 INVALID_VALUE'],
  ['parnt: x', '1:1 TEMPLATE_UNDEFINED'],
  ['parent: "{{ workload.x }}"', '1:9 TEMPLATE_INVALID'],
  [PARENT + PARENT, '2:1 DUPLICATE_KEY'],
  [`${PARENT}labels:\n  a: ok\n  b: Not OK`, '4:6 INVALID_VALUE'],
  [`${PARENT}protect: maybe`, '2:10 INVALID_VALUE'],
  [`${PARENT}apis:\n  - run.googleapis.com\n  - Cloud Run`, '4:5 INVALID_VALUE'],
  [`${PARENT}apis: run.googleapis.com`, '2:7 TEMPLATE_INVALID'],
  [`${PARENT}iam:\n  user:a@acme.example: [roles/viewer, viewer]`, '3:39 INVALID_VALUE'],
  [`${PARENT}iam:\n  a@acme.example: [roles/viewer]`, '3:3 INVALID_VALUE'],
  [`${PARENT}iam:\n  roles/viewer: [user:a@acme.example]`, '3:17 INVALID_VALUE'],
  [`${PARENT}users: [a@acme.example, nobody]`, '2:25 INVALID_VALUE'],
  [`${PARENT}users: nobody`, '2:8 INVALID_VALUE'],
])('a fault in %j is reported in the file, at %s', async (text, expected) => {
  expect((await errorsOf(withFile(text))).split('\n')).toEqual([
    expect.stringContaining(`d/acme-web.yaml:${expected}`),
  ]);
});

test("a fault in a file's name is reported at that file", async () => {
  expect(await errorsOf(withFile(PARENT, 'Bad_Id'))).toContain('d/Bad_Id.yaml:1:1 INVALID_VALUE');
});

test('a confirmation reads the files again', async () => {
  const cloud = await openPlaybook(withFile(PARENT));
  const { plan } = await cloud.plan();
  const text = cloud.readText('d/acme-web.yaml');
  rmSync(join(cloud.folder, 'd/acme-web.yaml'));
  expectExit(await cloud.run(['apply', 'playbook.yaml', '--confirm', plan.digest ?? '']), 5);
  expectExit(await cloud.run(['apply', '--confirm', plan.digest ?? '']), 5);
  cloud.writeText('d/acme-web.yaml', text);
  expectExit(await cloud.run(['apply', '--confirm', plan.digest ?? '']), 0);
  expect(JSON.stringify(cloud.state.projects)).toContain('acme-web');
});

test('a stored plan omits a file that contains a secret', async () => {
  const cloud = await openPlaybook(withFile(`${PARENT}password: hunter2-hunter2`));
  await cloud.plan();
  const [stored] = readdirSync(join(cloud.folder, '.infra/plans'));
  expect(cloud.readText(`.infra/plans/${stored}`)).not.toContain('hunter2');
});

test('the step name data is reserved only in a playbook that has data', async () => {
  const named = [
    { ...SHARED, step: 'data' },
    project('p', { project_id: 'acme-web', parent: '{{ data.result.resource.name }}' }),
  ];
  expect(await addressesOf({ steps: named })).toEqual(['data', 'p']);
  expect(await errorsOf({ ...withFile(PARENT), steps: named })).toContain('can\'t be named "data"');
});
