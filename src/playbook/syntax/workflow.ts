// Reads a playbook as it is written, before any template is rendered.
import { advice, infra } from '../../core/command-hints.ts';
import { type Phrase, phrase } from '../../core/steps/reason-phrases.ts';
import { didYouMean, editDistance } from '../../core/text/did-you-mean.ts';
import { readInputs } from '../modules/inputs.ts';
import { checkTerraformShapes } from '../modules/output-shapes.ts';
import { type ModuleTool, readUse } from '../modules/use-step.ts';
import { RESERVED_NAMES } from '../template/variable-names.ts';
import type { Findings } from '../yaml/diagnostic-collector.ts';
import { parseAs, readLiteral } from '../yaml/key-table.ts';
import { asMap, literalText } from '../yaml/parse-with-schema.ts';
import { child, entryOf, filled, type MapNode, mapNode, positionOf, scalarOf, type TreeNode } from '../yaml/tree.ts';
import { rootMap } from '../yaml/wrong-files.ts';
import {
  checkDefaultsKeys,
  checkRootKeys,
  checkStepKeys,
  hasEffect,
  ROOT_KEYS,
  SHORT_KEYS,
  SHORT_STEP_KEYS,
  STEP_KEYS,
} from './keys.ts';
import { type Routing, readRouting } from './next-routes.ts';
import { readUnprotect } from './unprotect.ts';

export type StepTool =
  | { readonly kind: 'provider'; readonly node: MapNode }
  | ModuleTool
  | { readonly kind: 'other'; readonly what: string | Phrase }
  | { readonly kind: 'routing' };

/** One entry of the workflow as it is written. */
export interface WrittenStep extends Routing {
  readonly name: string;
  readonly node: MapNode;
  readonly tool: StepTool;
  /** Its tool has an error, and is left empty. The step stays, so that references to it are no further errors. */
  readonly isRefused: boolean;
  readonly isNoetl: boolean;
  /** The names in depends_on with their places. */
  readonly dependsOn: readonly { readonly name: string; readonly node: TreeNode }[];
}

interface Dialect {
  readonly variables: readonly string[];
  readonly isNoetl: boolean;
}

export type WrittenPlaybook = NonNullable<ReturnType<typeof readPlaybook>>;

/** Null if the playbook has no usable workflow. */
export function readPlaybook(tree: TreeNode | null, findings: Findings) {
  if (tree?.kind === 'list' && tree.items.some((item) => child(item, 'step') !== null)) {
    const hint = 'write three lines above the steps: `apiVersion: infra/v1`, `metadata: { name: <name> }`, `workflow:`';
    return findings.invalid("The file is a bare list of steps: a playbook's header is missing.", tree, hint);
  }
  const root = rootMap(tree, { what: 'A playbook', keys: Object.keys(ROOT_KEYS) }, findings);
  if (root === null) return null;
  checkRootKeys(root, findings);
  checkVersion(root, findings);
  const items = readWorkflow(root, findings);
  const part = (key: string) => asMap(filled(root, key), key, findings);
  const [workload, defaults, data, metadata] = [part('workload'), part('defaults'), part('data'), part('metadata')];
  const nameNode = child(metadata, 'name');
  const name = nameNode
    ? literalText(nameNode, 'metadata.name', findings)
    : findings.missing('The playbook', 'metadata.name', metadata ?? root, 'metadata: { name: <name> }');
  if (items === null) return null;
  checkDefaultsKeys(defaults, findings);
  const isNoetl = scalarOf(child(root, 'apiVersion')) === 'noetl.io/v2';
  const variables = ['data', 'files', 'filesets'].filter((key) => filled(root, key) !== null);
  const steps = readSteps(items, { variables, isNoetl }, findings);
  const declarations = mapByName(root, 'inputs', '{ type: string }', findings);
  const outputs = mapByName(root, 'outputs', '<value>', findings);
  checkTerraformShapes(outputs, findings);
  // Each template that reads an input would fail too.
  if (declarations === null && filled(root, 'inputs') !== null) return null;
  const inputs = declarations && readInputs(declarations, findings);
  if (inputs?.size !== declarations?.entries.size) return null;
  const [files, filesets] = [part('files'), part('filesets')];
  const unprotect = readUnprotect(root, findings);
  return {
    root,
    inputs,
    outputs,
    name: name ?? '',
    workload,
    defaults,
    data,
    files,
    filesets,
    unprotect,
    steps,
    isNoetl,
  };
}

/** Null if the key is missing, or an error was reported. */
function mapByName(root: MapNode, key: string, member: string, findings: Findings): MapNode | null {
  const node = filled(root, key);
  if (node === null || node.kind === 'map') return node;
  return findings.mustBe(key, 'a mapping', node, `${key}: { <name>: ${member} }`);
}

function refuseEmpty(workflow: TreeNode, findings: Findings): null {
  const destroy = infra('destroy', positionOf(workflow).file);
  const hint = advice`add a step; to delete all its resources, put the steps back and run: ${destroy}`;
  return findings.invalid('workflow has no steps.', workflow, hint);
}

/** A module that only computes its outputs needs no step. Null: an error was reported. */
function readWorkflow(root: MapNode, findings: Findings): readonly TreeNode[] | null {
  const [workflow, outputs] = [child(root, 'workflow'), child(root, 'outputs')];
  const hasOutputs = outputs?.kind === 'map' && outputs.entries.size > 0;
  if (hasOutputs && filled(root, 'workflow') === null) return [];
  if (workflow === null) return findings.missing('The playbook', 'workflow', root, 'workflow: a list of steps');
  if (filled(root, 'workflow') === null) return refuseEmpty(workflow, findings);
  if (workflow.kind !== 'list') return findings.mustBe('workflow', ROOT_KEYS.workflow.expected, workflow);
  if (workflow.items.length === 0 && !hasOutputs) refuseEmpty(workflow, findings);
  return workflow.items;
}

function checkVersion(root: MapNode, findings: Findings): void {
  const [version, kind] = [child(root, 'apiVersion'), child(root, 'kind')];
  if (version === null) {
    findings.missing('The playbook', 'apiVersion', root, 'apiVersion: noetl.io/v2 (with kind: Playbook) or infra/v1');
    return;
  }
  const isNoetl = readLiteral(ROOT_KEYS.apiVersion, 'apiVersion', version, findings) === 'noetl.io/v2';
  if (kind !== null) readLiteral(ROOT_KEYS.kind, 'kind', kind, findings);
  if (kind === null && isNoetl) findings.missing('A noetl.io/v2 playbook', 'kind', root, 'kind: Playbook');
}

/** Reports invalid steps and returns the others. */
function readSteps(items: readonly TreeNode[], dialect: Dialect, findings: Findings): readonly WrittenStep[] {
  const steps = new Map<string, WrittenStep>();
  for (const item of items) {
    const step = readStep(item, dialect, findings);
    if (step === null) continue;
    const earlier = steps.get(step.name);
    if (earlier !== undefined) {
      const { line, column } = positionOf(earlier.node);
      const detail = `The step "${step.name}" is already defined at ${line}:${column}.`;
      findings.add('DUPLICATE_STEP', detail, child(item, 'step'), { address: step.name });
    } else steps.set(step.name, step);
  }
  for (const { name, routes } of steps.values()) {
    // NoETL's own `end` may be left out.
    for (const { to, node } of routes.filter((route) => !steps.has(route.to) && route.to !== 'end')) {
      const detail = `next of "${name}" names a step "${to}" that does not exist.`;
      findings.add('UNKNOWN_STEP', detail, node, { address: name, hint: didYouMean(to, steps.keys()) });
    }
  }
  return [...steps.values()];
}

function readStep(item: TreeNode, { variables, isNoetl }: Dialect, findings: Findings): WrittenStep | null {
  const node = asMap(item, 'A step', findings);
  const name = node && readName(node, variables, findings);
  if (node === null || name === null) return null;
  const tool = readAnyTool(node, name, isNoetl, findings);
  return {
    name,
    node,
    tool: tool ?? { kind: 'provider', node: mapNode([], node) },
    isRefused: tool === null,
    isNoetl,
    ...readRouting(node, name, findings),
    dependsOn: readDependsOn(node, findings),
  };
}

function readName(step: MapNode, variables: readonly string[], findings: Findings): string | null {
  const node = child(step, 'step');
  if (node === null) return findings.missing('A step', 'step', step, 'step: <a unique name>');
  const name = literalText(node, 'step', findings);
  if (name === null) return null;
  if (RESERVED_NAMES.has(name) || variables.includes(name))
    return findings.invalid(`A step can't be named "${name}": templates use the name for something else.`, node);
  if (parseAs(STEP_KEYS.step, name).success) return name;
  return findings.invalid(`A step's name has ${STEP_KEYS.step.expected}.`, node);
}

function readDependsOn(step: MapNode, findings: Findings): WrittenStep['dependsOn'] {
  const given = filled(step, 'depends_on');
  if (given?.kind === 'map') findings.mustBe('depends_on', STEP_KEYS.depends_on.expected, given);
  if (given === null || given.kind === 'map') return [];
  return (given.kind === 'list' ? given.items : [given]).flatMap((node) => {
    const name = literalText(node, 'depends_on', findings);
    return name === null ? [] : [{ name, node }];
  });
}

function readAnyTool(step: MapNode, name: string, isNoetl: boolean, findings: Findings): StepTool | null {
  if (step.entries.has('use')) return readUse(step, name, findings);
  const tool = (isShort(step) ? readShortTool : readLongTool)(step, name, isNoetl, findings);
  const given = entryOf(step, 'with');
  // NoETL's other tools have a `with` of their own.
  if (given === undefined || tool === null || tool.kind === 'other') return tool;
  const hint = 'a module takes `use` and `with`; an action takes `input`';
  return findings.add('UNKNOWN_KEY', `The step "${name}" has \`with\` but no \`use\`.`, given, { hint });
}

/** The action may come from the defaults, so any tool key makes a step short. */
function isShort({ entries }: MapNode): boolean {
  return !entries.has('tool') && [...entries.keys()].some((key) => hasEffect(SHORT_KEYS, key));
}

function readShortTool(step: MapNode, name: string, isNoetl: boolean, findings: Findings): StepTool | null {
  const what = `The step "${name}"`;
  const entries = [...step.entries.values()].filter(({ key }) => Object.hasOwn(SHORT_KEYS, key) || key === 'timeout');
  if (isNoetl) {
    const first = entries.find(({ key }) => key !== 'timeout');
    const hint = 'write `apiVersion: infra/v1`, or put the tool keys under `tool` with `kind: provider`';
    return findings.add('UNKNOWN_KEY', `${what} has no key "${first?.key}" under noetl.io/v2.`, first ?? step, {
      hint,
    });
  }
  // A module with such an error is still opened, so that the run finds its other errors.
  findings.uncounted(() => checkStepKeys(step, SHORT_STEP_KEYS, what, name, findings));
  return { kind: 'provider', node: mapNode(entries, step) };
}

function readLongTool(step: MapNode, name: string, isNoetl: boolean, findings: Findings): StepTool | null {
  const action = entryOf(step, 'action');
  if (action !== undefined && !isNoetl) {
    const hint = 'move the keys of `tool` onto the step, and drop `tool` and `kind`';
    return findings.invalid(`The step "${name}" has both \`tool\` and \`action\`.`, action, hint);
  }
  const tool = readTool(step, name, findings);
  // infra never runs other tools, so it reads only their routing.
  if (tool !== null && tool.kind !== 'other') checkStepKeys(step, STEP_KEYS, `The step "${name}"`, name, findings);
  return tool;
}

function readTool(step: MapNode, name: string, findings: Findings): StepTool | null {
  const tool = filled(step, 'tool');
  if (tool === null) return { kind: 'routing' };
  if (tool.kind !== 'list') return readTask(tool, name, findings);
  const tasks = tool.items.map(withoutLabel);
  if (tasks.length === 1 && tasks[0]?.kind === 'map') return readTask(tasks[0], name, findings);
  const hasProvider = tasks.some((task) => scalarOf(child(task, 'kind')) === 'provider');
  if (!hasProvider && tasks.length > 0) return { kind: 'other', what: phrase('task_list') };
  const detail = `A tool that is a list holds exactly one task with \`kind: provider\`, not ${tasks.length} tasks.`;
  return findings.invalid(detail, entryOf(step, 'tool') ?? tool, 'make each provider task a step of its own');
}

/** NoETL also writes a task as `- label: { kind: ... }`. */
function withoutLabel(task: TreeNode): TreeNode {
  const [only] = task.kind === 'map' && task.entries.size === 1 ? task.entries.values() : [];
  return only && child(only.value, 'kind') ? only.value : task;
}

/** A task is a mapping with a `kind`, or for other tools only the kind's name. */
function readTask(task: TreeNode, step: string, findings: Findings): StepTool | null {
  const node = task.kind === 'map' ? child(task, 'kind') : task;
  if (node === null) return findings.missing(`The tool of step "${step}"`, 'kind', task, 'kind: provider');
  const kind = scalarOf(node);
  if (typeof kind === 'string' && kind !== 'provider') {
    // A misspelt `provider` is an error. Otherwise the step would be skipped as some other kind of tool.
    if (editDistance(kind.toLowerCase().slice(0, 20), 'provider') > 2) return { kind: 'other', what: kind };
    return findings.invalid(`There is no tool kind "${kind}".`, node, 'did you mean "provider"?');
  }
  if (task.kind !== 'map') return findings.mustBe('tool', 'a mapping with `kind: provider`', task);
  return kind === 'provider' ? { kind, node: task } : findings.mustBe('tool.kind', 'a string such as provider', node);
}
