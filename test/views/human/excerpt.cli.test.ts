import { describe, expect, test } from 'vitest';
import { HEAD, plan, step } from '../../support/scenes/offline-plan.ts';

describe("an error's source line", () => {
  const misspelt = HEAD + step(' { name: projects/acme-shop/topics/orders, lables: { team: web } }');

  test.each(['\n', '\r\n'])('has a caret under the column, with lines that end in %j', async (ending) => {
    const { stderr } = await plan({ 'p.yaml': misspelt.replaceAll('\n', ending) });
    expect(stderr).toContain(
      `  --> p.yaml:6:54
  6 |     input: { name: projects/acme-shop/topics/orders, lables: { team: web } }
    |                                                      ^
`,
    );
  });

  test('is not in the JSON', async () => {
    const { stdout } = await plan({ 'p.yaml': misspelt }, '--format', 'json');
    expect(JSON.parse(stdout).diagnostics[0].source).toEqual({ file: 'p.yaml', line: 6, column: 54 });
    expect(stdout).not.toContain('team: web');
  });

  test('comes from the data file that has the value, without the values that the error does not quote', async () => {
    const project = step(' { project_id: "{{ data.shop.id }}" }', 'google.cloudresourcemanager.projects.ensure');
    const { stderr } = await plan({
      'p.yaml': `${HEAD}data: { shop: data/shop.yaml }\n${project}`,
      'data/shop.yaml': '{ owner: ann, id: Acme_Shop }\n',
    });
    expect(stderr).toContain('  1 | { owner: …, id: Acme_Shop }\n    |                 ^\n');
  });

  test('is cut around the caret where it is too long', async () => {
    const long = misspelt.replace('orders,', `orders${'x'.repeat(150)},`);
    const [line = '', caret = ''] = (await plan({ 'p.yaml': long })).stderr
      .split('\n')
      .filter((one) => / \| /.test(one));
    expect(line.length).toBeLessThanOrEqual(100);
    expect(line.slice(caret.indexOf('^'))).toMatch(/^lables/);
  });

  test('is whole, and alone, for a misspelt input of a project that enables Secret Manager', async () => {
    const { stderr } = await plan({
      'p.yaml': `${HEAD}workflow:
  - step: project
    use: infra/project
    with:
      projcet: acme-shop
      parent: organizations/123456789012
      billing_account: 0A1B2C-3D4E5F-6A7B8C
      services: [run, secretmanager]
`,
    });
    expect(stderr).toContain('7 |       projcet: acme-shop\n');
    expect(stderr.match(/ --> /g)).toHaveLength(1);
  });
});

// biome-ignore-start lint/suspicious/noTemplateCurlyInString: this is Terraform's syntax
test("Terraform's interpolation gets a pointer, with or without an error", async () => {
  const refused = await plan({ 'p.yaml': HEAD + step('\n      name: ${var.topic}') });
  expect(refused.stderr).toContain('A template is written "{{ workload.name }}"');
  const bucket = step(
    '\n      name: projects/acme-shop/serviceAccounts/app-one@acme-shop.iam.gserviceaccount.com\n      description: For ${var.team}',
    'google.iam.serviceAccounts.ensure',
  );
  expect((await plan({ 'p.yaml': HEAD + bucket })).stdout).toContain('A template is written "{{ workload.name }}"');
});
// biome-ignore-end lint/suspicious/noTemplateCurlyInString: this is Terraform's syntax

test('one mistake in a looped module has one heading, however many elements it stops', async () => {
  const apps = [...'abcdefghij'].map((name) => `${name}: { ${name}${name}: 1 }`).join(', ');
  const files = {
    'p.yaml': `${HEAD}workload: { apps: { ${apps} } }
workflow:
  - step: app
    use: ./app.yaml
    loop: { in: "{{ workload.apps }}", iterator: app }
    with: { team: "{{ workload.apps[iter.app.key].team }}" }
`,
    'app.yaml': `${HEAD}inputs: { team: { type: string } }\n${step(' { name: "projects/acme-shop/topics/{{ workload.team }}" }')}`,
  };
  const { stderr } = await plan(files);
  expect(stderr.match(/error\[/g)).toHaveLength(1);
  expect(stderr).toContain(`  also at this place:
    workload.apps.b has no "team".
    workload.apps.c has no "team".
    workload.apps.d has no "team".
    workload.apps.e has no "team".
    … and 5 more (--format json lists them all)

10 errors`);
  expect(JSON.parse((await plan(files, '--format', 'json')).stdout).diagnostics).toHaveLength(10);
});
