import { Option } from 'commander';
import { diagnostic } from '../../core/diagnostics.ts';
import { FORMAT_VERSION } from '../../core/plan.ts';
import type { DoctorReport } from '../../core/reports.ts';
import { renderDoctor } from '../../views/human/doctor.ts';
import { doctorDocument } from '../../views/json/doctor.ts';
import { type CommandModule, text } from '../command.ts';
import { loadAllCatalogues } from '../compose/catalogues.ts';
import { type ExitCode, exitOfDiagnostics } from '../exit-codes.ts';
import { addExamples, addOutFlag, addOutputFlags, stackName } from '../flags.ts';
import { completeCommands, completeHints } from '../output/next-command.ts';
import { authorityOf } from '../project/authority.ts';
import { locate } from '../project/place.ts';
import { addConfigFlag, addLogFlags, addReadingFlags } from '../workflow/flags.ts';
import type { WorkflowCall } from '../workflow/types.ts';
import { withOutput } from '../workflow/workflow.ts';
import { checkCloud } from './doctor-cloud.ts';
import { type Finding, failed, ok } from './doctor-finding.ts';
import { checkLog } from './doctor-log.ts';

const OLDEST_NODE = 20;

export const doctorCommand: CommandModule = {
  configure(command) {
    command
      .addOption(new Option('--provider <family>', 'only this cloud').choices(['google', 'yandex']))
      .option('--from <scope>', 'check permissions on organizations/N, folders/N, projects/p, or a Yandex folder id')
      .option('--folder <id>', 'a folder of Yandex Cloud')
      .option('--stack <stack>', "use this stack's credential (stacks.<stack> in your config.yaml)", stackName);
    addConfigFlag(addReadingFlags(addLogFlags(command)));
    addOutFlag(addOutputFlags(command));
    addExamples(command, [
      'infra doctor',
      'infra doctor --provider google --credential admin --from organizations/123456789012',
      'infra doctor --provider yandex --stack gateway --format json',
    ]);
  },

  run: (host, invocation) => withOutput(host, 'doctor', invocation, doctor),
};

async function doctor(call: WorkflowCall): Promise<ExitCode> {
  const { host, flags, invocation, output } = call;
  await loadAllCatalogues();
  const place = await locate(host, flags, false);
  const { target } = authorityOf(flags, place, []);
  const only = text(invocation.options, 'provider');
  const providers = (['google', 'yandex'] as const).filter((name) => only === undefined || only === name);
  const findings: Finding[] = [checkNode(), ...(await checkLog(call, place, target))];
  for (const provider of providers) findings.push(...(await checkCloud(call, place, provider)));
  const report: DoctorReport = {
    format_version: FORMAT_VERSION,
    command: 'doctor',
    checks: findings.map(({ check }) => ({ ...check, detail: completeCommands(call, check.detail) })),
    diagnostics: [
      ...place.config.notices,
      ...findings.flatMap(({ why }) => (why === null ? [] : [completeHints(call, why)])),
    ],
  };
  await output.result({
    diagnostics: report.diagnostics,
    human: (options) => renderDoctor(report, options),
    document: () => doctorDocument(report),
  });
  return exitOfDiagnostics(report.diagnostics);
}

function checkNode(): Finding {
  const { node } = process.versions;
  return Number.parseInt(node, 10) >= OLDEST_NODE
    ? ok('node', node)
    : failed('node', diagnostic('USAGE', `Node ${node} is older than ${OLDEST_NODE}.`));
}
