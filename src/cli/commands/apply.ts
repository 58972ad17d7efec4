import type { ExitCode } from '../../library/exit-codes.ts';
import { METHOD_FLAGS } from '../../library/flags.ts';
import type { ResultOf } from '../../library/methods.ts';
import type { CommandSpec } from '../command.ts';
import { exitOfShownApply } from '../exit-codes.ts';
import { PLAN_OUTPUT_FLAGS } from '../formats.ts';
import { asPlaybooks, calling, declined, type MethodRun } from '../run-method.ts';
import { showPlanOrApply } from '../show-plan.ts';

export const command: CommandSpec = {
  operands: [
    ['[playbook...]', 'the playbooks (default: as for plan; with a digest and no stack, those of the stored plan)'],
  ],
  flags: [...METHOD_FLAGS.apply, ...PLAN_OUTPUT_FLAGS, 'out'],
  examples: ['infra apply --confirm <digest>', 'infra apply org.yaml --confirm <digest>', 'infra apply org.yaml'],
  run: calling('apply', asPlaybooks, show),
};

async function show(result: ResultOf<'apply'>, run: MethodRun): Promise<ExitCode> {
  if (result.kind === 'applied') return showPlanOrApply(result, run);
  if (result.kind === 'shown') return exitOfShownApply(result.plan);
  return declined(run);
}
