import { advice, type Hint, infra, PLAYBOOK } from '../core/advice.ts';

const DRY_RUN = advice`\`${infra('plan', PLAYBOOK)}\` is the dry run: it shows the changes, and makes none`;
const CONFIRM = advice`pass the digest that \`${infra('plan')}\` prints: \`${infra('apply', '--confirm', { placeholder: '<digest>' })}\``;
const VALIDATE = advice`\`${infra('plan', PLAYBOOK, '--offline')}\` checks a playbook without the cloud`;

/** Words that other tools have, and the way to do the same with infra. */
const POINTERS: ReadonlyMap<string, Hint> = new Map<string, Hint>([
  ['--dry-run', DRY_RUN],
  ['--dryrun', DRY_RUN],
  ['-dry-run', DRY_RUN],
  ['preview', DRY_RUN],
  ['diff', DRY_RUN],
  ['validate', VALIDATE],
  ['--validate', VALIDATE],
  ['lint', VALIDATE],
  ['--auto-approve', CONFIRM],
  ['-auto-approve', CONFIRM],
  ['--var', 'set a workload value with --set name=value'],
  ['--var-file', 'give workload values with --workload FILE'],
  ['state', advice`there is no state file: \`${infra('log owned')}\` lists the owned resources`],
  ['refresh', advice`every plan reads the cloud: \`${infra('drift')}\` shows what changed there`],
  ['taint', advice`\`${infra('plan', PLAYBOOK, '--replace', { placeholder: '<step>' })}\` plans a replacement`],
]);

/** For an unknown command or flag. */
export function pointerFor(word: string): Hint | undefined {
  return POINTERS.get(word);
}
