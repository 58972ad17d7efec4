import { LOG_FLAGS, OUTPUT_FLAGS, reworded } from '../../library/flags.ts';
import { writeImport } from '../../library/methods/import.ts';
import { SCOPE_FLAGS } from '../../library/run/cloud-scope.ts';
import type { CommandSpec } from '../command.ts';
import { withOutput } from '../with-output.ts';

export const command: CommandSpec = {
  operands: [],
  flags: [
    ...SCOPE_FLAGS,
    reworded('unmanaged', 'only the resources that no stack of the event log owns, of every kind'),
    ...LOG_FLAGS,
    'leaveOut',
    'fromTerraform',
    'live',
    ...OUTPUT_FLAGS,
    'out',
  ],
  examples: [
    'infra import --from organizations/123456789012 --credential reader --out org.yaml',
    'infra import --from projects/acme-dns-prod --credential reader --stack prod > dns.yaml',
    'infra import --from projects/acme-logs --kind storage.buckets --credential reader',
    'infra import --from projects/acme-shop --unmanaged --credential reader --stack prod > found.yaml',
    'infra import --from-terraform terraform.tfstate --live --credential reader --stack prod --out org.yaml',
    'infra import --provider yandex --folder b1gexamplefolder0001 --credential sandbox --stack gateway > gateway.yaml',
  ],
  run: withOutput('import', writeImport),
};
