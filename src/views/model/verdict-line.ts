import { shortList } from '../../core/diagnostics.ts';
import { kindsText } from '../../core/documents/inventory.ts';
import { type Gap, type GapReason, isRoutineGap } from '../../core/documents/unchecked-reasons.ts';
import { count, escapeText } from '../text.ts';

/** Each completes "Not checked: ...". */
const WORDS: Readonly<Record<GapReason, (number: number, names: readonly string[], gap: Gap) => string>> = {
  unselected_steps: (number) => `${count(number, 'step')} that --target or --exclude left out`,
  unselected_resources: (number) => `${count(number, 'resource')} that --target or --exclude left out`,
  unlisted_stacks: (number, names) =>
    `${count(number, 'stack')} that infra.yaml does not list (${shortList(names)}; another repository on this log may own ${number === 1 ? 'it' : 'them'})`,
  other_stacks: (number, names) =>
    `${count(number, 'other stack')} of infra.yaml (${shortList(names)}; --all checks ${number === 1 ? 'it' : 'them'} too)`,
  secrets: (number, names, { unset = [] }) => secretWords(number, names, unset.map(escapeText)),
  no_baseline: (number) =>
    `the undeclared fields of ${count(number, 'resource')} without a baseline (adopt --baseline records one)`,
  unread: (number) => `${count(number, 'resource')} that could not be read`,
  unread_metadata: (number) => `the metadata of ${count(number, 'machine')}, which could not be read`,
  unread_variables: (number) => `the variables of ${count(number, 'function')}, which only an editor sees`,
  unread_results: (number) =>
    `the results of other steps in ${count(number, 'resource or output', 'resources or outputs')}`,
  unread_members: (number) => `${count(number, 'list')} of members that no step declares, such as a group's machines`,
  unread_policies: (number, names) =>
    `the grants of ${count(number, 'resource')} (${names.length === 0 ? '' : `${shortList(names)}; `}a policy, a state or the event log could not be read)`,
  unread_references: (number, names) =>
    `${count(number, 'reference')} whose resource could not be read (${shortList(names)})`,
  unread_catalogues: (number, names) =>
    `${count(number, 'value')} whose catalogue could not be read (${shortList(names)})`,
  unsearched_grants: (number) => `the grants on ${count(number, 'Yandex resource')} that no iam.grant step can name`,
  unknown_agents: (number, names) => unknownAgentWords(number, names.join(', ')),
  authoritative_steps: (number, names) =>
    `the grants that authoritative steps of ${number === 1 ? 'stack' : 'stacks'} ${shortList(names)} would remove (give drift the playbooks)`,
  unread_assets: () => 'the resources that the search could not read',
  unidentified_types: (number, names) =>
    `${count(number, 'resource')} of Terraform's that infra can't identify, and may take for unmanaged (${names.join(', ')})`,
  unchecked_orphans: (_, names) => `the orphans of the log's stacks (${shortList(names)}; name a playbook or --stack)`,
  not_searched: (_, names) =>
    names.length === 0 ? 'some kinds that were not searched (-v lists them)' : `${kindsText(names)} (not searched)`,
  no_log: () => 'anything that was applied, because there is no event log or it is empty',
  unread_log: () => 'the part of the event log that could not be read',
  skipped_checks: (number) => count(number, 'skipped check'),
  not_imported: (number) => `${count(number, 'resource')} that the import left out`,
  added_rules: (number) => `the rules that others added to ${count(number, 'firewall policy', 'firewall policies')}`,
  project_metadata: (number) =>
    `${count(number, 'item')} of project metadata that can give access to machines (a compute.projects.metadata step declares one)`,
  undeclared_values: (number) =>
    `the values of ${count(number, 'variable, argument or metadata item', 'variables, arguments or metadata items')} (a baseline has only their names)`,
  assigned_values: (number, names) =>
    `${count(number, 'address or password', 'addresses or passwords')} that Yandex Cloud assigned and no step declares (${names.join(', ')})`,
  unrecorded_keys: (number) =>
    `${count(number, 'list')} of SSH keys that no baseline has yet (adopt --baseline records the keys)`,
  unrecorded_fields: (number, names) =>
    `${count(number, 'setting')} that an earlier release left out of the baseline (${names.join(', ')}; adopt --baseline completes it)`,
  unrecorded_code: (number) =>
    `the code of ${count(number, 'function')}, which no baseline has yet (a function's next update records it)`,
  unread_versions: (number) => `the current version of ${count(number, 'Lockbox secret')}, which could not be read`,
  expiring_keys: (number) => `${count(number, 'expiring SSH key')} with more than a day to go`,
  foreign_versions: (number) =>
    `the values of ${count(number, 'Lockbox entry', 'Lockbox entries')}, which a version that somebody added may have replaced`,
  default_pools: (number) => `the default-pool of ${count(number, 'cluster')} (a node pool needs a step of its own)`,
  managed_resources: (_, names) =>
    `the resources that Google manages (${names.join('; ')}; any others that an import has left out)`,
  empty_states: () => 'anything, because no state has a resource that infra can compare',
  unread_states: (number, names) => `${count(number, 'state')} that could not be read (${shortList(names)})`,
  excluded_states: (number, names) => `${count(number, 'state')} that --exclude left out (${shortList(names)})`,
  skipped_states: (number, names) => `${count(number, 'skipped state')} (${shortList(names)})`,
  sensitive_values: (number) => count(number, 'sensitive value'),
  known_hidden: (number, names) =>
    `${count(number, 'known finding')} with a hidden value, where a further change can't be seen (${shortList(names)})`,
  known_dangers: (number) => `whether the dangers of ${count(number, 'known resource')} have changed`,
  unread_dangers: (number, names) =>
    `the dangers of ${count(number, 'resource')} whose fields or grants could not be read (${shortList(names)})`,
  deploys: (number) => `whether Terraform ignores ${count(number, 'deploy')} (--strict counts deploys as drift)`,
  unsure_fields: (number, names) =>
    `${count(number, 'live field')} whose value in Terraform's state is not sure (${names.join(', ')})`,
  newer_members: (number, names) => `${count(number, 'live field')} that infra's tables lack (${names.join(', ')})`,
  unreturned_values: (number, names) =>
    `${count(number, 'unchecked value')} that Google does not return (${shortList(names)})`,
  unconverted_fields: (number, names) => `${count(number, 'attribute')} that infra can't convert (${names.join(', ')})`,
  unconverted_resources: (number, names) =>
    `${count(number, 'resource')} whose fields were not compared, because infra can't convert them (${names.join(', ')})`,
  other_providers: (number, names, gap) =>
    `${count(number, 'resource')} of other providers (${[names.join(', '), ...otherCloudWords(gap)].join('; ')})`,
  leaving_instances: (number, names) => `${count(number, 'tainted or deposed instance')} (${names.join(', ')})`,
  grants: () => 'grants that others made (--grants reads them)',
};

function unknownAgentWords(number: number, list: string): string {
  return `the grants of ${count(number, 'service agent')} whose project this run does not know (${list})`;
}

function otherCloudWords({ otherCloud }: Gap): readonly string[] {
  return otherCloud === undefined ? [] : [`for those of ${otherCloud.title}, run: ${escapeText(otherCloud.command)}`];
}

function secretWords(number: number, supplied: readonly string[], unset: readonly string[]): string {
  const named = (steps: readonly string[], why: string) =>
    steps.length === 0
      ? []
      : `the ${steps.length === 1 ? 'secret of step' : 'secrets of steps'} ${steps.join(', ')} (${why})`;
  const parts = [
    named(supplied, 'a new value is sent only with a new revision'),
    named(unset, 'this run lacks the value to compare'),
  ].flat();
  return (
    parts.join(', and ') || `${count(number, 'secret')} that can't be compared (a new revision sends a secret again)`
  );
}

/** For the gaps that are the same in each run of a stack. `-v` and JSON have the whole words. */
const FEW_WORDS: Partial<typeof WORDS> = {
  unread_members: (number) => `${count(number, 'list')} of members`,
  unsearched_grants: (number) => `the grants on ${count(number, 'Yandex resource')}`,
  unknown_agents: (number, _, { names = [] }) => unknownAgentWords(number, escapeText(shortList(names))),
  assigned_values: (number) => count(number, 'assigned address or password', 'assigned addresses or passwords'),
  unrecorded_code: (number) => `the code of ${count(number, 'function')}`,
  default_pools: (number) => count(number, 'default-pool'),
  managed_resources: () => 'resources that Google manages',
  unsure_fields: (number) => count(number, 'unsure field'),
  unconverted_fields: (number) => count(number, 'unconverted attribute'),
  other_providers: (number, _, gap) =>
    [`${count(number, 'resource')} of other providers`, ...otherCloudWords(gap).map((words) => `(${words})`)].join(' '),
  grants: () => "others' grants (--grants)",
};

export interface Verdict {
  /** The all-clear, for a run without gaps. */
  readonly whole: string;
  /** For a run with gaps. It claims nothing about the whole. */
  readonly partial: string;
}

/**
 * The line of a verdict, in every command and format. A plain text stays the same with gaps, and is followed by them.
 */
export function verdictLine(verdict: Verdict | string, gaps: readonly Gap[] = [], { verbose = false } = {}): string {
  const { whole, partial } = typeof verdict === 'string' ? { whole: verdict, partial: verdict } : verdict;
  const told = toldGaps(gaps);
  return withGapTexts(
    told.length === 0 ? whole : partial,
    told.map((gap) => textForPeople(gap, verbose)),
  );
}

/** The gaps that a report for people has. */
export function toldGaps(gaps: readonly Gap[]): readonly Gap[] {
  return gaps.filter((gap) => !isRoutineGap(gap));
}

/** For a caller that has the gaps from a command's JSON. */
export function withGapTexts(line: string, texts: readonly string[]): string {
  return texts.length === 0 ? line : `${line} Not checked: ${texts.join(', and ')}.`;
}

export function gapText(gap: Gap): string {
  return WORDS[gap.reason](gap.count, gap.names?.map(escapeText) ?? [], gap);
}

function textForPeople(gap: Gap, verbose: boolean): string {
  if (gap.items !== undefined) return escapeText(verbose ? gap.items.join(', ') : shortList(gap.items));
  return (verbose ? undefined : FEW_WORDS[gap.reason]?.(gap.count, [], gap)) ?? gapText(gap);
}
