import type { Diagnostic } from '../../../core/diagnostics.ts';
import type { InputProblem } from '../../../core/resource.ts';
import type { Step } from '../../../core/step.ts';
import type { ValueObject } from '../../../core/value.ts';
import { type InputField, problem, readInput, textField } from '../../kit/inputs.ts';
import { type DraftResult, stepDiagnostic } from '../../kit/linking.ts';
import { isId, labelValueProblem } from '../inputs/formats.ts';
import { checkValues } from '../kind.ts';
import { ACTIONS, type YandexAction } from '../kinds.ts';
import { logicalIdOf, type Owner } from '../ownership.ts';
import { readSettings, type YandexSettings } from '../yc/settings.ts';

export interface Draft {
  readonly step: Step;
  readonly action: YandexAction;
  readonly settings: YandexSettings;
  /** Null for reads. */
  readonly owner: Owner | null;
  /** Whether the step sets `logical_id`. */
  readonly hasWrittenId: boolean;
  readonly values: ValueObject;
  /**
   * The steps named by its dependency inputs (`needs`, by field) and by its list items (`peers`). Linking fills both.
   */
  readonly needs: Map<string, Draft>;
  readonly peers: Draft[];
}

const IDENTITY: readonly InputField[] = ['project', 'owner'].map((key) =>
  textField(key, { required: true, isStatic: true, rule: (value) => labelValueProblem(`identity.${key}`, value) }),
);

export function draftOf(step: Step, stack: string | null): DraftResult<Draft> | null {
  const action = ACTIONS.get(step.action);
  if (action === undefined) return null;
  const diagnostics: Diagnostic[] = [];
  const settings = readSettings(step.settings);
  if (settings.kind === 'invalid') diagnostics.push(...placed(step, 'settings', settings.problems));
  const input = inputOf(action, step);
  diagnostics.push(...placed(step, 'input', input.problems));
  const unused = step.endpoint === null ? [] : placed(step, 'endpoint', [NO_ENDPOINT]);
  const folderId = settings.kind === 'ok' ? settings.settings.folderId : '';
  const named = action.spec.kind === 'read' ? null : ownerOfStep(step, stack, folderId);
  if (named !== null) diagnostics.push(...named.diagnostics, ...resourceIdProblem(step));
  if (diagnostics.length > 0 || settings.kind === 'invalid') return { draft: null, diagnostics };
  const owner = named?.owner ?? null;
  const hasWrittenId = named?.hasWrittenId ?? false;
  return {
    draft: {
      step,
      action,
      settings: settings.settings,
      owner,
      hasWrittenId,
      values: input.values,
      needs: new Map(),
      peers: [],
    },
    diagnostics: unused,
  };
}

const NO_ENDPOINT = problem([], 'A step of Yandex Cloud has no endpoint: yc has its own.', 'KEY_IGNORED');

function inputOf({ verb, input, definition }: YandexAction, step: Step) {
  const { values, problems } = readInput(input, step.input);
  if (verb !== 'ensure' || definition === null) return { values, problems };
  const found = [...(problems.length > 0 ? problems : checkValues(definition, values))];
  const needed = step.resourceId === null ? definition.neededToCreate : undefined;
  if (needed?.every((key) => (step.input[key] ?? '') === '')) {
    const hint = `A new ${definition.noun} needs one of ${needed.join(', ')}.`;
    found.push(problem([], `The input "${needed[0]}" is missing.`, 'MISSING_KEY', hint));
  }
  return { values: { ...values, ...definition.defaults?.(values) }, problems: found };
}

interface Named {
  readonly owner: Owner | null;
  readonly hasWrittenId: boolean;
  readonly diagnostics: readonly Diagnostic[];
}

function ownerOfStep(step: Step, stack: string | null, folderId: string): Named {
  const diagnostics: Diagnostic[] = [];
  const identity = readInput(IDENTITY, step.identity ?? {}, 'identity key');
  const hint = 'identity: { project: <name>, owner: <name> }';
  const problems = identity.problems.map((found) => ({ hint, ...found }));
  diagnostics.push(...placed(step, 'identity', problems));
  const stackProblem = stack === null ? MISSING_STACK : labelProblem(stack);
  if (stackProblem !== null) diagnostics.push(...placed(step, 'stack', [stackProblem]));
  const logical = logicalIdOf(step);
  if (logical.kind === 'invalid')
    diagnostics.push(...placed(step, 'logical_id', [problem([], logical.detail, 'INVALID_VALUE', logical.hint)]));
  if (diagnostics.length > 0 || stack === null || logical.kind === 'invalid')
    return { owner: null, hasWrittenId: false, diagnostics };
  const { project, owner } = identity.values;
  return {
    owner: { folderId, project: String(project), stack, owner: String(owner), logicalId: logical.id },
    hasWrittenId: logical.isWritten,
    diagnostics,
  };
}

const MISSING_STACK = problem(
  [],
  'The stack is missing: a resource of Yandex Cloud carries the name of its stack as a label.',
  'MISSING_KEY',
  'Set stack on the step or in defaults, or pass --stack.',
);

function labelProblem(stack: string): InputProblem | null {
  const detail = labelValueProblem('The stack', stack);
  return detail === null ? null : problem([], detail);
}

function resourceIdProblem(step: Step): readonly Diagnostic[] {
  if (step.resourceId === null || isId(step.resourceId)) return [];
  return placed(step, 'resource_id', [problem([], 'resource_id must be the id of a resource.')]);
}

function placed(step: Step, root: string, problems: readonly InputProblem[]): readonly Diagnostic[] {
  return problems.map((found) => stepDiagnostic(step, found, root));
}
