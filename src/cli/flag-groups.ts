import { FLAGS, type Flag, type FlagList, type FlagName, longName } from '../library/flags.ts';

const SELECTING = 'Stacks, values and steps';

/**
 * The headings of a command's help, in order. The first has the flags of every day, and those that make a command's
 * job.
 */
// biome-ignore format: a table reads better in rows
export const FLAG_GROUPS: Readonly<Record<string, readonly FlagName[]>> = {
  Options: [
    'confirm', 'stack', 'all', 'environments', 'sets', 'targets', 'prune', 'brief', 'emulator', 'format', 'out',
    'retired', 'write', 'strict', 'baseline', 'grants', 'who', 'known', 'unapplied', 'unmanaged', 'planDestroy',
    'provider', 'from', 'folder', 'kinds', 'leaveOut', 'fromTerraform', 'live', 'short',
    'project', 'folderId', 'ci', 'previews', 'changedOnly', 'access', 'repositoryId', 'subject', 'parent', 'billingAccount', 'location', 'branch', 'source', 'issuer', 'yes', 'name', 'changedFrom', 'latest',
    'rollbackInterrupted', 'abandon', 'since', 'until', 'limit', 'head', 'at', 'force',
    'port', 'state', 'seed', 'latencyMs', 'realistic', 'services', 'apiVersion', 'docs', 'check', 'full',
  ],
  [SELECTING]: ['stacks', 'workloads', 'steps', 'excludes', 'replaces', 'revert', 'reconcile'],
  Checks: ['preflight', 'policies', 'rulesFrom', 'guardOrg', 'untrusted', 'maxAgeMs'],
  Output: ['verbose', 'detailedExitcode', 'showReads', 'quiet', 'logFormat', 'color', 'record', 'replay'],
  'Configuration, log and stored plans': ['config', 'eventlog', 'readEventlogs', 'skipInvalid', 'actor', 'share', 'save'],
  'Access to the cloud': ['offline', 'credential', 'impersonate', 'endpoint', 'yc'],
  'Time and failures': ['parallelism', 'timeoutMs', 'lockTimeoutMs', 'failFast', 'rollback'],
  Overrides: [
    'allowEndpoints', 'allowPaths', 'allowSelfLockout', 'allowUsedServices', 'takeOver', 'includeFound',
  ],
};

/** The flags of the first group that `-h` leaves out. */
// biome-ignore format: a table reads better in rows
const RARE: readonly FlagName[] = [
  'strict', 'baseline', 'known', 'planDestroy', 'folder', 'leaveOut', 'live',
  'subject', 'billingAccount', 'location', 'branch', 'source', 'issuer', 'latencyMs', 'apiVersion',
];

/** The long names of the flags that `-h` lists. */
export const SHORT_HELP_FLAGS: ReadonlySet<string> = new Set(
  (FLAG_GROUPS['Options'] ?? []).filter((name) => !RARE.includes(name)).map((name) => longName(FLAGS[name])),
);

const ORDER = Object.entries(FLAG_GROUPS).flatMap(([heading, names]) => {
  const words = new Set(names.map((name) => longName(FLAGS[name])));
  // These set the value of their opposites, so they have no names of their own.
  if (heading === SELECTING) words.add('--no-prune');
  if (names.includes('short')) words.add('--short');
  return [...words].map((word) => ({ heading, word }));
});

/** A command's flags in the table's order. */
export function inGroups(list: FlagList): readonly { readonly flag: Flag; readonly heading: string }[] {
  const flags = list.map((one): Flag => (typeof one === 'string' ? FLAGS[one] : one));
  const byWord = new Map(flags.map((flag) => [longName(flag), flag]));
  return ORDER.flatMap(({ heading, word }) => {
    const flag = byWord.get(word);
    return flag === undefined ? [] : { flag, heading };
  });
}
