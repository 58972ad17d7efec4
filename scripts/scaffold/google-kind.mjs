// Writes a Google kind's rules, test and fixture.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { loadSource, root } from '../build/load-source.ts';
import { fail, writeFiles } from './write-files.mjs';

// One of the projects in which test/providers/google/curated-kinds.cli.test.ts applies every kind's example.
const PROJECT = 'acme-data';
const ORGANIZATION = '123456789012';
/** Each fails until the new kind has the rules that it asks for, or a reason for having none. */
const CLASSING_TESTS = {
  effects: 'test/providers/google/effects-of-every-kind.test.ts',
  dangers: 'test/providers/kit/dangers-of-every-kind.test.ts',
};
const IDS = {
  project: PROJECT,
  parent: `projects/${PROJECT}`,
  organization: ORGANIZATION,
  location: 'europe-west1',
  region: 'europe-west1',
  zone: 'europe-west1-b',
};

const name = process.argv[2].replace('google.', '');
const [service] = name.split('.');

const { ACTIONS, GENERIC_KINDS, RULE_BOOK, SMALL_SERVICES, kindNames, showPattern, didYouMean } = await loadSource(`
export { didYouMean } from './src/core/text/did-you-mean.ts';
export { ACTIONS, GENERIC_KINDS, RULE_BOOK } from './src/providers/google/actions.ts';
export { kindNames } from './src/providers/google/generic/model/collections.ts';
export { SMALL_SERVICES } from './src/providers/google/services/small-services.ts';
export { showPattern } from './src/providers/google/tables/names.ts';
`);

const folder = `src/providers/google/services/${service}`;
const TABLE = 'src/providers/google/services/small-services.ts';
const entry = Object.hasOwn(SMALL_SERVICES, service) ? SMALL_SERVICES[service] : undefined;
const known = GENERIC_KINDS.refinements.find(({ kind }) => kind === name);
if (ACTIONS.has(`google.${name}.ensure`) || known?.example !== undefined)
  fail(`google.${name} is already written out in ${entry === undefined ? folder : TABLE}.`);
const kind = GENERIC_KINDS.named(name);
const collections = kind?.api.collections().filter(({ type }) => type !== undefined) ?? [];
if (collections.length === 0)
  fail(
    `The API tables have no writable kind ${name}; ${didYouMean(name, kindNames(service)) ?? 'infra explain google.<service> lists the kinds'}`,
  );

const collection = collections.find(({ pattern }) => pattern.startsWith('projects/')) ?? collections[0];
const stem = `${service}-${kind.noun.replaceAll(' ', '-')}`;
const rules = firstRules(collection);
const testPath = `test/providers/google/services/${service}/${stem}.cli.test.ts`;
const hasTests = existsSync(join(root, testPath));
const created = {
  ...(known === undefined && entry === undefined && { [`${folder}/${stem}.ts`]: kindText() }),
  ...(!RULE_BOOK.services.some((one) => one.name === service) && { [`${folder}/${service}.ts`]: serviceText() }),
  ...(!hasTests && { [testPath]: testText() }),
  [`fixtures/kinds/${stem}.yaml`]: fixtureText(),
};
const edited = entry === undefined ? known !== undefined && withRulesAdded() : withEntryExtended();
writeFiles(created, {
  ...edited,
  ...(hasTests && { [testPath]: testText(readFileSync(join(root, testPath), 'utf8')) }),
});
for (const [key, path] of Object.entries(CLASSING_TESTS))
  console.log(`next: unless the kind has \`${key}\`, add them, or give the reason for having none in ${path}`);
console.log(`next: npx vitest run ${[testPath, ...Object.values(CLASSING_TESTS)].join(' ')}`);

/** The example has the full name, from which `infra explain` derives the short form. */
function firstRules({ pattern, parentPattern, create }) {
  const idOf = (key) => IDS[key] ?? 'example';
  const filled = (template) => template.replace(/\{(\w+)\}/g, (_, key) => idOf(key));
  const hasNaming = Object.keys(known?.naming ?? {}).length > 0;
  const noun = known?.noun === undefined && { noun: kind.noun };
  if (create !== undefined && create.carries === undefined) {
    const example = { parent: filled(showPattern(parentPattern)), displayName: 'Example' };
    return { ...noun, example, ...(!hasNaming && { naming: { foundBy: ['displayName'] } }) };
  }
  return { ...noun, example: { name: filled(showPattern(pattern)) } };
}

/** The members of `rules` as source, a line each. */
function ruleLines() {
  return Object.entries(rules)
    .map(([key, value]) => `\n${key}: ${JSON.stringify(value)},`)
    .join('');
}

/** The file that has the kind's rules already, with the new ones before them. */
function withRulesAdded() {
  const start = `refine('${name}', {`;
  for (const file of readdirSync(join(root, folder))) {
    const text = readFileSync(join(root, folder, file), 'utf8');
    if (text.includes(start)) return { [`${folder}/${file}`]: text.replace(start, () => start + ruleLines()) };
  }
  return fail(`google.${name} has computed rules in ${folder}. Add an example to them by hand.`);
}

/** The table of small services, with the new rules in the service's entry. */
function withEntryExtended() {
  const text = readFileSync(join(root, TABLE), 'utf8');
  const key = name.slice(service.length + 1);
  const opening = `\\n  ${service}: \\{`;
  const kinds = `${opening}[^]*?\\bkinds: \\{`;
  const after = (pattern, added) => ({ [TABLE]: text.replace(new RegExp(pattern), (found) => found + added) });
  if (known !== undefined) return after(`${kinds}[^]*?[ ']${key}'?: \\{`, ruleLines());
  const newKind = `\n'${key}': {${ruleLines()}\n},`;
  if (entry.kinds !== undefined) return after(kinds, newKind);
  return after(`${opening}(\\s*product: '[^']*',)?`, `\nkinds: {${newKind}\n},`);
}

function kindText() {
  return `import { refine } from '../../generic/model/kind-rules.ts';

export const refinement = refine('${name}', {${ruleLines()}
});
`;
}

function serviceText() {
  return `import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('${service}', { product: '${service}' });
`;
}

/** The kind's test file, with the test of its life after those that it has. Biome merges the imports. */
function testText(existing = '') {
  if (existing.includes(`expectLifecycle('${stem}')`)) return existing;
  const importOf = (word, from) =>
    new RegExp(`^import \\{[^}]*\\b${word}\\b`, 'm').test(existing) ? '' : `import { ${word} } from '${from}';\n`;
  const imports = importOf('it', 'vitest') + importOf('expectLifecycle', '../../../../support/kind-lifecycle.ts');
  const [heading] = /^(\/\/.*\n)*/.exec(existing);
  return `${heading}${imports}${existing.slice(heading.length)}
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
