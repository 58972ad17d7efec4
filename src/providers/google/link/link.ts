import type { Diagnostic } from '../../../core/diagnostics.ts';
import type { Declaration, FormatStrictness, LinkResult } from '../../../core/resource.ts';
import type { Step } from '../../../core/step.ts';
import { isUnknown, mapAt, textAt, type Value, type ValueObject } from '../../../core/value.ts';
import { type LinkProblem, readInput } from '../../kit/inputs.ts';
import { type DraftResult, draftAll, stepDiagnostic } from '../../kit/linking.ts';
import { actionNamed, type GoogleAction } from '../actions.ts';
import type { LinkedStep, ParsedInput } from '../define-resource.ts';
import { displayPath, withOrganizationAsParent } from '../inputs.ts';
import { Order } from './order.ts';
import { type Draft, declaredTree, folderName, isFolder, Places } from './places.ts';

/** Reads the inputs of all steps and ties them together: places, URNs, order. */
export function link(
  steps: readonly Step[],
  strictness: (step: Step) => FormatStrictness,
  isDry?: (step: Step) => boolean,
): LinkResult {
  const { drafts: parsed, diagnostics } = draftAll('google', steps, (step) => parseStep(step, strictness(step)));
  const byAddress = new Map(parsed.map((one) => [one.step.address, one]));
  const drafts = parsed.map((one) => draftOf(one, (address) => byAddress.get(address)));
  const places = new Places(drafts);
  for (const draft of drafts) {
    const { problem } = places.resolve(draft);
    if (problem) diagnostics.push(linkDiagnostic(problem, draft.step, isDry?.(draft.step) ? 'warning' : 'error'));
  }
  const order = new Order(drafts, places);
  return { declarations: new Map(drafts.map((draft) => [draft.address, declare(draft, places, order)])), diagnostics };
}

type ParsedStep = Omit<Draft, 'project' | 'folderReference'>;

function parseStep(step: Step, strictness: FormatStrictness): DraftResult<ParsedStep> | null {
  const named = actionNamed(step.action);
  if (named === null) return null;
  const { action, spec, resource } = named;
  const { problems, desired, options, fields } = action.parse?.(step) ?? parseInput(named, step);
  const diagnostics = problems.map((problem) => linkDiagnostic(problem, step, strictness));
  if (problems.some((problem) => !problem.isFormat)) return { draft: null, diagnostics };
  return { draft: { step, address: step.address, spec, resource, desired, options, fields }, diagnostics };
}

function parseInput({ action, resource }: GoogleAction, { input, guard }: Step): ParsedInput {
  const { values, problems } = readInput(action.input, withOrganizationAsParent(input, guard?.requireOrg ?? null));
  const desired: Record<string, Value> = {};
  const options: Record<string, Value> = {};
  for (const { key, isOption } of action.input) {
    const value = values[key];
    if (value !== undefined) (isOption ? options : desired)[key] = value;
  }
  return {
    desired: action.desired?.(desired) ?? desired,
    options,
    fields: action.fields?.(options) ?? resource?.fields ?? {},
    problems: [...problems, ...(action.check?.(values) ?? [])],
  };
}

/** A problem at its place in the playbook. A wrong format is only a warning if the real cloud is not called. */
function linkDiagnostic(problem: LinkProblem, step: Step, strictness: FormatStrictness): Diagnostic {
  const [first, besideInput, ...rest] = problem.path;
  const key = problem.code === 'UNKNOWN_KEY' && step.modifiers && step.positions.keyAt?.(['input', ...problem.path]);
  if (key) return { ...stepDiagnostic(step, problem), source: key };
  if (first === '..') return stepDiagnostic(step, { ...problem, path: rest }, besideInput);
  const code = problem.isFormat && strictness !== 'error' ? 'FORMAT_WARNING' : problem.code;
  return stepDiagnostic(step, { ...problem, code: problem.isDoubt === true ? 'DOUBTFUL_VALUE' : code });
}

function draftOf(parsed: ParsedStep, stepAt: (address: string) => LinkedStep | undefined): Draft {
  const { resource } = parsed;
  const desired = resource?.linkSteps?.(parsed.desired, stepAt) ?? parsed.desired;
  const place = desired[resource?.placeKey ?? ''];
  const folderReference = isUnknown(place) ? place : displayPath(String(place));
  return Object.assign(parsed, { desired, folderReference, project: resource?.order.project?.(desired) ?? '' });
}

function declare(draft: Draft, places: Places, order: Order): Declaration {
  const { address, resource, spec, options, fields } = draft;
  const desired = places.resolve(draft).desired ?? draft.desired;
  const mayHavePath = draft.folderReference !== null || 'was' in options;
  const tree = mayHavePath && hasLivePath(draft, desired) ? declaredTree(draft) : null;
  return {
    address,
    action: spec,
    urn: spec.kind === 'read' ? null : urnOf(draft, places),
    desired,
    options: tree === null ? options : { ...options, organization: tree },
    fields,
    dependsOn: order.inferredFor(draft),
    needs: order.containersOf(draft),
    batchKey: spec.kind === 'read' ? null : (resource?.batchKey?.(desired) ?? null),
  };
}

/** Whether the step's place, or its former one, is a path of display names that only the cloud can resolve. */
function hasLivePath({ resource, options }: Draft, desired: ValueObject): boolean {
  const parents = [textAt(desired, resource?.placeKey ?? ''), textAt(mapAt(options, 'was'), 'parent')];
  return parents.some((parent) => displayPath(parent) !== null);
}

/** A folder inside another declared folder extends that folder's URN, so no id is needed. */
function urnOf(draft: Draft, places: Places): string | null {
  if (!isFolder(draft)) return draft.resource?.urn(places.resolve(draft).desired ?? draft.desired) ?? null;
  const [outermost = draft, ...inner] = places.lineOf(draft);
  const isCycle = places.resolve(outermost).folder !== undefined;
  const outerUrn = isCycle ? null : outermost.resource?.urn(outermost.desired);
  return outerUrn == null ? null : [outerUrn, ...inner.map(folderName)].join('/');
}
