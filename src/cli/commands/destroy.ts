import { EXIT, type ExitCode, strongest } from '../../library/exit-codes.ts';
import { METHOD_FLAGS, refusingOffline } from '../../library/flags.ts';
import type { ResultOf } from '../../library/methods.ts';
import { withPruneOffer } from '../../views/model/undeclared.ts';
import type { CommandSpec } from '../command.ts';
import { PLAN_OUTPUT_FLAGS } from '../formats.ts';
import { asPlaybooks, calling, type MethodRun } from '../run-method.ts';
import { showPlanOrApply } from '../show-plan.ts';

export const command: CommandSpec = {
  operands: [['[playbook...]', "the playbooks whose resources to delete (default: the stack's in infra.yaml)"]],
  flags: [...refusingOffline(METHOD_FLAGS.destroy), ...PLAN_OUTPUT_FLAGS, 'out'],
  examples: [
    'infra destroy org.yaml',
    'infra destroy org.yaml --confirm <digest>',
    'infra destroy --stack pr-12',
    'infra destroy --stack old --retired',
  ],
  run: calling('destroy', asPlaybooks, show),
};

async function show(result: ResultOf<'destroy'>, run: MethodRun): Promise<ExitCode> {
  const { pruneCommand, hasLeftovers } = result;
  const code = await showPlanOrApply(result, run, {
    addTo: (view) => (pruneCommand === null ? view : withPruneOffer(view, pruneCommand)),
  });
  return strongest([code, hasLeftovers ? EXIT.pending : EXIT.done]);
}
