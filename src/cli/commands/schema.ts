import { failure } from '../../core/diagnostics.ts';
import { RESULT_SCHEMAS } from '../../core/documents/schemas/results.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { EXIT, type ExitCode } from '../../library/exit-codes.ts';
import { reworded } from '../../library/flags.ts';
import type { DocsRequest } from '../../library/wiring/field-descriptions.ts';
import type { CommandSpec, Invocation } from '../command.ts';
import { docsRequest } from '../output/print-result.ts';
import { convert, schemaText } from './schema/convert.ts';
import { configSchemaText, playbookSchemaText } from './schema/playbook.ts';

const SUBJECTS = new Map<string, (services: readonly string[], docs?: DocsRequest) => string | Promise<string>>([
  ['playbook', playbookSchemaText],
  ['config', configSchemaText],
  ['policy', async () => (await import('./schema/policy.ts')).policySchemaText()],
  ...Object.entries(RESULT_SCHEMAS).map(
    ([name, schema]) => [name, () => schemaText(`infra ${name}`, convert(schema))] as const,
  ),
]);
const SCHEMA_NAMES = [...SUBJECTS.keys()];

export const command: CommandSpec = {
  operands: [[`<${SCHEMA_NAMES.join('|')}>`, 'the file or output to describe']],
  flags: [
    'services',
    'docs',
    { ...reworded('format', 'the output format'), unset: 'json', choices: ['json'] },
    reworded('color', 'no colour'),
  ],
  examples: [
    'infra schema playbook > infra.schema.json',
    'infra schema playbook --service spanner > infra.schema.json',
    'infra schema plan',
  ],
  run: printSchema,
};

async function printSchema(invocation: Invocation): Promise<ExitCode> {
  const { host, operands, flags } = invocation;
  const services = flags.services.flatMap((names) => names.split(','));
  host.stdout.write(await schemaOf(operands[0] ?? '', services, docsRequest(invocation)));
  return EXIT.done;
}

/** The text of a JSON Schema. `services` are the Google services that the playbook's schema describes in full. */
async function schemaOf(subject: string, services: readonly string[], docs?: DocsRequest): Promise<string> {
  const textOf = SUBJECTS.get(subject);
  if (textOf === undefined)
    throw failure(
      'USAGE',
      `infra schema ${subject}: the schemas are ${SCHEMA_NAMES.join(', ')}.`,
      didYouMean(subject, SCHEMA_NAMES),
    );
  if (subject !== 'playbook' && (services.length > 0 || docs))
    throw failure(
      'USAGE',
      `${docs ? '--docs' : '--service'} has no meaning for infra schema ${subject}.`,
      'use it with infra schema playbook',
    );
  return textOf(services, docs);
}
