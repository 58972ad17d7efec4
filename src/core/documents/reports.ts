import type { ValueOrigin } from '../advised-edits.ts';
import type { FieldDetails, UnmanagedField } from '../changes/change.ts';
import type { DescribedDanger } from '../changes/dangers.ts';
import type { Irreversible } from '../changes/reverts.ts';
import type { Hint } from '../command-hints.ts';
import type { Code, Diagnostic, SourcePosition } from '../diagnostics.ts';
import type { ProviderFact } from '../log/facts.ts';
import { forbids } from '../policies/findings.ts';
import type { Priced } from '../prices/price.ts';
import type { UncomparedSecret } from '../secrets/uncompared-secrets.ts';
import type { WriteChange } from '../steps/action-spec.ts';
import type { LiveMembership } from '../steps/authoritative-grants.ts';
import type { PlaceKey } from '../steps/common-keys.ts';
import type { ExactJson, Json, JsonObject } from '../values/value.ts';
import type { Author, UnmanagedReport } from './authors-and-unmanaged.ts';
import { VERDICTS } from './enums.ts';
import type { LeftOut } from './inventory.ts';
import { countEach, type PlanStep, type Verdict } from './plan.ts';
import type { Printed, SEARCHED } from './schemas/parts.ts';
import type { drifted, grant, inTerraform, orphan, owned, Report, request } from './schemas/reports.ts';
import type { Unapplied } from './unapplied.ts';
import { type Gap, type GapReason, gapsOf, judgedGap, namedGap } from './unchecked-reasons.ts';

/** The keys that a report of the engine shares with its JSON, without the `Derived` ones. */
type SharedKeys<Document, Derived extends keyof Document = never> = Omit<Document, Derived | 'diagnostics'> & {
  readonly diagnostics: readonly Diagnostic[];
};

export type InTerraform = Printed<typeof inTerraform>;
export type TerraformPlace = Pick<InTerraform, 'state' | 'address'>;

/** One resource of a drift report. */
export interface DriftEntry
  extends Omit<Printed<typeof drifted>, 'unmanaged_fields' | 'deployed_fields' | 'price'>,
    Priced,
    FieldDetails {
  readonly unmanaged_fields: readonly UnmanagedField[];
  /** The dangers of the drift itself, and the fields that left the playbook but are still set. Not part of the JSON. */
  readonly dangers?: readonly DescribedDanger[];
  /** The file position of the step that declares the resource, if a playbook was given. Not part of the JSON. */
  readonly source?: SourcePosition | undefined;
  /** That step, and how it words its resource. Not part of the JSON. */
  readonly step?: Pick<PlanStep, 'address' | 'action' | 'words'> | undefined;
  /** Whether a step of the run's playbook enforces the resource. Unset without a playbook. Not part of the JSON. */
  readonly isEnforced?: boolean | undefined;
  /** A field or an output was written with another step's result, which has changed since. Not part of the JSON. */
  readonly hasStaleResult?: boolean;
  /** Those fields, and those outputs as `outputs.NAME`. Not part of the JSON. */
  readonly stalePaths?: readonly string[];
  /** Nothing but its `open_edits` makes it `modified`. Not part of the JSON. */
  readonly hasOnlyOpenEdits?: boolean;
  /** It is a missing data store or secret that the cloud can't undelete. Not part of the JSON. */
  readonly hasLostData?: boolean;
  /**
   * `immutable`: no update can put the changed fields back. `blocked`: the update needs more, such as consent to a
   * restart. `data-loss`: it loses data. Not part of the JSON.
   */
  readonly undoObstacle?: 'immutable' | 'blocked' | 'data-loss' | undefined;
  /** The changed declared values that the log can't hold, so that no adoption accepts them. Not part of the JSON. */
  readonly unloggablePaths?: readonly string[];
  /** Where the step has each of those values. Not part of the JSON. */
  readonly origins?: readonly ValueOrigin[];
  /** Not part of the JSON. */
  readonly pipelineVariables?: readonly PipelineVariable[];
  /** Beside a state: only its existence was checked. Not part of the JSON. */
  readonly isUncompared?: boolean;
  /** The `unmanaged_fields` that `--revert` can't put back. Not part of the JSON. */
  readonly irreversible?: readonly Irreversible[];
  /** The pipeline that has deployed it since its state was written, if nothing else differs. Not part of the JSON. */
  readonly deployedBy?: string;
  /** The fields of such a deploy, if others differ too. They are never news. */
  readonly deployedPaths?: readonly string[];
  /** Beside `live`: the undeclared fields whose value means the same as an empty one. */
  readonly defaultPaths?: readonly string[];
  /** The changed fields that an earlier report had. The JSON marks each. */
  readonly knownPaths?: readonly string[];
  /** The fields that were findings of that report, and are none now. This key and the next three are not in the JSON. */
  readonly endedPaths?: readonly string[];
  /** The number of its harmless, deployed and ignored changes that a nightly comment leaves out. */
  readonly omittedChanges?: number;
  /** The applies and adoptions since that report. */
  readonly written?: Written | undefined;
  /** All live fields, without secrets. Set only if the run follows findings from night to night. */
  readonly live?: JsonObject | undefined;
  /** Set with `live`: the marks of the policies that have judged it, by their names. */
  readonly policies?: Readonly<Record<string, string>> | undefined;
  /** Set for a finding beside a Terraform state. Not part of the JSON. */
  readonly remedies?: TerraformRemedies | undefined;
}

/** An undeclared variable with a hidden value, and how to leave it to a deploy pipeline. */
export interface PipelineVariable {
  readonly name: string;
  /** As `create_only` or `ignore` takes it. */
  readonly path: string;
  readonly key: 'create_only' | 'deployed_variables' | 'ignore';
  /** The step that takes the key, as its file names it, and the other stacks that read that step. */
  readonly step?: string | undefined;
  readonly sharedWith?: readonly string[];
}

export interface Written {
  readonly paths: readonly string[];
  /** The fields whose recorded value has changed. */
  readonly editedPaths: readonly string[];
  /** The resource was created, replaced or restored. */
  readonly isRemade: boolean;
  readonly isAdopted: boolean;
}

/** The URNs of the entries of `ignore` whose grants a search has proven to be gone. Not part of the JSON. */
export interface WithSpentIgnores {
  readonly spentIgnores?: readonly string[] | undefined;
}

/** A search's evidence for how an earlier finding has ended. Not part of the JSON. */
export interface Sighted {
  /**
   * The URNs or ids of all that exists, whether it is a finding or not, and the places that were searched for it.
   * A resource that is proven to be the cloud's own is left out, so that a mistaken finding of it ends in silence.
   */
  readonly sighted?: readonly string[] | undefined;
  /** The URNs and names of the live grants in those places that the search was not asked to judge. */
  readonly unjudged?: readonly string[] | undefined;
}

export interface TerraformRemedies {
  /** The resources that write a changed list of this one. An undo must apply them too. */
  readonly parts: readonly TerraformPlace[];
  /** Such a list has an entry that none of them has. */
  readonly hasStranger: boolean;
  /** The lists without parts that have become shorter. A state does not say whether they once had parts. */
  readonly shrunkLists: readonly string[];
  /** The entries of `ignore` that cover the finding, and no other resource. None has a field that can be dangerous. */
  readonly ignores: readonly { readonly urn: string; readonly field?: string }[];
}

/** The findings that the command which undoes a report's changes leaves as they are. */
export interface NotUndone {
  /** `fault`: it does not work, though no field differs. `fields`: `--revert` can't put back all of its fields. */
  readonly resources: readonly {
    readonly entry: DriftEntry;
    readonly why: 'immutable' | 'unenforced' | 'fields' | 'untracked' | 'fault' | 'open edit';
  }[];
  readonly grants: number;
  readonly violations: number;
}

/** A step of the playbook, as the commands that undo and accept a change see it. */
export interface PlaybookStep {
  readonly address: string;
  readonly stack: string;
  /** Null for a step that only reads. The address, if only a read tells the URN. */
  readonly urn: string | null;
  readonly dependsOn: readonly string[];
  /** It differs from its last apply. `unknown` if that depends on a file that was not read. */
  readonly isEdited: boolean | 'unknown';
  /** It differs only because an adoption has accepted other values. */
  readonly lacksAccepted: boolean;
  /** No stack owns the resource that it ensures. */
  readonly isNew: boolean;
  readonly isAuthoritative: boolean;
}

/** A live grant that an authoritative step removes. */
export interface Removal {
  readonly urn: string;
  readonly stack: string;
  /** A plan with any of these steps removes it. */
  readonly steps: readonly string[];
}

/** A resource that the undo may write only because it can't leave it out. */
export interface AppliedDependency {
  readonly urn: string;
  readonly why: Exclude<Verdict, 'in_sync' | 'not_managed'> | 'edited';
  readonly fields: readonly string[];
}

/** Where work that nobody has applied yet gets in the undo's way. Steps are named by their addresses. */
export interface WaitingWork {
  /** The drifted steps that the undo leaves out, each with the steps that it needs: uncreated ones, or else immutable ones. */
  readonly stranded: readonly {
    readonly step: string;
    readonly needs: readonly string[];
    readonly areImmutable: boolean;
  }[];
  /** The drifted steps whose edit the undo applies too. */
  readonly edited: readonly string[];
}

/** A resource of a state that has changed, be it harmlessly, or that could not be read. */
export interface ChangedPlace extends TerraformPlace {
  /** The addresses of the other such resources that depend on it. */
  readonly neededBy: readonly string[];
}

export type OwnedSecret = UncomparedSecret & Pick<DriftEntry, 'urn' | 'stack'>;

export type DriftSummary = Readonly<Record<Verdict | 'ignored' | 'no_baseline', number>>;

export function countVerdicts(resources: readonly DriftEntry[]): Omit<DriftSummary, 'no_baseline'> {
  const verdicts = resources.map(({ ignored, drift }) => (ignored === null ? drift : 'ignored'));
  return countEach([...VERDICTS, 'ignored'], verdicts);
}

export interface EndedFinding {
  readonly state: 'kept' | 'uncounted' | 'unwatched' | 'unknown';
  readonly name: string;
  /** Null for a grant. */
  readonly urn: string | null;
  readonly authors?: readonly Author[] | undefined;
  readonly isDangerous: boolean;
}

/** Once its finding has ended, no later run reports the value. */
export function hasDangerousEnd({ notUndone = [] }: DriftReport): boolean {
  return notUndone.some(({ isDangerous }) => isDangerous);
}

export interface DriftReport
  extends SharedKeys<Report<'drift'>, 'summary' | 'not_checked' | 'left_out' | 'resources' | 'grants' | 'prices'>,
    Sighted,
    WithSpentIgnores {
  /** A plan needs no `--prune` to delete the undeclared resources. JSON leaves it out. */
  readonly prunesByDefault?: boolean;
  readonly resources: readonly DriftEntry[];
  readonly summary: DriftSummary;
  /** The things that the comparison of resources left unchecked. `driftGaps` adds the other gaps of the report. */
  readonly gaps?: readonly Gap[];
  /** The secrets behind the gap `secrets`. Not part of the JSON. */
  readonly uncomparedSecrets?: readonly OwnedSecret[];
  /** The fields, keys and grants that `drift` deliberately does not compare. */
  readonly leftOut?: readonly LeftOut[];
  /**
   * The live grants that no stack owns. Without `--grants` or an authoritative step, present only for public ones.
   */
  readonly grants?: readonly UncoveredGrant[] | undefined;
  /** The findings of `--known` that have ended without a proven undo. The JSON has a warning for each. */
  readonly notUndone?: readonly EndedFinding[] | undefined;
  /** The grants of `--known` that their policy has lost. Not part of the JSON. */
  readonly endedGrants?: readonly string[];
  /** The warnings of the entries' open edits. They are findings, so only JSON has them among the `diagnostics`. */
  readonly editWarnings?: readonly Diagnostic[];
  /** The names of the open edits of `--known` that have ended. Not part of the JSON. */
  readonly endedEdits?: readonly string[];
  /** The grants that an authoritative step removes. This key and the next two are not part of the JSON. */
  readonly unallowed?: readonly Removal[];
  /** Set if there is anything to undo. */
  readonly playbookSteps?: readonly PlaybookStep[];
  /** Beside Terraform's states. It keeps the resources that a part of the report hides. */
  readonly changedPlaces?: readonly ChangedPlace[];
  /** The number of entries under `ignore`, if infra.yaml has that key. Not part of the JSON. */
  readonly ignoreLength?: number | undefined;
  /** Under `infra ci drift --unapplied`. Not part of the JSON. */
  readonly unapplied?: Unapplied | undefined;
  /** As in a plan. Not part of the JSON. */
  readonly place_names?: Readonly<Record<string, string>>;
}

/**
 * Whether the report has a resource that is neither in sync nor ignored (an unreadable resource counts too), a live
 * grant that no stack owns, an unapplied change, or a violation of a policy of severity `error`. Warnings and exempted violations don't
 * count.
 */
export function hasDrift(report: DriftReport): boolean {
  const { resources, grants = [], violations = [] } = report;
  return (
    grants.length > 0 ||
    Boolean(report.unapplied?.changes.length) ||
    violations.some(forbids) ||
    resources.some((entry) => entry.drift !== 'in_sync' && entry.ignored === null)
  );
}

/** The paths of the entry's open edits that infra.yaml does not ignore. */
export function countedOpenEdits({ open_edits = [], ignored, ignored_fields }: DriftEntry): readonly string[] {
  return ignored === null ? open_edits.filter((path) => !Object.hasOwn(ignored_fields, path)) : [];
}

export function isDangerousDrift({ dangers = [] }: DriftEntry): boolean {
  return dangers.some(({ kind }) => kind !== 'dropped-field');
}

/** Nobody should be led to accept a dangerous change, unless its undo is blocked or loses data. */
export function isOnlyToUndo(entry: DriftEntry): boolean {
  return isDangerousDrift(entry) && entry.undoObstacle === undefined;
}

export type PruneObstacle = 'skipped' | 'found' | 'protected' | 'open edit';

export type OrphanEntry = Omit<Printed<typeof orphan>, 'price'> &
  Priced & {
    /** Why a plain prune would leave it, as far as the log and the playbooks tell. Not part of the JSON. */
    readonly obstacles?: readonly PruneObstacle[];
  };

/** A live IAM grant that no stack owns, on a resource that a stack manages, or on its project or folder. */
export interface UncoveredGrant extends Omit<Printed<typeof grant>, 'group'> {
  readonly condition: JsonObject | null;
  /** The URN that the grant would have if a step declared it. This key and the next five are not part of the JSON. */
  readonly urn: string;
  readonly stack: string;
  /** The member stands for everybody, as `allUsers` does. */
  readonly isPublic: boolean;
  /** The role lets its member decide who has access, as an owner's does. */
  readonly administers?: boolean | undefined;
  /** The URN of the resource that the grant is on, if the stack owns that resource. */
  readonly holder: string | null;
  /** The connection settings, such as a Yandex folder, with which a provider can reach the grant's resource. */
  readonly settings?: JsonObject;
  /** A binding or policy of Terraform's allows no such member. Not part of the JSON. */
  readonly isExtraMember?: boolean;
  /** Set if `resource` is a group. The JSON has only its `group`. */
  readonly membership?: LiveMembership | undefined;
}

/** The result of a search for grants that no stack owns. `diagnostics` name the IAM policies that could not be read. */
export interface FoundGrants extends Sighted, WithSpentIgnores {
  /** The resources whose grants were read. For a group, whose members were read, `group` is that group as a member. */
  readonly searched?: readonly {
    readonly name: string;
    /** A project or folder that was read only because it holds a checked resource. */
    readonly isHome?: boolean;
    readonly group?: string | null;
    /** For a group: the live member of each membership, by the URN that the log has for it, if any. */
    readonly members?: ReadonlyMap<string, string>;
    /** Whether the URN names a grant on this resource that is neither live nor owned. */
    isGone(urn: string): boolean;
  }[];
  /** The number of owned resources whose grants were not searched. */
  readonly unsearched?: number;
  /** The names of the buckets among them, which may have IAM bindings. */
  readonly unsearchedBuckets?: readonly string[];
  /** The left-out grants of service agents, each with the number of the agent's own project. */
  readonly agents?: readonly { readonly urn: string; readonly member: string; readonly project: string }[];
  /** The numbers of the projects that the run knows. */
  readonly knownProjects?: readonly string[];
  /** The unowned grants that are deliberately not reported, such as the grants of the cloud's service agents. */
  readonly leftOut?: readonly LeftOut[];
  readonly grants: readonly UncoveredGrant[];
  readonly exemptions?: readonly UnownedExemptions[];
  readonly diagnostics: readonly Diagnostic[];
}

/** A live audit configuration that no stack owns, and that exempts members. */
export interface UnownedExemptions {
  readonly urn: string;
  readonly stack: string;
  readonly actual: JsonObject;
  /** A sentence for each exemption. */
  readonly texts: readonly string[];
}

export interface OrphansReport
  extends SharedKeys<
      Report<'orphans'>,
      'not_checked' | 'grants' | 'unmanaged' | 'unread_dangers' | 'orphans' | 'prices' | keyof typeof SEARCHED
    >,
    Sighted,
    WithSpentIgnores {
  readonly orphans: readonly OrphanEntry[];
  /** `prune` is null if a prune would miss an orphan, whose playbook is gone. Not part of the JSON. */
  readonly commands?: { readonly prune: string | null; readonly forget: string } | undefined;
  /** For a search without a playbook or a state: its scope. Not part of the JSON. */
  readonly byLogAlone?: { readonly scope: string } | undefined;
  /** The number of entries under `ignore`, if infra.yaml has that key. Not part of the JSON. */
  readonly ignoreLength?: number | undefined;
  /** Terraform may be running. Not part of the JSON. */
  readonly hasLockedState?: boolean | undefined;
  /**
   * The things left unchecked because of the log, the selection or the IAM policies. `orphansGaps` adds the other gaps.
   */
  readonly gaps?: readonly Gap[];
  readonly grants: readonly UncoveredGrant[];
  /** The live resources that no stack owns. Present only under `--unmanaged`. */
  readonly unmanaged?: UnmanagedReport | undefined;
  /** The URNs or names of the resources of `--known` that no longer exist. Not part of the JSON. */
  readonly gone?: readonly string[] | undefined;
}

export function hasOrphans({ orphans, grants, unmanaged }: OrphansReport): boolean {
  return [orphans, grants, unmanaged?.resources ?? []].some(({ length }) => length > 0);
}

export function isDangerousGrant({ isPublic, administers = false }: UncoveredGrant): boolean {
  return isPublic || administers;
}

export function isOfUnreadPolicy({ code, unread }: Diagnostic): boolean {
  return code === 'GRANTS_UNCHECKED' || (code === 'PERMISSION_DENIED' && unread?.grantsOn !== undefined);
}

/** The gap for the diagnostics of a search for grants. */
export function unreadPolicies(diagnostics: readonly Diagnostic[]): readonly Gap[] {
  const names = [...new Set(diagnostics.flatMap(({ unread }) => unread?.grantsOn ?? []))];
  return gapsOf({ unread_policies: diagnostics.length }).map((gap) => (names.length === 0 ? gap : { ...gap, names }));
}

/** The limits of searches for grants. One reader may know the project of an agent that another has found. */
export function grantGaps(found: readonly FoundGrants[]): readonly Gap[] {
  const unsearched_grants = found.reduce((sum, { unsearched = 0 }) => sum + unsearched, 0);
  const known = new Set(found.flatMap(({ knownProjects = [] }) => knownProjects));
  const agents = found.flatMap((one) => one.agents ?? []).filter(({ project }) => !known.has(project));
  const members = [...new Set(agents.map(({ member }) => member))].sort();
  const names = found.flatMap(({ unsearchedBuckets = [] }) => unsearchedBuckets);
  return [...gapsOf({ unsearched_grants }).map((gap) => ({ ...gap, names })), ...namedGap('unknown_agents', members)];
}

export function driftGaps({ gaps = [], summary, diagnostics }: DriftReport): readonly Gap[] {
  const withCode = (wanted: Code) => diagnostics.filter(({ code }) => code === wanted);
  const unread_metadata = withCode('METADATA_UNCHECKED').length;
  const unread_variables = withCode('DEPLOYMENT_UNCHECKED').length;
  const all = [
    ...gaps,
    ...gapsOf({ no_baseline: summary.no_baseline, unread: summary.unchecked, unread_metadata, unread_variables }),
    ...unreadPolicies(diagnostics.filter(isOfUnreadPolicy)),
  ];
  // Sort the gap `grants` last: nearly every run has it, and it must not distract from rarer gaps.
  return all.toSorted((a, b) => Number(a.reason === 'grants') - Number(b.reason === 'grants'));
}

export function orphansGaps({ gaps = [], unmanaged, diagnostics }: OrphansReport): readonly Gap[] {
  const unread_assets = Number(diagnostics.some(({ code }) => code === 'PARTIAL_SEARCH'));
  return [...gaps, ...gapsOf({ unread_assets }), ...(unmanaged === undefined ? [] : searchGaps(unmanaged))];
}

/** A project rarely has resources of an API that it does not use, so the refusal of that list is no failure. */
function searchGaps({ notSearched, failedLists = [] }: UnmanagedReport): readonly Gap[] {
  const failures = failedLists.filter(
    ({ kind, why, isOfUnusedApi, mayHideStores }) =>
      why !== null && (!isOfUnusedApi || mayHideStores || kind === 'assets'),
  );
  const causes = [...new Set(failures.flatMap(({ why, hasDiagnostic }) => (hasDiagnostic ? [] : (why ?? []))))];
  return judgedGap('not_searched', notSearched, failures.length > 0).map((gap) => ({ ...gap, causes }));
}

const UNSEEN_CLAIMS: readonly GapReason[] = ['excluded_states', 'skipped_states', 'unidentified_types'];

/** The reasons for which Terraform may own a resource that the report lists as unmanaged. */
export function whyTerraformMayOwn({ gaps = [] }: OrphansReport): readonly Gap[] {
  return gaps.filter(({ reason }) => UNSEEN_CLAIMS.includes(reason));
}

export type OwnedEntry = Printed<typeof owned>;
export type OwnedReport = SharedKeys<Report<'log owned'>, 'owned'> & { readonly owned: readonly OwnedEntry[] };

type Envelope = 'format_version' | 'command';
export type ValidateReport = SharedKeys<Report<'validate'>, Envelope | 'valid'>;
export type ShowReport = SharedKeys<Report<'show'>, Envelope>;
export type ShownResource = ShowReport['resources'][number];
export type HistoryReport = SharedKeys<Report<'history'>, Envelope>;
export type PastRun = HistoryReport['runs'][number];
export type PastChange = PastRun['changes'][number];

type PrintedInGraph = 'address' | 'step' | 'action' | 'provider' | 'urn' | 'stack' | 'depends_on' | 'source';
type DescribesResource = 'words' | 'input' | 'desired' | 'actual' | 'resource_id';

export interface GraphStep extends Pick<PlanStep, PrintedInGraph | DescribesResource> {
  /** The addresses of the steps that must end before this step starts, whether they succeed or fail. */
  readonly after: readonly string[];
}

export interface GraphStack {
  readonly stack: string;
  readonly needs: readonly string[];
  /** The paths of its playbooks. */
  readonly playbooks: readonly string[];
}

export interface GraphReport {
  /** The paths of the playbooks. */
  readonly playbooks: readonly string[];
  /** The steps, each after its dependencies. */
  readonly steps: readonly GraphStep[];
  /** Present only under `--all` and `--stacks`. Needed stacks come first. */
  readonly stacks?: readonly GraphStack[];
  readonly diagnostics: readonly Diagnostic[];
}

export interface HistoryEntry {
  readonly sequence: number | null;
  readonly recordedAt: string | null;
  readonly actor: string | null;
  /** Only in `why`, and if the row's run has recorded one. */
  readonly commit?: NonNullable<Report<'why'>['commits']>[number];
  readonly item:
    | { readonly kind: 'fact'; readonly fact: ProviderFact }
    | { readonly kind: 'intent'; readonly urn: string; readonly address: string; readonly operation: string }
    | {
        readonly kind: 'outcome';
        readonly intentSequence: number;
        readonly status: string;
        readonly code: string | null;
        readonly operationName: string | null;
      }
    /** The outputs that `stack` publishes, or those of `needed` that it is applied with. */
    | {
        readonly kind: 'outputs';
        readonly stack: string;
        readonly needed: string | null;
        readonly names: readonly string[];
      }
    | { readonly kind: 'leftovers'; readonly stack: string; readonly playbook: string; readonly count: number }
    | { readonly kind: 'other'; readonly type: string };
  /** The log's row as JSON, with its secrets redacted. */
  readonly json: ExactJson;
}

export type CheckStatus = Check['status'];

export interface Check extends Omit<Report<'doctor'>['checks'][number], 'detail'> {
  readonly detail: Hint;
  /** Of a skipped check: it should have run. Not part of the JSON. */
  readonly isPrevented?: boolean;
}

/** Its diagnostics are those of the checks that failed or warned. */
export interface DoctorReport extends SharedKeys<Report<'doctor'>, 'checks'> {
  readonly checks: readonly Check[];
}

export type RecoverVerdict = RecoverEntry['verdict'];

/** One interrupted request in the report of `recover`. Its `hint` is null if the user has nothing left to do. */
export interface RecoverEntry extends Omit<Printed<typeof request>, 'hint'> {
  readonly hint: Hint | null;
  /** The kind of write that the request was. Not part of the JSON. */
  readonly operation: WriteChange;
  /** Whether the request took effect, or null if that is unknown. Not part of the JSON. */
  readonly happened: boolean | null;
  /** A read shows its effect, but the cloud has not finished, and may yet fail. Not part of the JSON. */
  readonly isUnderWay?: boolean;
}

type RecoverLists = 'resolved' | 'unresolved' | 'rolled_back' | 'abandoned';

export type RecoverReport = SharedKeys<Report<'recover'>, RecoverLists> &
  Readonly<Record<RecoverLists, readonly RecoverEntry[]>>;

/** The result of `infra explain` for a provider, a service, a kind or a field. It is also the command's JSON. */
export interface Explanation {
  readonly name: string;
  /** The explanation's lists, by heading: `actions`, `names`, `versions`, `options`, `kinds`. */
  readonly facts: Readonly<Record<string, readonly string[]>>;
  readonly fields: readonly {
    readonly name: string;
    readonly type: string;
    readonly traits: readonly string[];
    /** Unset if the default is not known, is empty, or depends on other fields. */
    readonly default?: ExplainedDefault;
    /** Google's own words, with `--docs`. */
    readonly description?: string | undefined;
  }[];
  /** An input of the kind's main action. It needs no key such as `project`. */
  readonly example: JsonObject | null;
  /** The step of that input, with its project and place as keys, after the steps that it refers to. */
  readonly example_steps: readonly ExampleStep[];
}

/** The value that a create without the field gives it. */
export interface ExplainedDefault {
  readonly value: Json;
  /** A `test log` is a recording that a mock may have answered. */
  readonly source: 'recording' | 'document' | 'magic-modules' | 'test log' | 'hand-written';
  /** The path of the object around the field, if only a create without that object gives the value. */
  readonly only_without?: string;
}

export interface ExampleStep extends Readonly<Partial<Record<PlaceKey, string>>> {
  readonly step: string;
  readonly action: string;
  readonly input: JsonObject;
}
