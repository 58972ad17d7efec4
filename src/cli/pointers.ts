const DRY_RUN = '`infra plan <playbook>` is the dry run: it shows the changes, and makes none';
const CONFIRM = 'pass the digest that `infra plan` prints: `infra apply --confirm <digest>`';
const VALIDATE = '`infra plan <playbook> --offline` checks a playbook without the cloud';

/** Words that other tools have, and the way to do the same with infra. */
const POINTERS: ReadonlyMap<string, string> = new Map([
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
  ['state', 'there is no state file: `infra log owned` lists the owned resources'],
  ['refresh', 'every plan reads the cloud: `infra drift` shows what changed there'],
  ['taint', '`infra plan <playbook> --replace <step>` plans a replacement'],
]);

/** For an unknown verb or flag. */
export function pointerFor(word: string): string | undefined {
  return POINTERS.get(word);
}
