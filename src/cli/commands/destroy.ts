import type { CommandSpec } from '../command.ts';
import { PLAN_OUTPUT_FLAGS, PLAYBOOK_FLAGS, reworded } from '../flags.ts';
import { planOrApply } from '../run/apply-plan.ts';
import { withOutput } from '../run/call.ts';

const CONFIRM = reworded('confirm', 'the digest of the reviewed destruction');

export const command: CommandSpec = {
  operands: [['<playbook...>', 'the playbooks whose resources to delete']],
  flags: [CONFIRM, ...PLAYBOOK_FLAGS, 'preflight', 'save', ...PLAN_OUTPUT_FLAGS, 'out'],
  examples: ['infra destroy org.yaml', 'infra destroy org.yaml --confirm <digest>'],
  run: withOutput('destroy', planOrApply),
};
