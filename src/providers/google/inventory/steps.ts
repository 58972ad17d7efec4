import type { DraftedScope, DraftRequest, LeftOut, StepDraft } from '../../../core/documents/inventory.ts';
import { append } from '../../../core/graph.ts';
import { type JsonObject, objectOf } from '../../../core/values/value.ts';
import { type LinkProblem, readInput } from '../../kit/inputs.ts';
import { actionNamed } from '../actions.ts';
import { type Listed, type ListedStep, type Omission, type Survey, UNDECLARABLE } from '../definition/listing.ts';
import { idOf } from '../names.ts';
import { isOriginGroup } from './creators.ts';

/** Checks the listed steps and sorts them into sections: folders, each project, then the levels above projects. */
export function draftScope(
  survey: Survey,
  listed: Listed['steps'],
  { isElsewhere, isShort }: Pick<DraftRequest, 'isElsewhere' | 'isShort'>,
): Pick<DraftedScope, 'steps' | 'leftOut'> {
  const byHome = new Map<string | null, StepDraft[]>([null, ...survey.containers].map((home) => [home, []]));
  const leftOut = new Map<string, string[]>();
  for (const item of listed) {
    const step = 'why' in item ? item : checked(isShort ? withCreateOnly(item) : item, isElsewhere);
    if ('why' in step) append(leftOut, step.why, step.what);
    else append(byHome, step.home, { tool: {}, within: {}, ...step, section: titleOf(step.home, survey) });
  }
  const groups = [...leftOut].map(
    ([why, what]): LeftOut => (isOriginGroup(why) ? { why, what, isOfCloud: true } : { why, what }),
  );
  return { steps: [...byHome.values()].flat(), leftOut: groups };
}

function withCreateOnly(step: ListedStep): ListedStep {
  const { deployed, tool, notes = [] } = step;
  if (!deployed) return step;
  const note = `Deployed by ${deployed.by}. With create_only, a deploy is no drift, and no apply rolls it back.`;
  return { ...step, tool: { ...tool, create_only: [...deployed.paths] }, notes: [note, ...notes] };
}

function titleOf(home: string | null, { names }: Survey): string {
  if (home === null) return 'Folders';
  if (home.startsWith('projects/')) return `Project ${idOf(home)}`;
  const path = names.pathOf(home);
  return `On ${path.length === 0 ? home : `the folder ${path.join('/')} (${home})`}`;
}

/** Google has kept values that it refuses today. The playbook must load all the same. */
function checked(step: ListedStep, isElsewhere: boolean): (ListedStep & Pick<StepDraft, 'notes'>) | Omission {
  const notes = [...(step.notes ?? [])];
  let { input } = step;
  for (const { path, detail, isDoubt, isFormat } of problemsOf(step)) {
    if (isDoubt === true || (isElsewhere && isFormat)) continue;
    const [key = '', inner] = path;
    if (!step.droppable?.includes(key)) return { why: UNDECLARABLE, what: `${step.shown ?? step.key}: ${detail}` };
    input = without(input, key, inner);
    notes.push(`Left as it is: ${detail}`);
  }
  return { ...step, input, notes };
}

/** Only steps that say which inputs are droppable are checked here; other kinds check their own. */
function problemsOf({ action: name, input, droppable }: ListedStep): readonly LinkProblem[] {
  const action = actionNamed(name)?.action;
  if (action === undefined || droppable === undefined) return [];
  const { values, problems } = readInput(action.input, input);
  return [...problems, ...(action.check?.(values) ?? [])];
}

function without(input: JsonObject, key: string, inner: string | undefined): JsonObject {
  const { [key]: value, ...rest } = input;
  if (inner === undefined) return rest;
  const { [inner]: _left, ...kept } = objectOf(value);
  return Object.keys(kept).length === 0 ? rest : { ...rest, [key]: kept };
}
