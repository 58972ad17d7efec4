import { EXIT, type ExitCode } from '../../library/exit-codes.ts';
import { reworded } from '../../library/flags.ts';
import type { CommandSpec, Invocation } from '../command.ts';
import { SCHEMA_NAMES, schemaOf } from './schema/subjects.ts';

export const command: CommandSpec = {
  operands: [[`<${SCHEMA_NAMES.join('|')}>`, 'the file or output to describe']],
  flags: [
    'services',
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

async function printSchema({ host, operands: [subject = ''], flags }: Invocation): Promise<ExitCode> {
  host.stdout.write(
    await schemaOf(
      subject,
      flags.services.flatMap((names) => names.split(',')),
    ),
  );
  return EXIT.done;
}
