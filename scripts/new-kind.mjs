// npm run new:kind -- google.<service>.<kind>: writes the kind's file, test and fixture, and updates docs/actions.md.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { stringify } from 'yaml';
import { loadSource, root } from './load-source.mjs';

// One of the projects in which test/cli/google/curated-kinds.test.ts applies every kind's example.
const PROJECT = 'acme-data';
const ORGANIZATION = '123456789012';
const IDS = {
  project: PROJECT,
  parent: `projects/${PROJECT}`,
  organization: ORGANIZATION,
  location: 'europe-west1',
  region: 'europe-west1',
  zone: 'europe-west1-b',
};

const [, name, service] = /^google\.((\w+)(?:\.\w+)+)$/.exec(process.argv[2] ?? '') ?? [];
if (name === undefined) fail('Usage: npm run new:kind -- google.<service>.<kind>, such as google.pubsub.schemas');

const { ACTIONS, GENERIC_KINDS, kindNames, showPattern, didYouMean } = await loadSource(`
export { didYouMean } from './src/core/text/nearest.ts';
export { ACTIONS, GENERIC_KINDS } from './src/providers/google/actions.ts';
export { kindNames } from './src/providers/google/generic/model/collections.ts';
export { showPattern } from './src/providers/google/tables/names.ts';
`);

if (ACTIONS.has(`google.${name}.ensure`) || GENERIC_KINDS.refinements.some(({ kind }) => kind === name))
  fail(`google.${name} already has a file in src/providers/google/services.`);
const kind = GENERIC_KINDS.named(name);
const collections = kind?.api.collections().filter(({ type }) => type !== undefined) ?? [];
if (collections.length === 0)
  fail(
    `The API tables have no writable kind ${name}; ${didYouMean(name, kindNames(service)) ?? 'infra explain google.<service> lists the kinds'}`,
  );

const collection = collections.find(({ pattern }) => pattern.startsWith('projects/')) ?? collections[0];
const stem = `${service}-${kind.noun.replaceAll(' ', '-')}`;
const rules = firstRules(collection);
const files = {
  [`src/providers/google/services/${service}/${stem}.ts`]: kindText(),
  [`test/providers/google/services/${service}/${stem}.test.ts`]: testText(),
  [`fixtures/kinds/${stem}.yaml`]: fixtureText(),
};
const paths = Object.keys(files);
for (const path of paths) if (existsSync(join(root, path))) fail(`${path} already exists.`);
for (const path of paths) {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), files[path]);
  console.log(`wrote ${path}`);
}
spawnSync(process.execPath, ['node_modules/@biomejs/biome/bin/biome', 'format', '--write', paths[0], paths[1]], {
  cwd: root,
});
spawnSync(process.execPath, ['scripts/docs.mjs'], { cwd: root, stdio: 'inherit' });
console.log(`next: npx vitest run ${paths[1]}`);

function fail(message) {
  console.error(message);
  process.exit(1);
}

function firstRules({ pattern, parentPattern, create }) {
  const idOf = (key) => IDS[key] ?? 'example';
  if (create !== undefined && create.carries === undefined) {
    const parent = showPattern(parentPattern).replace(/\{(\w+)\}/g, (_, key) => idOf(key));
    return { naming: { foundBy: ['displayName'] }, example: { parent, displayName: 'Example' } };
  }
  const template = showPattern(pattern).replace(/\{\w+\}$/, '{name}');
  return {
    naming: { templates: template },
    example: Object.fromEntries((template.match(/(?<=\{)\w+/g) ?? []).map((key) => [key, idOf(key)])),
  };
}

function kindText() {
  return `import { refine } from '../../generic/model/refine.ts';

export const refinement = refine('${name}', ${JSON.stringify({ noun: kind.noun, ...rules }, null, 2)});
`;
}

function testText() {
  return `import { it } from 'vitest';
import { expectLifecycle } from '../../../../support/kind-lifecycle.ts';

it('is created, planned again without a change, and destroyed', async () => {
  await expectLifecycle('${stem}');
});
`;
}

function fixtureText() {
  const step = (label, action, input) => ({
    step: label,
    tool: { kind: 'provider', action: `google.${action}`, input },
  });
  return stringify({
    apiVersion: 'infra/v1',
    kind: 'Playbook',
    metadata: { name: stem },
    defaults: { provider: 'google', stack: 'example', reconcile: 'enforce', protect: false },
    workflow: [
      step('project', 'cloudresourcemanager.projects.ensure', {
        project_id: PROJECT,
        parent: `organizations/${ORGANIZATION}`,
      }),
      step('billing', 'cloudbilling.projects.link', { project_id: PROJECT, billing_account: '0A1B2C-3D4E5F-6A7B8C' }),
      step('api', 'serviceusage.services.enable', { project_id: PROJECT, service: `${service}.googleapis.com` }),
      step('example', `${name}.ensure`, rules.example),
    ],
  });
}
