// The words for what a run did not check: whole, in short, and as the warning of a failure.

import { type Code, type Diagnostic, shortList } from '../../core/diagnostics.ts';
import { kindsText } from '../../core/documents/inventory.ts';
import { isOfUnreadPolicy } from '../../core/documents/reports.ts';
import { type FailureReason, type Gap, type GapReason, isRoutineGap } from '../../core/documents/unchecked-reasons.ts';
import { lastId } from '../../core/text/last-part.ts';
import { count, escapeText } from '../text.ts';

type Wording = (number: number, names: readonly string[], gap: Gap) => string;

/** For `-v` and JSON. Each completes "Not checked: ...". */
const WORDS: Readonly<Record<GapReason, Wording>> = {
  unselected_steps: (number) => `${count(number, 'step')} that --target or --exclude left out`,
  unselected_resources: (number) => `${count(number, 'resource')} that --target or --exclude left out`,
  unlisted_stacks: (number, names) =>
    `${count(number, 'stack')} that infra.yaml does not list (${shortList(names)}; another repository on this log may own ${number === 1 ? 'it' : 'them'})`,
  other_stacks: (number, names) =>
    `${count(number, 'other stack')} of infra.yaml (${shortList(names)}; --all checks ${number === 1 ? 'it' : 'them'} too)`,
  secrets: (number, names, gap) => secretWords(number, names, gap),
  no_baseline: (number) =>
    `the undeclared fields of ${count(number, 'resource')} without a baseline (adopt --baseline records one)`,
  unread: (number) => `${count(number, 'resource')} that could not be read`,
  unread_metadata: (number) => `the metadata of ${count(number, 'machine')}, which could not be read`,
  unread_variables: (number) => `the variables of ${count(number, 'function')}, which only an editor sees`,
  unread_results: (number) =>
    `the results of other steps in ${count(number, 'resource or output', 'resources or outputs')}`,
  unread_members: (number) => `${count(number, 'list')} that no step declares, such as a group's machines`,
  unread_policies: (number, names) =>
    `the grants of ${count(number, 'resource')} (${names.length === 0 ? '' : `${shortList(names)}; `}a policy, a state or the event log could not be read)`,
  unread_references: (number, names) =>
    `${count(number, 'reference')} whose resource could not be read (${shortList(names)})`,
  unread_catalogues: (number, names) =>
    `${count(number, 'value')} whose catalogue could not be read (${shortList(names)})`,
  public_access: (_, names) =>
    `public access to ${shortList(names)} (the read was refused; ask for roles/iam.securityReviewer, or on Yandex for auditor)`,
  unsearched_grants: (number, names) =>
    `the grants on ${count(number, 'Yandex resource')} that no iam.grant step can name${bindingsOf(names)}`,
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
  state_of_plan: () => "whether the cloud differs from Terraform's state (import the state instead of a plan)",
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
  unread_plans: (_, names) => `the unapplied changes of ${shortList(names)}, which could not be planned`,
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

function secretWords(number: number, supplied: readonly string[], { unset = [], commands }: Gap): string {
  const named = (steps: readonly string[], why: string) =>
    steps.length === 0
      ? []
      : `the ${steps.length === 1 ? 'secret of step' : 'secrets of steps'} ${steps.join(', ')} (${why})`;
  const parts = [
    named(supplied, 'a new value is sent only with a new revision'),
    named(unset.map(escapeText), commands ? otherValueWords(commands) : 'this run lacks the value to compare'),
  ].flat();
  return (
    parts.join(', and ') || `${count(number, 'secret')} that can't be compared (a new revision sends a secret again)`
  );
}

function otherValueWords(commands: readonly string[]): string {
  const whose = commands.length === 1 ? "that stack's" : "each stack's";
  return `this run has another value, or none; run ${escapeText(commands.join(' and '))} with ${whose} variables`;
}

function bindingsOf(buckets: readonly string[]): string {
  const noun = buckets.length === 1 ? 'bucket' : 'buckets';
  return buckets.length === 0 ? '' : ` (IAM bindings of ${noun} ${shortList(buckets)})`;
}

const named = (words: string, names: readonly string[]) =>
  names.length === 0 ? words : `${words} (${shortList(names)})`;

/** A limit keeps its remedy, and the names that its count would not tell. Without an entry, it has its whole words. */
const FEW_WORDS: Readonly<Partial<Record<GapReason, Wording>>> = {
  unselected_steps: (number) => `${count(number, 'step')} (--target or --exclude)`,
  unselected_resources: (number) => `${count(number, 'resource')} (--target or --exclude)`,
  unlisted_stacks: (number, names) => `${number === 1 ? 'stack' : 'stacks'} ${shortList(names)} (not in infra.yaml)`,
  other_stacks: (_, names) => `${shortList(names)} (--all)`,
  secrets: (number, supplied, { linked = 0, isOfPlan }) =>
    isOfPlan && supplied.length > 0
      ? `${count(number - linked, 'secret')} (to resend, raise revision)`
      : count(number - linked, 'secret value'),
  no_baseline: (number) => `undeclared fields of ${count(number, 'resource')} (adopt --baseline)`,
  unread: (number) => `${count(number, 'resource')} (offline)`,
  unread_variables: (number) => `variables of ${count(number, 'function')}`,
  unread_members: (number) => count(number, 'undeclared list'),
  unread_catalogues: (_, names) => `whether ${shortList(names)} ${names.length === 1 ? 'exists' : 'exist'}`,
  public_access: (_, names) => `public access to ${shortList(names.map(lastId))} (read refused)`,
  unsearched_grants: (number, names) => `grants on ${count(number, 'Yandex resource')}${bindingsOf(names)}`,
  unknown_agents: (number, names) => named(`grants of ${count(number, 'service agent')}`, names),
  authoritative_steps: (_, names) => `authoritative steps of ${shortList(names)} (give the playbooks)`,
  unidentified_types: (number, names) => named(count(number, 'unidentified Terraform resource'), names),
  unchecked_orphans: (_, names) => `orphans of ${shortList(names)} (--stack)`,
  not_searched: (_, names) => (names.length === 0 ? 'some kinds' : kindsText(names)),
  no_log: () => 'what infra manages (no event log)',
  not_imported: (number) => `${count(number, 'resource')} not imported`,
  state_of_plan: () => 'changes outside Terraform (a state shows those, a plan does not)',
  added_rules: (number) => `added rules of ${count(number, 'firewall policy', 'firewall policies')}`,
  project_metadata: (number) => `${count(number, 'item')} of project metadata`,
  undeclared_values: (number) => count(number, 'undeclared value'),
  assigned_values: (number) => `${count(number, 'value')} set by Yandex`,
  unrecorded_keys: (number) => `${count(number, 'list')} of SSH keys (adopt --baseline)`,
  unrecorded_fields: (_, names) => `${shortList(names)} (adopt --baseline)`,
  unrecorded_code: (number) => `code of ${count(number, 'function')} (until the next update)`,
  expiring_keys: (number) => count(number, 'expiring SSH key'),
  default_pools: (number) => count(number, 'default-pool'),
  managed_resources: () => 'resources that Google manages',
  empty_states: () => 'anything (no state has a resource to compare)',
  excluded_states: (_, names) => `${shortList(names)} (--exclude)`,
  known_hidden: (number, names) => named(`hidden values of ${count(number, 'known finding')}`, names),
  known_dangers: (number) => `new dangers of ${count(number, 'known resource')}`,
  deploys: (number) => `${count(number, 'deploy')} (--strict)`,
  unsure_fields: (number) => count(number, 'unsure field'),
  newer_members: (number, names) => named(`${count(number, 'field')} newer than infra`, names),
  unreturned_values: (number, names) => named(count(number, 'unreturned value'), names),
  unconverted_fields: (number) => count(number, 'unconverted attribute'),
  unconverted_resources: (number, names) => named(count(number, 'unconverted resource'), names),
  other_providers: (number, _, gap) => named(`${count(number, 'resource')} of other providers`, otherCloudWords(gap)),
  leaving_instances: (number) => count(number, 'tainted or deposed instance'),
  grants: () => 'IAM (--grants)',
};

/** The first sentence of a failure's warning. */
const FAILURES: Readonly<Record<FailureReason, Wording>> = {
  secrets: (_, __, { unset = [], commands }) =>
    `The ${unset.length === 1 ? 'secret of step' : 'secrets of steps'} ${escapeText(shortList(unset))} could not be compared: ${commands ? otherValueWords(commands) : 'this run lacks the value'}.`,
  unread: (number) => `${count(number, 'resource')} could not be read.`,
  unread_metadata: (number) => `The metadata of ${count(number, 'machine')} could not be read.`,
  unread_results: (_, __, { items = [] }) =>
    `The results of other steps in ${escapeText(shortList(items))} could not be compared.`,
  unread_policies: (number, names) =>
    `${named(`The grants of ${count(number, 'resource')}`, names)} could not be read.`,
  unread_references: (_, names) => `${shortList(names)} could not be read, and may not exist.`,
  unread_catalogues: (_, names) => `The catalogue for ${shortList(names)} could not be read.`,
  unread_assets: () => 'The search could not read all resources.',
  not_searched: () => 'The search could not list everything.',
  no_log: () => 'There is no event log, or it is empty, so nothing that was applied is checked.',
  unread_log: () => 'A part of the event log could not be read.',
  skipped_checks: (number, names) => `${named(count(number, 'check'), names)} could not run.`,
  unread_versions: (number) => `The current version of ${count(number, 'Lockbox secret')} could not be read.`,
  foreign_versions: (number) =>
    `Somebody added a version that may have replaced ${count(number, 'Lockbox entry', 'Lockbox entries')}.`,
  unread_states: (number, names) => `${named(count(number, 'state'), names)} could not be read.`,
  unread_plans: (_, names) => `The plan of ${shortList(names)} failed.`,
  skipped_states: (number, names) =>
    `${named(count(number, 'skipped state'), names)} may have resources that no other state has.`,
  unread_dangers: (_, names) => `The dangers of ${shortList(names)} are unknown: fields or grants could not be read.`,
};

/** The diagnostics that are a failure's warning already. */
const TOLD_BY: Readonly<Partial<Record<GapReason, (diagnostic: Diagnostic) => boolean>>> = {
  unread_metadata: withCode('METADATA_UNCHECKED'),
  unread_policies: isOfUnreadPolicy,
  unread_assets: withCode('PARTIAL_SEARCH'),
  unread_log: ({ unread }) => unread?.hidesFacts === true,
  skipped_states: withCode('STATE_SKIPPED'),
  // A refused list has the code of its refusal.
  not_searched: () => true,
};

function withCode(wanted: Code) {
  return ({ code }: Diagnostic) => code === wanted;
}

function worded(wording: Wording, gap: Gap): string {
  return wording(gap.count, gap.names?.map(escapeText) ?? [], gap);
}

export function gapText(gap: Gap): string {
  return worded(WORDS[gap.reason], gap);
}

/** The gaps that a report for people has. */
export function toldGaps(gaps: readonly Gap[]): readonly Gap[] {
  return gaps.filter((gap) => !isRoutineGap(gap));
}

/** The words after "Not checked:". Without `verbose` it leaves out the failures, which have their warnings. */
export function notCheckedWords(gaps: readonly Gap[], verbose: boolean): readonly string[] {
  const told = toldGaps(gaps);
  if (verbose) return told.map((gap) => (gap.items ? escapeText(gap.items.join(', ')) : gapText(gap)));
  const limits = told
    .flatMap(limitIn)
    .toSorted((a, b) => Number(b.reason === 'grants') - Number(a.reason === 'grants'));
  return [...new Set(limits.map(fewWords))];
}

/** The part of a gap that is no failure. A failed search also names what it left out. */
function limitIn(gap: Gap): Gap | [] {
  const { reason, failed, names = [] } = gap;
  if (!failed || reason === 'not_searched') return gap;
  return reason === 'secrets' && names.length > 0 ? { ...gap, count: names.length, linked: 0 } : [];
}

function fewWords(gap: Gap): string {
  return gap.items ? escapeText(shortList(gap.items)) : worded(FEW_WORDS[gap.reason] ?? WORDS[gap.reason], gap);
}

export interface FailureWarning {
  readonly reason: GapReason;
  readonly text: string;
  /** Whether that warning of the report says the same. */
  isToldBy(warning: Diagnostic): boolean;
}

const CAUSES_SHOWN = 2;

export function failureWarnings(gaps: readonly Gap[], verbose: boolean): readonly FailureWarning[] {
  const wordings: Readonly<Partial<Record<GapReason, Wording>>> = FAILURES;
  return gaps
    .filter(({ failed }) => failed)
    .map((gap) => {
      const { reason, causes = [] } = gap;
      const shown = verbose ? causes : causes.slice(0, CAUSES_SHOWN);
      const more = shown.length < causes.length ? [`-v has ${count(causes.length - shown.length, 'more cause')}.`] : [];
      return {
        reason,
        text: [worded(wordings[reason] ?? WORDS[reason], gap), ...shown.map(escapeText), ...more].join(' '),
        isToldBy: (warning) => causes.length === 0 && TOLD_BY[reason]?.(warning) === true,
      };
    });
}
