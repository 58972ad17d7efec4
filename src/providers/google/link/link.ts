import type { Diagnostic } from '../../../core/diagnostics.ts';
import { usePublicValue } from '../../../core/secrets/public-env.ts';
import { LOCATORS } from '../../../core/secrets/secret.ts';
import { SOURCES, withDeclaredSources } from '../../../core/secrets/secret-sources.ts';
import type { ActionSpec, Declaration, FormatStrictness, LinkResult } from '../../../core/steps/action-spec.ts';
import type { Bearing } from '../../../core/steps/catalogue.ts';
import { PLACE_KEYS, type UsedKeys, type WrittenInput } from '../../../core/steps/common-keys.ts';
import type { Step } from '../../../core/steps/step.ts';
import { mapLeaves } from '../../../core/value-paths.ts';
import { isHidden } from '../../../core/values/redaction-marks.ts';
import {
  displayObject,
  isKnown,
  isUnknown,
  omit,
  onceWeakly,
  type Value,
  type ValueObject,
} from '../../../core/values/value.ts';
import { type LinkProblem, readInput } from '../../kit/inputs.ts';
import { type DraftResult, draftAll, stepDiagnostic } from '../../kit/linking.ts';
import { actionNamed, type GoogleAction } from '../actions.ts';
import type { ParsedInput } from '../definition/define-resource.ts';
import { strayPaths } from '../definition/folder-paths.ts';
import { hasNoMember } from '../definition/grant-inputs.ts';
import { displayPath, withOrganizationAsParent } from '../definition/inputs.ts';
import { isLogicalId, withLogicalId } from '../generic/keys/logical-id.ts';
import { readWithoutMember, withAuthority } from './authoritative-input.ts';
import { idsAsLinks, withLinkAsHolder } from './compute-ids.ts';
import { type Draft, FolderResolver } from './folder-references.ts';
import { likelyDraft, withLikelyOrder } from './likely-order.ts';
import { typoWarnings } from './likely-typos.ts';
import { lateMemberProblems } from './members-from-results.ts';
import { bearingOfDraft, Order } from './order.ts';
import { withOwnProject } from './project-and-labels.ts';
import { misplacedShortNames } from './short-names.ts';
import { type Identity, identitiesOf, withIds } from './step-urns.ts';

/** Reads the inputs of all steps and ties them together: places, URNs, order. */
export function link(
  steps: readonly Step[],
  strictness: (step: Step) => FormatStrictness,
  isDry?: (step: Step) => boolean,
): LinkResult {
  const { drafts: parsed, diagnostics } = draftAll('google', steps, (step) => parseStep(step, strictness(step)));
  for (const found of misplacedShortNames(parsed)) diagnostics.push(found);
  const byAddress = new Map(parsed.map((one) => [one.step.address, one]));
  const drafts = parsed.map((one) => draftOf(one, (address) => byAddress.get(address)));
  const places = new FolderResolver(drafts);
  for (const draft of drafts) {
    const { problem } = places.resolve(draft);
    if (problem) diagnostics.push(linkDiagnostic(problem, draft.step, isDry?.(draft.step) ? 'warning' : 'error'));
    diagnostics.push(...idsAsLinks(draft, (address) => byAddress.get(address)));
    for (const found of lateMemberProblems(draft, (address) => byAddress.get(address)))
      diagnostics.push(linkDiagnostic(found, draft.step, strictness(draft.step)));
  }
  for (const warning of typoWarnings(drafts)) diagnostics.push(warning);
  const order = new Order(drafts, places);
  const identities = identitiesOf(drafts, places);
  const declared = drafts.map((draft) => withAuthority(declare(draft, identities.get(draft), places, order)));
  const declarations = withLikelyOrder(declared, drafts);
  return { declarations: new Map(withSecretModels(declarations).map((one) => [one.address, one])), diagnostics };
}

export function bearingOf(step: Step): Bearing | null {
  const parsed = parseStep(step, 'warning')?.draft;
  // Those kinds take their names from the steps that they refer to.
  if (parsed == null || (parsed.resource?.linkSteps !== undefined && !isKnown(parsed.desired))) return null;
  const draft = draftOf(parsed, () => undefined);
  const [written, likely] = [bearingOfDraft(draft), bearingOfDraft(likelyDraft(draft))];
  const both = (key: keyof Bearing) => written[key] && likely[key] && [...new Set([...written[key], ...likely[key]])];
  return { knownAs: both('knownAs'), looksFor: both('looksFor') };
}

/** A read must hide what other steps declare as secret in resources of its kind. */
function withSecretModels(declarations: readonly Declaration[]): readonly Declaration[] {
  const holders = declarations.filter(({ secrets }) => secrets !== undefined);
  if (holders.length === 0) return declarations;
  return declarations.map((one) => {
    if (one.action.kind !== 'read') return one;
    const ofKind = holders.filter(({ action }) => action.resourceType === one.action.resourceType);
    const secretModels = ofKind.map(({ desired }) => omit(displayObject(desired), ['name']));
    return { ...one, options: { ...one.options, secretModels } };
  });
}

type ParsedStep = Omit<Draft, 'project' | 'folderReference'> & Pick<ParsedInput, 'shortNames'>;

function parseStep(step: Step, strictness: FormatStrictness): DraftResult<ParsedStep> | null {
  const named = actionNamed(step.action);
  if (named === null) return null;
  const { spec, resource } = named;
  const parsed = withSecrets(parseOnce(named, step), named, step);
  const { desired, options, fields, shortNames = [] } = parsed;
  const stray = spec.kind === 'delete' ? [] : strayPaths(desired, resource?.placeKey);
  const problems = [...parsed.problems, ...stray, ...logicalIdProblems(named, step, desired)];
  const diagnostics = problems.map((problem) => linkDiagnostic(problem, step, strictness));
  if (problems.some((problem) => !problem.isFormat)) return { draft: null, diagnostics };
  return { draft: { step, address: step.address, spec, resource, desired, options, fields, shortNames }, diagnostics };
}

function logicalIdProblems({ resource, spec }: GoogleAction, { logicalId }: Step, desired: ValueObject): LinkProblem[] {
  if (logicalId === null) return [];
  const at = { path: ['..', 'logical_id'], isFormat: false };
  if (resource?.takesLogicalId !== true || spec.kind === 'read' || 'name' in desired) {
    const detail = 'Of Google\'s steps, only that of a key without "name" takes a "logical_id".';
    return [{ ...at, code: 'UNKNOWN_KEY', detail, hint: 'remove it' }];
  }
  const detail = '"logical_id" may have only letters, digits, ".", "-" and "_".';
  return isLogicalId(logicalId) ? [] : [{ ...at, code: 'INVALID_VALUE', detail, hint: 'logical_id: partner' }];
}

/** `drift` links a playbook three times, and checking an input against its API table is most of that work. */
function parseOnce(named: GoogleAction, step: Step): ParsedInput {
  return named.action.parse === undefined ? parseHandWritten(named, step) : parsedInput(step, named);
}

const parsedInput = onceWeakly((step: Step, named: GoogleAction): ParsedInput => {
  const { parse, complete } = named.action;
  return parse === undefined || complete === undefined ? parseHandWritten(named, step) : parse(step);
});

function parseHandWritten(named: GoogleAction, step: Step): ParsedInput {
  const parse = (one: Step) => named.action.parse?.(one) ?? parseInput(named, one);
  const { input, completion } = withOwnProject(named, step);
  const { problems, shortNames } = completion;
  if (problems.length > 0) return { desired: {}, options: {}, fields: {}, problems };
  return input === step.input ? parse(step) : { ...parse({ ...step, input }), shortNames };
}

export function placeKeysUsedBy({ name }: ActionSpec, step: WrittenInput): UsedKeys {
  const named = actionNamed(name);
  if (named === null) return new Map();
  const { used, problems } = named.action.complete?.(step) ?? withOwnProject(named, step).completion;
  // The step's own error comes first: without it, the step might use any key.
  return problems.length === 0 ? used : new Map(PLACE_KEYS.map((key) => [key, used.get(key) ?? null]));
}

/** Refuses a secret in the resource's name, and adds the results that the step's secrets are made from. */
function withSecrets(parsed: ParsedInput, { resource, spec }: GoogleAction, step: Step): ParsedInput {
  if (step.secrets === undefined) return parsed;
  const isValid = parsed.problems.every(({ isFormat }) => isFormat);
  const shown = displayObject(parsed.desired);
  const withOthers = mapLeaves(shown, (leaf) => (isHidden(leaf) ? 'other' : leaf)) as ValueObject;
  const isInUrn = isValid && resource?.urn(shown) !== resource?.urn(withOthers);
  const locator = LOCATORS.find((key) => step.secrets?.has(key));
  if (locator !== undefined || isInUrn) {
    const detail = "A secret can't be part of a resource's name or key: those are shown and recorded.";
    const hint = usePublicValue({ sources: [...step.secrets.values()].flatMap(({ sources }) => sources) });
    const path = locator === undefined ? [] : [locator];
    return { ...parsed, problems: [{ code: 'SECRET_MISPLACED', path, detail, hint, isFormat: false }] };
  }
  const desired = spec.kind === 'ensure' ? withDeclaredSources(parsed.desired, step) : parsed.desired;
  return desired === parsed.desired
    ? parsed
    : { ...parsed, desired, fields: { ...parsed.fields, [SOURCES]: 'mutable' } };
}

function parseInput({ action, resource }: GoogleAction, { input, guard }: Step): ParsedInput {
  const given = withOrganizationAsParent(input, guard?.requireOrg ?? null);
  const { values, problems } = hasNoMember(input) ? readWithoutMember(action, given) : readInput(action.input, given);
  const desired: Record<string, Value> = {};
  const options: Record<string, Value> = {};
  for (const { key, isOption } of action.input) {
    const value = values[key];
    if (value === undefined) continue;
    if (isOption) options[key] = value;
    else desired[key] = value;
  }
  return {
    desired: action.desired?.(desired) ?? desired,
    options,
    fields: action.fields?.(options) ?? resource?.fields ?? {},
    problems: [...problems, ...(hasNoMember(input) ? [] : (action.check?.(values) ?? []))],
  };
}

/** A problem at its place in the playbook. A wrong format is only a warning if the real cloud is not called. */
function linkDiagnostic(problem: LinkProblem, step: Step, strictness: FormatStrictness): Diagnostic {
  const [first, besideInput, ...rest] = problem.path;
  const key = problem.code === 'UNKNOWN_KEY' && step.modifiers && step.positions.keyAt?.(['input', ...problem.path]);
  if (key) return { ...stepDiagnostic(step, problem), source: key };
  if (first === '..') return stepDiagnostic(step, { ...problem, path: rest }, besideInput);
  const asWritten = stepDiagnostic(step, problem);
  if (problem.isDoubt === true && asWritten.severity === 'warning') return asWritten;
  const code = problem.isFormat && strictness !== 'error' ? 'FORMAT_WARNING' : problem.code;
  return stepDiagnostic(step, { ...problem, code: problem.isDoubt === true ? 'DOUBTFUL_VALUE' : code });
}

function draftOf(parsed: ParsedStep, stepAt: (address: string) => ParsedStep | undefined): Draft {
  const { resource } = parsed;
  const desired = resource?.linkSteps?.(parsed.desired, stepAt) ?? withLinkAsHolder(parsed, stepAt);
  const place = desired[resource?.placeKey ?? ''];
  const folderReference = isUnknown(place) ? place : displayPath(String(place));
  // Extended in place: a spread with new keys is slow, and there may be 100,000 steps.
  return Object.assign(parsed, { desired, folderReference, project: resource?.order.project?.(desired) ?? '' });
}

function declare(draft: Draft, identity: Identity | undefined, places: FolderResolver, order: Order): Declaration {
  const { address, resource, spec, fields } = draft;
  const { desired, options, lookups } = withIds(draft, places);
  const logicalId = draft.step.logicalId ?? undefined;
  const awaitedGrants = order.grantsFor(draft);
  const mayRead = order.possibleSources(draft);
  return {
    address,
    action: spec,
    ...identity,
    urn: withLogicalId(identity?.urn ?? null, logicalId),
    ...(logicalId !== undefined && { logicalId }),
    ...(lookups.length > 0 && { lookups }),
    desired,
    options,
    fields,
    secrets: draft.step.secrets,
    file: draft.step.file,
    dependsOn: order.inferredFor(draft),
    softDependsOn: order.softFor(draft),
    ...(awaitedGrants && { awaitedGrants }),
    ...(mayRead && { mayRead }),
    needs: order.containersOf(draft),
    batchKey: spec.kind === 'read' ? null : (resource?.batchKey?.(desired) ?? null),
  };
}
