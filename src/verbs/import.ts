import { type Listing, listingWords } from '../core/advised-listings.ts';
import { advice, type Hint, hintText, infra } from '../core/command-hints.ts';
import { type Diagnostic, DiagnosticError, detailText, diagnostic, failure } from '../core/diagnostics.ts';
import {
  type DraftedScope,
  type ImportResult,
  type LeftOut,
  linkedInput,
  partialListLines,
  type StepDraft,
  type UnmanagedQuery,
} from '../core/documents/inventory.ts';
import type { ShortForm } from '../core/documents/short-form.ts';
import type { Catalogues } from '../core/steps/catalogue.ts';
import { type Json, type JsonObject, unknownOf, type ValueObject } from '../core/values/value.ts';
import { MAX_BYTES } from '../playbook/files/read-bytes.ts';
import { MAX_STEPS } from '../playbook/steps/loops.ts';
import { type PlaybookText, type StepText, writePlaybook } from '../playbook/syntax/write-playbook.ts';
import { nameSteps } from './import/names.ts';
import { onlyResource } from './import/one-resource.ts';
import { playbookName } from './import/playbook-name.ts';
import { sectionsOf } from './import/sections.ts';
import { shortPlaybook } from './import/short.ts';
import type { InventoryRequest } from './inventory.ts';
import { withOneEnableCommand } from './watching/disabled-apis.ts';
import { draftsWithoutSecrets, withoutStateSecrets } from './watching/state-secrets.ts';

export interface ImportRequest extends InventoryRequest {
  /** The name or id of the only resource to import. */
  readonly resource?: string | undefined;
  /** Null: the playbook names no stack. */
  readonly stack: string | null;
  readonly listing?: Listing;
  /** `identity` of the project's configuration; null or left out: it has none. */
  readonly identity?: Json;
  /** Written under `defaults`: `{ type: gcp_adc, credential: ... }`; null: none. */
  readonly auth: JsonObject | null;
  /** Written under `defaults`; null or left out: the real cloud. */
  readonly endpoint?: JsonObject | null;
  /** Patterns of members whose grants are left out; null: the provider's own list. */
  readonly leaveOut: readonly string[] | null;
  /** `--unmanaged`: writes only the resources that no stack owns, as short steps. */
  readonly unmanaged?: UnmanagedQuery | undefined;
  /** Set if Terraform's states own resources too: the warnings about those states, and their secrets. */
  readonly ofStates?: { readonly warnings: readonly Diagnostic[]; readonly secrets: readonly string[] } | undefined;
  /** Unset under `--no-short`, which gives NoETL's form. */
  readonly short?: (ShortForm & { readonly catalogues: Catalogues }) | undefined;
  /** Adds the run's flags to the commands in the playbook's comment. */
  readonly completeCommands?: (line: Hint) => string;
}

type Sections = PlaybookText['sections'];

/** The playbook's comment names this many omitted resources for each reason, and counts the rest. */
const NAMED = 20;

/** Writes a playbook of the live resources in a scope. Throws DiagnosticError if any of the scope can't be read. */
export async function runImport(request: ImportRequest): Promise<ImportResult> {
  const { kinds, stack, identity = null, leaveOut, unmanaged, endpoint = null } = request;
  const listed = await request.reader.draftSteps({
    kinds,
    stack,
    identity,
    leaveOut,
    unmanaged,
    isShort: request.short !== undefined,
    isElsewhere: endpoint !== null,
  });
  if (listed.kind === 'failed') throw new DiagnosticError([listed.why]);
  const chosen = request.resource === undefined ? listed : onlyResource(listed, request.resource);
  const secrets = request.ofStates?.secrets ?? [];
  const drafted = { ...chosen, found: draftsWithoutSecrets(chosen.found, secrets) };
  const { provider, scope, steps, leftOut } = drafted.found;
  const { notSearched = [] } = drafted;
  const ofSearch = withOneEnableCommand(drafted.warnings ?? []);
  const warnings = [...withoutStateSecrets(ofSearch, secrets), ...(request.ofStates?.warnings ?? [])];
  if (steps.length === 0) throw new DiagnosticError([nothingIn(drafted.found, request, drafted), ...warnings]);
  const hasShortSteps = unmanaged !== undefined;
  const gaps = [...partialListLines(notSearched), ...warnings.map(detailText)];
  const playbookOf = (sections: Sections): PlaybookText => {
    const comment = [...header(drafted.found, request, sections), ...gaps.flatMap((line) => ['', line])];
    return {
      comment: comment.map((line) => request.completeCommands?.(line) ?? hintText(line)),
      name: playbookName(
        `import ${scope}`,
        steps.map(({ input }) => input),
      ),
      defaults: defaultsOf(request, drafted.found),
      hasShortSteps,
      sections,
    };
  };
  const text =
    request.short === undefined
      ? writePlaybook(playbookOf(longSections(steps, hasShortSteps ? {} : { provider })))
      : await shortPlaybook(playbookOf, steps, request.short);
  refuseTooLarge(scope, steps, text);
  return { provider, scope, text, steps: steps.length, leftOut, notSearched, warnings };
}

/** Throws DiagnosticError if the playbook is too large for `plan`. Each element of a list may become a step. */
function refuseTooLarge(scope: string, steps: readonly StepDraft[], text: string): void {
  const sizeOf = ({ input }: StepDraft) => Math.max(1, Object.values(input).filter(Array.isArray).flat().length);
  const size = steps.reduce((sum, step) => sum + sizeOf(step), 0);
  if (size <= MAX_STEPS && Buffer.byteLength(text) <= MAX_BYTES) return;
  const detail = `${scope} does not fit into one playbook of ${MAX_STEPS} steps and ${MAX_BYTES >> 20} MiB.`;
  throw failure('YAML_LIMIT', detail, 'import one folder at a time: --from folders/ID');
}

function nothingIn(
  { scope, leftOut }: DraftedScope,
  { unmanaged }: ImportRequest,
  { notSearched = [], warnings = [] }: Partial<Pick<ImportResult, 'notSearched' | 'warnings'>>,
) {
  const place = warnings.length === 0 ? scope : `What could be listed of ${scope}`;
  const reasons = leftOut.map(({ why, what }) => `${why} (${what.length})`);
  const hint = reasons.length === 0 ? null : `Left out: ${reasons.join('; ')}.`;
  const nothing = `${place} has nothing ${unmanaged === undefined ? '' : 'unmanaged '}that a playbook could declare.`;
  return diagnostic('NOT_FOUND', [nothing, ...partialListLines(notSearched)].join(' '), { hint, retryable: false });
}

function defaultsOf({ auth, endpoint = null }: ImportRequest, { stack, defaults }: DraftedScope): ValueObject {
  return {
    ...(stack === null ? {} : { stack }),
    reconcile: 'enforce',
    ...defaults,
    ...(endpoint === null ? {} : { endpoint }),
    ...(auth === null ? {} : { auth }),
  };
}

function header(drafted: DraftedScope, request: ImportRequest, sections: Sections): readonly Hint[] {
  const { unmanaged, ofStates, short } = request;
  const adopt = adoptLines(request, sections);
  const owners = ofStates === undefined ? 'no stack' : 'no stack or Terraform state';
  const counted = short === undefined ? [] : drafted.leftOut.filter(({ isOfCloud }) => isOfCloud);
  const counts = counted.map(({ why, what }) => `Left out: ${why} (${what.length})`);
  return [
    `What is live in ${drafted.scope}${unmanaged === undefined ? '' : ` and owned by ${owners}`}, as infra import found it.`,
    MAY_HOLD_SECRETS,
    '',
    ...(drafted.unmarked === 0 ? recordedLines(drafted, adopt) : markedLines(drafted, adopt)),
    ...listingLines(request),
    ...(drafted.remarks.length === 0 ? [] : ['', ...drafted.remarks]),
    ...(counts.length === 0 ? [] : ['', ...counts]),
    ...drafted.leftOut.flatMap((one) => (counted.includes(one) ? [] : leftOutLines(one, NAMED))),
  ];
}

export const MAY_HOLD_SECRETS =
  'Read it before you commit it: a script, variable or other free text may hold a secret.';
export const THIS_FILE = { placeholder: '<this file>' };
const BEFORE_MOVING = 'Do so before you move steps to another playbook: adopting that one would accept its drift too.';
const PLAN_AND_APPLY = [
  advice`  ${infra('plan', THIS_FILE)}`,
  advice`  ${infra('apply', THIS_FILE, '--confirm', { placeholder: '<digest>' })}`,
];
const WITHOUT_ADOPT = "An apply alone manages their fields, but destroy and prunes then won't delete them.";

/**
 * The header's lines with the `adopt` command. For one resource it names the step, which people paste into their own
 * playbook.
 */
function adoptLines({ resource, unmanaged }: ImportRequest, sections: Sections): readonly Hint[] {
  const named = resource === undefined ? [] : sections.flatMap(({ steps }) => steps);
  const command = infra('adopt', THIS_FILE, ...named.flatMap(({ step }) => ['--target', step]));
  const adopt = [advice`  ${command}`, 'Review it, then run it again with --confirm <digest>'];
  return resource === undefined && unmanaged === undefined ? adopt : [...adopt, BEFORE_MOVING];
}

/** The header's lines on listing the file in infra.yaml, if the stack's commands read only listed playbooks. */
function listingLines({ stack, listing }: ImportRequest): readonly Hint[] {
  if (stack === null || !listing?.playbooks.length) return [];
  return ['If the steps stay in this file, list it:', advice`  ${listingWords(listing, THIS_FILE)}`];
}

function recordedLines({ steps }: DraftedScope, adopt: readonly Hint[]): readonly Hint[] {
  const failed = steps.filter(({ hasFailed }) => hasFailed).map(({ key }) => `  ${key.replace(/^[\w.]+:/, '')}`);
  const toRecord = 'To record that the stack owns these resources, run:';
  if (failed.length === 0) return [`Its plan changes nothing. ${toRecord}`, ...adopt, WITHOUT_ADOPT];
  return [
    'The cloud reports these as failed. The plan deploys such a resource again, or is blocked if no update can repair it:',
    ...failed,
    `The others are as declared. ${toRecord}`,
    ...adopt,
    WITHOUT_ADOPT,
  ];
}

function markedLines({ unmarked }: DraftedScope, adopt: readonly Hint[]): readonly Hint[] {
  const these = unmarked === 1 ? 'One of these resources does' : `${unmarked} of these resources do`;
  return [
    'To record that the stack owns all this:',
    ...adopt,
    `${these} not have ownership labels yet. The plan adds the labels and changes nothing else.`,
    'infra changes or deletes a resource only after its labels are applied:',
    ...PLAN_AND_APPLY,
  ];
}

export function leftOutLines({ why, what }: LeftOut, limit = what.length): readonly string[] {
  const named = what.length > limit ? [...what.slice(0, limit), `and ${what.length - limit} more`] : what;
  return ['', `Left out: ${why} (${what.length})`, ...named.map((item) => `  ${item}`)];
}

function longSections(steps: readonly StepDraft[], provider: JsonObject) {
  const names = nameSteps(steps);
  return sectionsOf(steps, (draft) => stepOf(provider, draft, names));
}

/** The draft as a playbook's step, with references to the other steps. `provider` is empty for a short step. */
function stepOf(provider: JsonObject, draft: StepDraft, names: ReadonlyMap<string, string>): StepText {
  const input = linkedInput(draft, ({ key, by }) => {
    const address = names.get(key);
    return by === 'step' || address === undefined ? address : unknownOf([{ address, path: 'resource.name' }]);
  });
  const tool = { ...provider, action: draft.action, ...draft.tool, input };
  return { comment: draft.notes, step: names.get(draft.key) ?? draft.key, tool };
}
