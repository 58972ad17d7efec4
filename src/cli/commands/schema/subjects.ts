import { failure } from '../../../core/diagnostics.ts';
import { didYouMean } from '../../../core/text/nearest.ts';
import { convert, schemaText } from './convert.ts';
import { configSchemaText, playbookSchemaText } from './playbook.ts';
import { RESULT_SCHEMAS } from './results.ts';

const SUBJECTS = new Map<string, (services: readonly string[]) => string | Promise<string>>([
  ['playbook', playbookSchemaText],
  ['config', configSchemaText],
  ['policy', async () => (await import('./policy.ts')).policySchemaText()],
  ...Object.entries(RESULT_SCHEMAS).map(
    ([name, schema]) => [name, () => schemaText(`infra ${name}`, convert(schema))] as const,
  ),
]);
export const SCHEMA_NAMES = [...SUBJECTS.keys()];

/** The text of a JSON Schema. `services` are the Google services that the playbook's schema describes in full. */
export async function schemaOf(subject: string, services: readonly string[]): Promise<string> {
  const textOf = SUBJECTS.get(subject);
  if (textOf === undefined)
    throw failure(
      'USAGE',
      `infra schema ${subject}: the schemas are ${SCHEMA_NAMES.join(', ')}.`,
      didYouMean(subject, SCHEMA_NAMES),
    );
  if (subject !== 'playbook' && services.length > 0)
    throw failure(
      'USAGE',
      `--service has no meaning for infra schema ${subject}.`,
      'use it with infra schema playbook',
    );
  return textOf(services);
}
