import { CLOUD_NAMES } from '../core/cloud-names.ts';
import { withoutPassword } from '../core/text/urls.ts';
import { digest, nameList, parseDuration, serviceAccounts, stackName, wholeNumber } from './flag-values.ts';

export interface Flag<Value = unknown> {
  /** As commander reads it: `-q, --quiet`, `--stack <stack>`. */
  readonly syntax: string;
  readonly help: string;
  /** The value when the flag is not given. The help shows it if it is a string. */
  readonly unset: Value;
  readonly choices?: readonly string[];
  /** The command parses the flag only to say why it refuses it, so the help and the completions leave it out. */
  readonly isRefused?: true;
  parse?(text: string, previous?: Value): Value;
}

function toggle(syntax: string, help: string): Flag<boolean> {
  return { syntax, help, unset: syntax.startsWith('--no-') };
}

function single<Value = string>(syntax: string, help: string, parse?: (text: string) => Value): Flag<Value | null> {
  return { syntax, help, unset: null, ...(parse && { parse }) };
}

function repeated(syntax: string, help: string): Flag<readonly string[]> {
  return { syntax, help, unset: [], parse: (text, previous = []) => [...previous, text] };
}

function oneOf<Value extends string>(syntax: string, choices: readonly Value[], help: string): Flag<Value | null> {
  return { syntax, help, unset: null, choices };
}

/** Unset unless `--prune` or `--no-prune` is given, so that the playbook's `defaults` can decide. */
const PRUNE: Flag<boolean | undefined> = {
  syntax: '--prune',
  help: 'delete all owned resources that the playbook no longer declares, leftovers too',
  unset: undefined,
};
const NO_PRUNE = toggle('--no-prune', 'keep the resources and fields that have left the playbook');
export const SHORT = toggle('--short', 'changes nothing: the short form is the default');

/** A command that lacks one of these says that it has no meaning there, not that it is unknown. */
const COMMON_FLAGS = {
  sets: repeated('--set <path=value>', 'set a variable, such as projects[0].id=p1 (repeatable)'),
  workloads: repeated('--workload <file>', 'a YAML file of variables (repeatable; later files win)'),
  stack: single(
    '--stack <stack>',
    'the stack to work on, with its playbooks, variables and policies from infra.yaml; it applies to each step without a stack of its own',
    stackName,
  ),
  all: toggle('--all', 'every stack of infra.yaml except previews (ephemeral stacks), in one run'),
  stacks: {
    ...repeated('--stacks <a,b>', 'these stacks of infra.yaml, with commas between them'),
    parse: nameList('stacks', 'org,prod'),
  },
  environments: {
    ...repeated('--env <environment>', 'all stacks that infra.yaml lists under this environment (repeatable)'),
    parse: nameList('environments', 'staging,prod'),
  },
  reconcile: oneOf(
    '--reconcile <mode>',
    ['report', 'enforce', 'adopt'],
    'the default for steps without a reconcile key; report also stops every other step from creating or updating',
  ),
  targets: repeated(
    '--target <address>',
    "only this step and its dependencies; takes db, db[prod] or a resource's URN (repeatable)",
  ),
  /** `flagsFrom` moves these to `targets`. */
  steps: repeated('--step <address>', 'the same as --target'),
  excludes: repeated('--exclude <address>', 'leave out this step, named as for --target (repeatable)'),
  replaces: repeated('--replace <address>', "delete this step's resource and create it again (repeatable)"),
  prune: PRUNE,
  revert: toggle('--revert', "also undo other people's changes to fields that your playbook does not set"),

  config: single('--config <file>', 'use this infra.yaml instead of the nearest one'),
  eventlog: single('--eventlog <url>', 'the event log (env INFRA_EVENTLOG; default .infra/eventlog.jsonl)'),
  readEventlogs: repeated(
    '--read-eventlog <url>',
    'a further event log from which to learn what your stacks own; it is never written (repeatable)',
  ),
  skipInvalid: toggle('--skip-invalid', 'skip broken lines of the event log instead of failing'),
  actor: single('--actor <name>', "the name that the event log records as this run's author"),
  lockTimeoutMs: single(
    '--lock-timeout <duration>',
    'how long to wait if another run has locked the stack (default 0s)',
    parseDuration,
  ),

  offline: toggle('--offline', 'no network and no credential'),
  untrusted: toggle(
    '--untrusted',
    "for a playbook that you don't trust: plan offline, and hide your environment variables from it",
  ),
  emulator: toggle('--emulator', 'use the built-in emulator, with its own log and plans'),
  credential: single(
    '--credential <name>',
    "a credential from ~/.config/infra/config.yaml, gcp_adc for your gcloud login, or yc_profile for your yc login (default: the stack's, or the playbook's)",
  ),
  impersonate: single(
    '--impersonate <account>',
    'act as this Google service account; A,B acts as B through A, which needs roles/iam.serviceAccountTokenCreator on B (env GOOGLE_IMPERSONATE_SERVICE_ACCOUNT)',
    serviceAccounts,
  ),
  endpoint: single('--endpoint <url>', 'send API requests to this URL instead of Google; implies --allow-endpoint'),
  yc: single(
    '--yc <path>',
    "the path of yc, Yandex Cloud's command-line tool (env INFRA_YC; default: the first one in PATH)",
  ),
  parallelism: single(
    '--parallelism <n>',
    'the most requests to send at once (default: 10 writes for each Google project and API, 10 for Yandex, 50 in all)',
    wholeNumber(1, 1000),
  ),
  timeoutMs: single('--timeout <duration>', 'the time limit of the whole run, such as 30s, 5m or 1h', parseDuration),
  failFast: toggle('--fail-fast', 'start nothing new after a failure'),
  rollback: toggle(
    '--no-rollback',
    "keep the Yandex resources that this run created if a write fails; by default they are deleted again (Google's always stay)",
  ),

  allowEndpoints: repeated(
    '--allow-endpoint <origin>',
    'let a playbook send API requests to this server instead of Google, such as http://127.0.0.1:8089 (repeatable; env INFRA_ALLOW_ENDPOINT)',
  ),
  allowPaths: repeated('--allow-path <dir>', 'let the playbook read files in this folder too (repeatable)'),
  allowSelfLockout: toggle('--allow-self-lockout', 'allow a change after which you could no longer edit an IAM policy'),
  allowUsedServices: toggle('--allow-used-services', 'allow disabling an API that was used in the last 30 days'),
  takeOver: repeated('--take-over <stack>', 'take over resources that this other stack owns (repeatable)'),
  includeFound: toggle('--include-found', 'also delete resources that existed before the stack declared them'),
  guardOrg: single('--guard-org <org>', 'refuse any other organisation, whatever the playbook says'),
  policies: repeated(
    '--policy <file|folder>',
    "also check the policies in this file or folder; the exemptions of infra.yaml don't apply to them (repeatable)",
  ),
  rulesFrom: single(
    '--rules-from <file>',
    "take the safety rules from another infra.yaml, such as the main branch's, so that a pull request can't loosen them (the keys policies, exempt, ephemeral, environments and allow_paths)",
  ),
  maxAgeMs: single('--max-age <duration>', 'refuse a plan older than this', parseDuration),

  out: repeated(
    '--out <[format=]file>',
    'also write the result to a file, in the format of --format or of its extension (repeatable)',
  ),
  detailedExitcode: toggle('--detailed-exitcode', 'exit with 2 if changes are pending'),
  preflight: toggle(
    '--preflight',
    'first check that you have the permissions and APIs for each change, and exit with 4 if not',
  ),
  brief: toggle('--brief', 'print one line for each change, without values; dangers and deletions are still listed'),
  showReads: toggle('--show-reads', 'also list the steps that only read, such as describe'),
  record: single('--record <file>', 'save everything that the plan reads to a file, without secrets, for a bug report'),
  replay: single('--replay <file>', "plan offline from a file that --record wrote; you can't apply that plan"),
  grants: toggle(
    '--grants',
    'also list IAM grants on your resources and their projects or folders that no stack owns, such as those made by hand',
  ),
  strict: toggle(
    '--strict',
    "also exit with 2 for a harmless or unsure change to a field that you don't declare, or for a stack that is missing from infra.yaml",
  ),
  who: toggle('--who', "say who made each change, from Google's audit logs or Yandex's operations"),
  known: single(
    '--known <file>',
    "an earlier JSON report of this command: its findings are only counted, and don't decide the exit code",
  ),
  unmanaged: toggle('--unmanaged', 'also list the live resources that no stack owns'),
  planDestroy: single(
    '--plan-destroy <file>',
    'write a playbook that would delete the orphans, or the unmanaged resources of --target',
  ),
};

/** Every flag, under the name by which the code reads it. The library's options are derived from it. */
export const FLAGS = {
  ...COMMON_FLAGS,
  format: { syntax: '--format <format>', help: 'the output format', unset: 'human' },
  quiet: toggle('-q, --quiet', 'no progress on stderr'),
  verbose: toggle('-v, --verbose', 'more detail, including unchanged steps'),
  logFormat: { ...oneOf('--log-format <format>', ['pretty', 'json'], 'the format of stderr'), unset: 'pretty' },
  color: toggle('--no-color', 'no colour (also with NO_COLOR, or if stdout is not a terminal)'),
  confirm: single('--confirm <digest>', 'the digest of the reviewed plan', digest),
  retired: toggle(
    '--retired',
    'destroy a stack that you have removed from infra.yaml; the event log says what it owns',
  ),
  write: toggle('--write', 'also edit the playbook, so that it declares the adopted values'),
  baseline: toggle(
    '--baseline',
    "only record today's values of the fields that you don't declare, where the log lacks them, so that drift can watch them",
  ),
  share: toggle('--share', 'also store the plan beside the shared log, so that any machine can apply it'),
  save: toggle('--no-save', "don't keep the plan in .infra/plans"),

  // inventory, import, doctor
  provider: oneOf('--provider <family>', CLOUD_NAMES, 'the cloud to read'),
  from: single(
    '--from <scope>',
    "where to look: organizations/N, folders/N, projects/p, a console URL, a folder's number, or the id of a Yandex folder",
  ),
  folder: single('--folder <id>', 'the same as --from folders/<id>, or --from <id> for Yandex'),
  kinds: repeated(
    '--kind <kind>',
    "only this kind, such as storage.buckets or Yandex's dns.zone (repeatable); all searches for every kind",
  ),
  leaveOut: repeated(
    '--leave-out <member>',
    "ignore the grants of members that match this pattern, where # is a number and * any string; replaces the default, Google's service agents (repeatable)",
  ),
  fromTerraform: repeated(
    '--from-terraform <source>',
    "Terraform's states: a .tfstate, the output of terraform show -json, - for stdin, a folder, or a gs:// or s3:// object or prefix (repeatable)",
  ),
  short: toggle('--no-short', "write the long form: in NoETL's syntax, with default values, and without variables"),
  live: toggle('--live', 'with --from-terraform: read the values from the cloud, and plan the result'),

  // init, ci
  project: single('--project <id>', 'the Google Cloud project, or with --ci a separate one for the pipeline'),
  folderId: single('--folder-id <id>', 'the Yandex Cloud folder, or with --ci a separate one for the pipeline'),
  ci: single(
    '--ci <system>',
    'also write a pipeline, and a playbook that creates its service accounts and log: github or gitlab',
  ),
  repositoryId: single(
    '--repository-id <n>',
    "your repository's numeric id on GitHub or GitLab; only its jobs may sign in to Google",
  ),
  subject: single(
    '--subject <prefix>',
    "the start of the subject in your repository's ID tokens, such as repo:acme@123/shop@456; only its jobs may sign in to Yandex Cloud",
  ),
  parent: single(
    '--parent <name>',
    'create the projects in organizations/N or folders/N (default: use one that exists)',
  ),
  billingAccount: single('--billing-account <id>', 'link the project to this billing account'),
  location: single('--location <location>', "the location of the log's bucket on Google (default US)"),
  branch: single('--branch <name>', 'the branch whose merges are applied (default main)'),
  source: single('--source <tarball>', 'the path or URL from which jobs install infra (default ./vendor/infra.tgz)'),
  access: toggle('--access', "derive the pipeline's access from the playbooks, and add it to pipeline-access.yaml"),
  previews: toggle('--previews', 'also apply a stack for each pull request, and destroy it on close'),
  changedOnly: toggle(
    '--changed-only',
    'write a pipeline that plans and applies only the stacks that a pull request changes',
  ),
  issuer: single('--issuer <url>', 'the issuer of ID tokens, for a GitHub or GitLab that you host'),
  yes: toggle('-y, --yes', 'ask nothing, and take the defaults'),
  name: single('--name <name>', "a title for the pull request's comment and the drift issue; give each stack its own"),
  changedFrom: single(
    '--changed-from <dir>',
    "with ci plan and ci apply: only the stacks that differ from this checkout of the change's base, and those that need them",
  ),
  latest: single(
    '--latest <dir>',
    "a checkout of the branch's newest commit: ci apply refuses if a later merge has changed what it would write, or with --changed-from a selected stack; otherwise it also applies what other runs have left of the reviewed plan",
  ),
  unapplied: toggle(
    '--unapplied',
    'with ci drift: also plan each stack, and report the merged changes that were not applied',
  ),

  // history, recover, log, unlock
  since: single('--since <time>', 'only runs since this date (UTC) or time (RFC 3339); 7d means seven days ago'),
  until: single('--until <time>', 'only runs up to and including this date or time, written as for --since'),
  rollbackInterrupted: toggle('--rollback', 'on Yandex Cloud, delete the resources that interrupted runs created'),
  abandon: repeated(
    '--abandon <resource>',
    'stop tracking the unfinished request of this step or URN, after you have checked the cloud yourself (repeatable)',
  ),
  limit: single('--limit <n>', 'with log show: only this many rows, the newest', wholeNumber(1, 999_999_999)),
  head: single(
    '--head <sequence:hash>',
    'with log verify: fail if the log has lost this row; an apply reports its last row in this form',
  ),
  at: single('--at <time>', 'with log owned: what was owned at this time (RFC 3339), or at the end of this date'),
  force: toggle('--force', 'remove the lock even if it has not expired, or was taken on another machine'),

  // emulator, explain, fmt, demo
  port: single('--port <n>', 'port on 127.0.0.1 (default: any free one)', wholeNumber(0, 65_535)),
  state: single('--state <file>', 'keep the state in this file'),
  seed: single(
    '--seed <file>',
    'a JSON or YAML file with the organisations, folders, projects and other resources that exist at the start',
  ),
  latencyMs: single('--latency <ms>', 'wait this long before each response', wholeNumber(0, 60_000)),
  realistic: toggle('--realistic', "with Google's delays, quotas and organisation policies"),
  services: repeated('--service <service>', 'also describe every kind of this Google API (repeatable)'),
  docs: toggle('--docs', "add Google's description of each field; downloads the API's public discovery document"),
  apiVersion: single('--api-version <version>', 'the API version of a kind (default: the newest stable one)'),
  check: toggle('--check', 'write nothing; list the files that would change, and exit 2 if there are any'),
  full: toggle('--full', 'the long tour: first also build an organisation, a web service and a Yandex gateway'),
};

export type FlagName = keyof typeof FLAGS;
/** The values of a command line. Flags that the command does not have are unset. */
export type Flags = { readonly [Name in FlagName]: (typeof FLAGS)[Name]['unset'] };
/** A command's flags, in the order that `--help` lists them. */
export type FlagList = readonly (FlagName | Flag)[];

type Reworded<Name extends FlagName> = Flag & { readonly key: Name };
/** The name of an entry of a FlagList. */
export type FlagNameOf<Entry> = Entry extends FlagName ? Entry : Entry extends Reworded<infer Name> ? Name : never;

/** A flag with a command's own help text. */
export function reworded<Name extends FlagName>(key: Name, help: string, syntax = FLAGS[key].syntax): Reworded<Name> {
  return { ...FLAGS[key], key, help, syntax };
}

/** For the commands that decide on live resources. */
export function refusingOffline(flags: FlagList): FlagList {
  return flags.map((flag) => (flag === 'offline' ? { ...FLAGS.offline, isRefused: true } : flag));
}

export const LOG_FLAGS = ['eventlog', 'readEventlogs', 'skipInvalid'] as const;
/** The workload of a playbook, and the logs that it is compared with. */
export const INPUT_FLAGS = ['sets', 'workloads', ...LOG_FLAGS] as const;
const ACCESS_FLAGS = ['allowEndpoints', 'impersonate', 'yc'] as const;
const STEP_FLAGS = ['stack', 'reconcile', 'targets', 'steps', 'excludes'] as const;
export const STACKS_FLAGS = ['all', 'stacks', 'environments'] as const;
const RUN_FLAGS = ['timeoutMs', 'offline', 'emulator', 'parallelism', 'failFast', 'lockTimeoutMs'] as const;
export const POLICY_FLAGS = ['policies', 'rulesFrom'] as const;
/** Each lifts a safety check. A stored plan keeps them. */
export const OVERRIDE_FLAGS = ['allowSelfLockout', 'allowUsedServices', 'takeOver', 'includeFound'] as const;

/** For plan, apply, adopt, destroy and exec. */
export const PLAYBOOK_FLAGS = [
  ...INPUT_FLAGS,
  ...STEP_FLAGS,
  'config',
  ...RUN_FLAGS,
  'detailedExitcode',
  'showReads',
  'actor',
  'rollback',
  ...ACCESS_FLAGS,
  'allowPaths',
  'guardOrg',
  ...POLICY_FLAGS,
  ...OVERRIDE_FLAGS,
] as const;

/** For commands that can reach a cloud without a playbook. */
export const CONNECTION_FLAGS = [
  ...ACCESS_FLAGS,
  'timeoutMs',
  'credential',
  'endpoint',
  reworded('emulator', 'use the built-in emulator and its own log'),
  'parallelism',
] as const;

/** For `inventory` and `import`. */
export const SCOPE_FLAGS: FlagList = [
  reworded('provider', "the cloud to read (default: the credential's, else google)"),
  'from',
  'kinds',
  'folder',
  reworded('stack', 'sign in as this stack does'),
  ...CONNECTION_FLAGS,
  'config',
];

const EXCLUDES_STATES = reworded(
  'excludes',
  'leave out this resource, named as for --target, or the Terraform states with this path or pattern (repeatable)',
);

/** The flags that `plan` and `apply` share. */
const PLANNING_FLAGS = [
  ...PLAYBOOK_FLAGS,
  ...STACKS_FLAGS,
  'prune',
  NO_PRUNE,
  'replaces',
  'revert',
  'preflight',
] as const;

/** The flags that `drift` and `orphans` share. */
const WATCH_FLAGS = [
  'who',
  'known',
  'grants',
  reworded(
    'leaveOut',
    "with --grants: ignore members that match this pattern, where # is a number and * any string; replaces the default, Google's service agents (repeatable)",
  ),
] as const;
const REPORT_FLAGS = [
  ...INPUT_FLAGS,
  ...CONNECTION_FLAGS,
  'allowPaths',
  'guardOrg',
  reworded('offline', 'use only the log: no network and no credential'),
  'config',
] as const;

/** The flags of the methods that `openInfra` exposes. They become the options; a command adds those that choose a format. */
export const METHOD_FLAGS = {
  plan: [...PLANNING_FLAGS, 'save', 'share', 'untrusted', 'record', 'replay'],
  apply: ['confirm', ...PLANNING_FLAGS, 'maxAgeMs'],
  adopt: [
    reworded('confirm', 'the digest of the reviewed adoption'),
    ...PLAYBOOK_FLAGS.filter((name) => name !== 'includeFound'),
    reworded(
      'includeFound',
      'also adopt the resources that an apply recorded as found, so that destroy and prunes may delete them; with --target, only the named steps',
    ),
    'preflight',
    'save',
    'write',
    'baseline',
  ],
  destroy: [
    reworded('confirm', 'the digest of the reviewed destruction'),
    ...PLAYBOOK_FLAGS,
    ...STACKS_FLAGS,
    'retired',
    'prune',
    'preflight',
    'save',
  ],
  drift: [
    reworded('stack', "only this stack's resources"),
    ...STACKS_FLAGS,
    reworded(
      'fromTerraform',
      "compare with Terraform's states instead of the log; takes a .tfstate, the output of terraform show -json, - for stdin, a folder, or a gs:// or s3:// object or prefix (repeatable)",
    ),
    reworded(
      'targets',
      "check only this resource, named by its step or its URN; with --from-terraform, also a resource's or module's address (repeatable)",
    ),
    'steps',
    EXCLUDES_STATES,
    'strict',
    ...WATCH_FLAGS,
    ...POLICY_FLAGS,
    ...REPORT_FLAGS,
  ],
  orphans: [
    reworded('stack', "the stack (default: infra.yaml's, or the only one of the playbooks)"),
    ...STACKS_FLAGS,
    'unmanaged',
    reworded(
      'fromTerraform',
      "with --unmanaged: count what Terraform's states have as owned; takes a .tfstate, the output of terraform show -json, - for stdin, a folder, or a gs:// or s3:// object or prefix (repeatable)",
    ),
    reworded('from', 'with --unmanaged: search this organisation, folder, project or Yandex folder instead'),
    ...WATCH_FLAGS,
    'planDestroy',
    reworded('includeFound', 'with --plan-destroy: also delete resources that existed before the stack declared them'),
    reworded('targets', 'only this resource, named by the step that you removed or by its URN (repeatable)'),
    reworded('steps', 'the same as --target'),
    EXCLUDES_STATES,
    ...REPORT_FLAGS,
  ],
  output: [
    ...INPUT_FLAGS,
    'stack',
    'config',
    'timeoutMs',
    'emulator',
    'parallelism',
    'allowEndpoints',
    'impersonate',
    'yc',
    'allowPaths',
  ],
  why: [
    reworded('stack', 'only the changes that this stack made, or the roles that it grants'),
    reworded(
      'grants',
      'for a user, group or service account: also read the cloud, to find roles and memberships that were given by hand',
    ),
    ...INPUT_FLAGS,
    ...CONNECTION_FLAGS,
    'allowPaths',
    'config',
  ],
  validate: [
    reworded('stack', 'check only this stack of infra.yaml; if you name a playbook, check it as part of this stack'),
    ...STACKS_FLAGS,
    'sets',
    'workloads',
    ...POLICY_FLAGS,
    'guardOrg',
    reworded('untrusted', "for a playbook that you don't trust: hide your environment variables from it"),
    reworded('offline', 'changes nothing: validate never uses the network'),
    reworded('emulator', 'changes nothing: validate reads no cloud'),
    'allowPaths',
    'config',
  ],
  show: [reworded('stack', "only this stack's resources"), ...INPUT_FLAGS, ...CONNECTION_FLAGS, 'allowPaths', 'config'],
  history: [
    reworded('stack', "only this stack's changes"),
    'since',
    'until',
    reworded('limit', 'only this many runs, the newest'),
    ...LOG_FLAGS,
    reworded('emulator', "read the emulator's log"),
    'impersonate',
    'timeoutMs',
    'config',
  ],
} as const satisfies Record<string, FlagList>;

export function longName({ syntax }: Flag): string {
  return /--[a-z-]+/.exec(syntax)?.[0] ?? syntax;
}

export function isCommonFlag(word: string): boolean {
  return [...Object.values(COMMON_FLAGS), NO_PRUNE].some((flag) => longName(flag) === word);
}

/** `given` returns undefined for a flag that is not given. */
export function flagsFrom(given: (name: FlagName) => unknown): Flags {
  const values = Object.entries(FLAGS).map(([name, flag]) => [name, given(name as FlagName) ?? flag.unset]);
  const flags: Flags = Object.fromEntries(values);
  return { ...flags, targets: [...flags.targets, ...flags.steps], steps: [] };
}

/** Turns flags back into the words of a command line. Unset flags give none. */
export function flagWords(flags: Flags, ...names: readonly FlagName[]): readonly string[] {
  return names.flatMap((name) => {
    const [word, value] = [longName(FLAGS[name]), flags[name]];
    if (value === FLAGS[name].unset) return [];
    if (name === 'stacks') return flags.stacks.length === 0 ? [] : [word, flags.stacks.join(',')];
    if (typeof value === 'boolean') return value ? word : word.replace(/^--(no-)?/, '--no-');
    return [value].flat().flatMap((item) => [word, withoutPassword(String(item))]);
  });
}

/** Whether the run is under `--all`, `--stacks` or `--env`. */
export function hasSeveralStacks({ all, stacks, environments }: Flags): boolean {
  return all || stacks.length > 0 || environments.length > 0;
}

/** The patterns of `--leave-out`. Without the flag it is null, and each cloud leaves out its own agents. */
export function leftOutMembers({ leaveOut }: Flags): readonly string[] | null {
  return leaveOut.length === 0 ? null : leaveOut;
}
