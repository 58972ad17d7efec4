import type { ExitCode } from '../../library/exit-codes.ts';
import { METHOD_FLAGS } from '../../library/flags.ts';
import type { ResultOf } from '../../library/methods.ts';
import type { CommandSpec } from '../command.ts';
import { PLAN_OUTPUT_FLAGS } from '../formats.ts';
import { asPlaybooks, calling, type MethodRun } from '../run-method.ts';
import { showPlanOrApply } from '../show-plan.ts';

export const command: CommandSpec = {
  operands: [
    [
      '[playbook...]',
      "one playbook, or several for one plan (default: the stack's in infra.yaml, or else playbook.yaml)",
    ],
  ],
  flags: [...METHOD_FLAGS.plan, ...PLAN_OUTPUT_FLAGS, 'brief', 'out'],
  examples: [
    'infra plan org.yaml',
    'infra plan org/*.yaml',
    'infra plan --stack prod',
    'infra plan --all --brief',
    'infra plan --env staging',
    'infra plan org.yaml --preflight',
    'infra plan org.yaml --revert',
    'infra plan org.yaml --emulator --out json=plan.json',
    'infra plan org.yaml --offline --detailed-exitcode',
  ],
  run: calling('plan', asPlaybooks, show),
};

async function show(result: ResultOf<'plan'>, run: MethodRun): Promise<ExitCode> {
  const code = await showPlanOrApply(result, run);
  if ('recordingNote' in result && result.recordingNote !== null) run.output.note(result.recordingNote);
  return code;
}
