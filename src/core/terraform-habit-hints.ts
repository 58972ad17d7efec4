// The words that people bring from Terraform and similar tools, each with the way to do the same with infra.
import { advice, finished, type Hint, infra, PLAYBOOK } from './command-hints.ts';

type Habit = readonly [words: readonly string[], pointer: Hint];

const STEP = { placeholder: '<step>' };
const DRY_RUN = advice`\`${infra('plan', PLAYBOOK)}\` is the dry run: it shows the changes, and makes none`;
const VALIDATE = advice`\`${finished('infra validate')}\` checks playbooks without the cloud`;
const REFRESH = advice`every plan reads the cloud: \`${infra('drift')}\` shows what changed there`;
const VERSION = advice`\`${finished('infra --version')}\` prints the version`;
const LOG =
  'there is no state file: an event log records the owned resources, and `eventlog` in infra.yaml says where it is';

const FOR_EACH = ['for_each', 'foreach', 'forEach', 'with_items', 'with_list', 'with_dict'];
/** The keys with which other tools repeat a step, or name its element. */
export const FOREIGN_LOOP_KEYS = [...FOR_EACH, 'count', 'loop_control'];
/** Other tools' names for `workflow`. */
export const FOREIGN_WORKFLOW_KEYS = ['resource', 'resources', 'steps', 'tasks'];

// biome-ignore format: a table
const HABITS = {
  command: [
    [['preview', 'diff'], DRY_RUN],
    [['lint', 'check'], VALIDATE],
    [['up', 'deploy'], advice`\`${infra('apply', PLAYBOOK)}\` shows the plan, asks, and applies it`],
    [['refresh', 'status'], REFRESH],
    [['version'], VERSION],
    [['state', 'list', 'ls'], advice`there is no state file: \`${finished('infra show')}\` and \`${infra('log owned')}\` list the owned resources`],
    [['state show', 'describe'], advice`\`${finished('infra show <step>')}\` prints a resource's live values`],
    [['state rm'], advice`\`${infra('forget', STEP)}\` stops owning a resource, and leaves it in the cloud`],
    [['state mv', 'mv'], 'rename or move the step in the playbook, and plan: docs/guides/moving.md of infra has the cases'],
    [['state pull', 'state push'], advice`there is no state file: \`${infra('log copy', { placeholder: '<from> <to>' })}\` copies the event log`],
    [['taint', 'untaint'], advice`nothing is marked: \`${infra('plan', PLAYBOOK, '--replace', STEP)}\` plans a replacement`],
    [['workspace', 'stack', 'stacks', 'env'], 'list your stacks under `stacks` in infra.yaml, and choose one for each command with --stack NAME'],
    [['force-unlock'], advice`\`${infra('unlock')}\` removes the lock of a run that has died`],
    [['rollback', 'undo', 'revert'], advice`revert the commit, then run \`${infra('plan', PLAYBOOK)}\` and apply it; \`${finished('infra history')}\` shows what each run changed`],
    [['get', 'providers', 'modules'], advice`providers are built in, and nothing is downloaded: \`${finished('infra explain infra')}\` lists the shipped modules`],
    [['login', 'logout'], advice`infra uses the login of your cloud's own CLI: \`${infra('doctor')}\` checks it`],
    [['test'], advice`\`${infra('apply', PLAYBOOK, '--emulator')}\` tries a playbook without a cloud`],
  ],
  /** By the command that has got too many. */
  operands: [
    [['import'], advice`\`${finished('infra import <resource>')}\` writes the step for you, and \`${infra('adopt', PLAYBOOK)}\` then takes ownership`],
  ],
  /** Without their dashes. */
  flag: [
    [['dry-run', 'dryrun'], DRY_RUN],
    [['validate'], VALIDATE],
    [['auto-approve', 'yes', 'y'], advice`pass the digest that the plan prints, as in \`${infra('apply', '--confirm', { placeholder: '<digest>' })}\``],
    [['var'], 'set a variable with --set name=value'],
    [['var-file'], 'give a file of variables with --workload FILE'],
    [['json'], 'write --format json'],
    [['raw'], advice`\`${finished('infra output <playbook> <name>')}\` prints the bare value`],
    [['out'], advice`each plan is saved under its digest, for \`${infra('apply', '--confirm', { placeholder: '<digest>' })}\`; --out FILE writes a copy of the report`],
    [['refresh', 'refresh-only'], REFRESH],
    [['destroy'], advice`\`${infra('destroy', PLAYBOOK)}\` shows what it would delete, and deletes nothing until you confirm`],
    [['chdir'], 'name the playbook by its path, or give --config DIR/infra.yaml'],
    [['input'], 'leave it out: infra asks only at a terminal'],
    [['lock'], 'a run that writes always takes the lock; --lock-timeout 5m waits for it'],
    [['recursive'], advice`\`${finished('infra fmt <folder>')}\` also formats the folders inside`],
    [['upgrade'], 'leave it out: the providers are built in'],
    [['state', 'backend', 'backend-config', 'reconfigure', 'migrate-state'], LOG],
    [['version'], VERSION],
  ],
  playbookKey: [
    [['variable', 'variables', 'locals'], 'write variables under `workload`, or with their types under `inputs`'],
    [FOREIGN_WORKFLOW_KEYS, 'each resource is a step under `workflow`'],
    [['module', 'modules'], 'a step under `workflow` names a module with `use`'],
    [['provider', 'providers'], 'write `auth` and other shared settings under `defaults`'],
    [['backend', 'terraform'], LOG],
    [['name', 'description'], 'write it under `metadata`'],
  ],
  /** On a step, or in `defaults`. */
  sharedKey: [
    [['folder_id', 'folderId', 'folder'], 'on Yandex Cloud, write `settings: { folder_id: <folder id> }`'],
    [['cloud_id'], 'remove it: on Yandex Cloud, the folder under `settings` is enough'],
    [['project_id', 'projectId'], 'write `project`'],
    [['zone_id'], 'write `zone`, in `defaults`'],
    [['credential', 'credentials'], 'a step signs in by `auth`, such as `auth: { type: gcp_adc }`'],
  ],
  stepKey: [
    [FOR_EACH, 'repeat a step with `loop: [a, b]`, and read `item`; for a map, write `loop: "{{ workload.<map> }}"`, and read `item.key` and `item.value`'],
    [['count'], 'repeat a step with `loop: "{{ range(3) }}"`, and read the number as `item`; or switch it on and off with `enabled`'],
    [['loop_control'], 'remove it, and read the element as `item`; or write `loop: { in: <list>, iterator: <name> }`, and read `iter.<name>`'],
    [['needs', 'after', 'requires', 'depends', 'dependencies'], 'write `depends_on`'],
    [['if', 'condition'], 'write `when` to skip the step, or `enabled` to declare nothing'],
    [['description'], 'write `desc`'],
    [['register'], 'remove it: templates read the result as `steps.<step>.resource`'],
    [['state'], 'remove it: an action that ends in `ensure` makes the resource, and one that ends in `delete` deletes it'],
    [['properties', 'params', 'parameters', 'arguments'], 'an action takes `input`, and a module `with`'],
    [['prevent_destroy'], 'write `protect: true`'],
    [['ignore_changes'], 'list those fields under `create_only`'],
    [['lifecycle'], 'on the step, write `protect: true` for prevent_destroy, and `create_only` for ignore_changes'],
    [['source', 'module'], 'name a module with `use`, and give its inputs under `with`'],
  ],
  /** Also the plugins of Ansible's `lookup`. */
  function: [
    [['file', 'filebase64'], 'name the file under `files` in the playbook, and read it as `files.<name>`'],
    [['templatefile', 'template'], 'name the file under `files` in the playbook, and write `files.<name> | render(port=80)`'],
    [['fileset', 'fileglob'], 'name the folder under `filesets` in the playbook, and read it as `filesets.<name>`'],
    [['yamldecode', 'jsondecode'], 'name the file under `data` in the playbook, and read it as `data.<name>`'],
    [['lookup', 'query'], 'read a variable as `workload.<name>` or `env.<NAME>`, and a file that the playbook names under `files` as `files.<name>`'],
  ],
} satisfies Record<string, readonly Habit[]>;

/** Ask only about a word that infra does not know in that place. */
export function pointerFor(sort: keyof typeof HABITS, word: string): Hint | undefined {
  const habits: readonly Habit[] = HABITS[sort];
  return habits.find(([words]) => words.includes(word))?.[1];
}
