// A step that uses a module, and what a module may not say.
import { COMMON_KEYS } from '../../core/steps/common-keys.ts';
import type { Reconcile, Step } from '../../core/steps/step.ts';
import { refuseUnknownKeys, SHORT_KEYS, STEP_KEYS } from '../syntax/keys.ts';
import { isTemplate } from '../template/compiler.ts';
import type { Findings } from '../yaml/diagnostic-collector.ts';
import { literalText } from '../yaml/parse-with-schema.ts';
import { entryOf, filled, type MapNode, mapNode, nodeAt, scalarOf } from '../yaml/tree.ts';

const CALLERS_KEYS = ['auth', 'endpoint', 'stack', 'prune'];
/** The tool keys that a step may hand to its module's steps. */
const HANDED_KEYS = [
  'stack',
  ...COMMON_KEYS,
  'reconcile',
  'dry_run',
  'protect',
  'replace',
  'dropped_fields',
  'auth',
  'guard',
  'endpoint',
  'settings',
  'identity',
  'timeout',
  'poll',
];
/** The tool keys that may stand beside `use`. */
export const USE_KEYS = [...HANDED_KEYS, 'logical_id'];

export interface ModuleTool {
  readonly kind: 'module';
  readonly use: string;
  /** Further defaults for the module's steps. */
  readonly node: MapNode;
}

export function readUse(step: MapNode, name: string, findings: Findings): ModuleTool | null {
  const what = `The step "${name}"`;
  const node = nodeAt(step, ['use']);
  const entries = [...step.entries.values()];
  const ofAction = entries.find(
    ({ key }) => key === 'tool' || key === 'until' || (key in SHORT_KEYS && !USE_KEYS.includes(key)),
  );
  if (ofAction !== undefined) {
    const detail = `${what} has both \`use\` and \`${ofAction.key}\`.`;
    return findings.invalid(detail, ofAction, "a module's inputs go under `with`");
  }
  const shared = Object.entries(SHORT_KEYS).filter(([key]) => USE_KEYS.includes(key));
  refuseUnknownKeys(step, { ...STEP_KEYS, ...Object.fromEntries(shared) }, what, name, findings);
  const given = filled(step, 'with');
  if (given !== null && given.kind !== 'map' && !isTemplate(String(scalarOf(given))))
    return findings.mustBe('with', 'a mapping of inputs', given);
  const use = literalText(node, 'use', findings);
  if (use === null) return null;
  if (isTemplate(use))
    return findings.invalid("`use` can't be a template.", node, 'write a step for each module, and choose with `when`');
  const handed = entries.filter(({ key }) => HANDED_KEYS.includes(key));
  return { kind: 'module', use, node: mapNode(handed, step) };
}

/** `tool` is a module's `defaults`, or the tool keys of one of its steps. */
export function refuseCallersKeys(tool: MapNode | null, findings: Findings): void {
  for (const entry of CALLERS_KEYS.flatMap((key) => entryOf(tool, key) ?? [])) {
    const hint = 'set it in the `defaults` of the playbook that you run';
    findings.invalid(`A module can't set \`${entry.key}\`: its caller decides that.`, entry, hint);
  }
}

/** The settings that a module can only tighten. */
export type Safeguards = Pick<Step, 'dryRun' | 'reconcile' | 'protect'>;

const SAFEGUARD_KEYS = [
  ['dryRun', 'dry_run'],
  ['reconcile', 'reconcile'],
  ['protect', 'protect'],
] as const;

/** The stricter of each setting. A caller's silence is a setting too: it holds writes, and protects projects. */
export function tighten(caller: Safeguards, own: Safeguards, tool: MapNode, findings: Findings): Safeguards {
  const strictest = {
    dryRun: own.dryRun || caller.dryRun,
    protect: own.protect || caller.protect,
    reconcile: stricterMode(caller.reconcile, own.reconcile),
  };
  for (const [field, key] of SAFEGUARD_KEYS) {
    if (own[field] === null || own[field] === (strictest[field] ?? false)) continue;
    const detail = `\`${key}: ${own[field]}\` has no effect: a module can only tighten its caller's \`${key}\`.`;
    findings.add('MODULE_OVERRULED', detail, nodeAt(tool, [key]));
  }
  const written = nodeAt(tool, ['protect']);
  // A template may only pass on that the caller has not asked for protection.
  if (caller.protect === null && written?.kind === 'scalar' && written.value === false) {
    const detail = "`protect: false` has no effect here: a module can't lift a protection unless its caller does too.";
    findings.add('MODULE_OVERRULED', detail, written, {
      hint: 'write `protect: false` on the step with `use` as well',
    });
  }
  return strictest;
}

function stricterMode(caller: Reconcile | null, own: Reconcile | null): Reconcile | null {
  if (own === null || own === 'enforce') return caller;
  return caller === null || caller === 'report' ? 'report' : own;
}
