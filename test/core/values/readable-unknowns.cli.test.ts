import { expect, it } from 'vitest';
import { backend, proxy, publisher, refuse, shop, URI } from '../../support/scenes/late-values.ts';

const COMPUTED = '(known after apply: from backend.resource.uri)';

async function planOf(value: string, outputs = '') {
  const cloud = await shop(backend(), proxy(value));
  cloud.writeText('playbook.yaml', cloud.readText('playbook.yaml') + outputs);
  return async (...flags: string[]) => (await cloud.run(['plan', 'playbook.yaml', '--offline', ...flags])).stdout;
}

it.each([
  [`https://scans.example/{{ ${URI} | basename }}/run`, `https://scans.example/${COMPUTED}/run`],
  [`{{ 'a/' ~ (${URI} | lower) ~ '/' ~ (1 + 1) }}`, `a/${COMPUTED}/2`],
  [`{{ ${URI} }}?x={{ ${URI} | length }}`, `(known after apply: backend.resource.uri)?x=${COMPUTED}`],
  [`{{ ${URI} | upper }}`, COMPUTED],
])('a plan shows the text around the unknown parts of %s, and no hash', async (value, shown) => {
  const text = await (await planOf(value))();
  expect(text).toContain(shown);
  expect(text).not.toContain('expression');
});

it("-v adds the expression's hash, and JSON keeps the placeholder", async () => {
  const plan = await planOf(`https://scans.example/{{ ${URI} | basename }}/run`);
  expect(await plan('-v')).toMatch(/example\/\(known after apply: backend\.resource\.uri, expression \w{8}\)\/run/);
  expect(await plan('--format', 'json')).toMatch(
    /"https:\(known after apply: backend\.resource\.uri, expression \w{8}\)"/,
  );
});

it('an output shows its text too, unless that has a password', async () => {
  const host = `{{ ${URI} | basename }}`;
  const plan = await planOf(
    'x',
    `outputs:\n  url: "https://${host}/run"\n  dsn: "postgres://app:k7q2m9x4w8@${host}"\n`,
  );
  const text = await plan();
  expect(text).toContain(`https://${COMPUTED}/run`);
  expect(text).not.toMatch(/k7q2m9x4w8|expression/);
});

it("nor has a grant's subject or danger the hash, or an output that a failed apply leaves unknown", async () => {
  const member = 'serviceAccount:{{ steps.backend.resource.template.serviceAccount | lower }}';
  const cloud = await shop(backend(), publisher(member));
  const outputs = `outputs:\n  host: "{{ ${URI} | basename }}"\n  name: "{{ steps.backend.resource.name }}"\n`;
  cloud.writeText('playbook.yaml', cloud.readText('playbook.yaml') + outputs);
  const planned = (await cloud.run(['plan', 'playbook.yaml'])).stdout;
  expect(planned).toContain('gains');
  expect(planned).not.toContain('expression');
  refuse(cloud, 'POST', '/services');
  const { stdout } = await cloud.run([
    'apply',
    'playbook.yaml',
    '--confirm',
    await cloud.digestOf('apply playbook.yaml'),
  ]);
  expect(stdout).toContain(`host  ${COMPUTED}`);
  expect(stdout).toContain('name  (known after apply: backend.resource.name)');
});
