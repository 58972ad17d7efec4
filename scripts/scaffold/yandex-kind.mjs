// Writes a Yandex kind with labels, its Terraform file, its example, its commands in the fake `yc`, and the test of its life.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadSource, root } from '../build/load-source.ts';
import { fail, writeFiles } from './write-files.mjs';

const EXAMPLES = 'src/providers/yandex/describe/examples.yaml';
const COMMANDS = 'src/emulator/yc/commands.ts';
const READ_ONLY = 'src/emulator/yc/services/read-only-kinds.ts';
const UNDECLARABLE = 'src/providers/yandex/yc/undeclarable-kinds.ts';

const { ACTIONS, GETTABLE_KINDS, kindName } = await loadSource(`
export { ACTIONS, kindName } from './src/providers/yandex/actions.ts';
export { GETTABLE_KINDS } from './src/providers/yandex/yc/undeclarable-kinds.ts';
`);

const [, , name] = process.argv;
const [, service, short] = name.split('.');
if (ACTIONS.has(`${name}.ensure`)) fail(`${name} is already in src/providers/yandex/kinds.`);

// A kind that reports list already keeps its name, since `ignore` entries have its URNs.
const listed = GETTABLE_KINDS.find((one) => kindName(one) === name);
const {
  kind = `${service}_${short}`,
  noun = short.replaceAll('_', ' '),
  plural = `${noun}s`,
  command = [service, short.replaceAll('_', '-')],
  types: [type, ...otherTypes] = [`yandex_${service}_${short}`],
  lacksImport,
  lacksOperations,
} = listed ?? {};
const words = command.join(' ');
const stem = kind.replaceAll('_', '-');
const variable = kind.replace(/_(.)/g, (_, letter) => letter.toUpperCase());
const testPath = `test/providers/yandex/kinds/${stem}.cli.test.ts`;
const read = (path) => readFileSync(join(root, path), 'utf8');

writeFiles(
  {
    [`src/providers/yandex/kinds/${stem}.ts`]: kindText(),
    [`src/providers/yandex/terraform/kinds/${stem}.ts`]: terraformText(),
    [`src/emulator/yc/services/${stem}.ts`]: fakeText(),
    [testPath]: testText(),
  },
  {
    [EXAMPLES]: `${read(EXAMPLES)}\n${name}: { name: example }\n`,
    [COMMANDS]: withCommandsListed(),
    ...(listed && { [READ_ONLY]: read(READ_ONLY).replace(`  '${words}',\n`, '') }),
  },
);
if (listed) console.log(`next: remove the row of "${words}" from ${UNDECLARABLE}`);
console.log(`next: state its roles in src/providers/yandex/kinds/${stem}.ts, which does not compile without them`);
console.log('next: give the kind its fields, and fill in the tables of docs/maintainers/adding-a-yandex-kind.md');
console.log(`next: npx vitest run ${testPath}`);

function kindText() {
  return `import * as z from 'zod/mini';
import { DESCRIPTION, defineKind } from '../define-kind.ts';
import { base } from '../yc/response-schemas.ts';

export const ${variable} = defineKind({
  kind: '${kind}',
  service: '${service}',
  command: ${JSON.stringify(command)},
  noun: '${noun}',
  plural: '${plural}',
  data: 'lost',
  // Look up the service's roles in Yandex's reference. If an auditor can't read the kind, it needs the service's viewer.
  // roles: { read: 'auditor', prefixes: ['${command[0]}'] },
  fields: [DESCRIPTION],
  requests: { replacesLabels: true${lacksOperations ? ', lacksOperations: true' : ''} },
  row: z.object(base),
  live: ({ description }) => ({ fields: { description } }),
});
`;
}

function terraformText() {
  const keys = [
    `type: '${type}'`,
    ...(otherTypes.length > 0 ? [`otherTypes: { ${otherTypes.map((other) => `${other}: {}`).join(', ')} }`] : []),
    ...(lacksImport ? ['lacksImport: true'] : []),
  ];
  return `import type { TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = { ${keys.join(', ')} };
`;
}

function fakeText() {
  return `import { serviceCommands } from './define.ts';

export const ${variable}Commands = serviceCommands({
  words: '${words}',
  noun: '${noun[0].toUpperCase()}${noun.slice(1)}',
  idPrefix: 'abc',${lacksOperations ? '\nlacksOperations: true,' : ''}
});
`;
}

/** Biome sorts the imports. */
function withCommandsListed() {
  const listedLast = '  ...otherCommands,\n';
  const text = read(COMMANDS).replace(listedLast, `  ...${variable}Commands,\n${listedLast}`);
  return `import { ${variable}Commands } from './services/${stem}.ts';\n${text}`;
}

function testText() {
  return `import { expect, test } from 'vitest';
import { census, declareServices, destroy, edited, openServices, type Steps, settled, theOne } from '../../../support/yandex-services/steps.ts';

const STEPS: Steps = { example: ['${service}.${short}', { name: 'example' }] };

test('it is created, edited in place, and destroyed', async () => {
  const cloud = await openServices(STEPS);
  declareServices(cloud, edited(STEPS, { example: { description: 'edited' } }));
  await settled(cloud);
  expect(theOne(cloud, '${words}').row).toMatchObject({ name: 'example', description: 'edited' });
  expect(await destroy(cloud)).toMatchObject({ code: 0 });
  expect(census(cloud)).toEqual({});
});
`;
}
