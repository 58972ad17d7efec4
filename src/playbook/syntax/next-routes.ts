import * as z from 'zod/mini';
import type { Findings } from '../yaml/diagnostic-collector.ts';
import { ignored, mappingOf, optional, required, valueType } from '../yaml/key-table.ts';
import { checkKeys, literalText } from '../yaml/parse-with-schema.ts';
import { child, filled, type MapNode, scalarOf, type TreeNode } from '../yaml/tree.ts';
import { ANYTHING, oneOrMany, TEXT } from './value-types.ts';

/** One arc of `next`. */
export interface Route {
  readonly to: string;
  readonly node: TreeNode;
  /** Null: the arc has no condition. */
  readonly when: TreeNode | null;
}

/** One rule of `spec.policy.admit`. */
export interface AdmissionRule {
  readonly node: TreeNode;
  readonly when: TreeNode | null;
  /** Null: the rule has a form that infra does not know. */
  readonly allow: TreeNode | null;
}

/** A step's control flow as written. `skips-and-routes.ts` evaluates it. */
export interface Routing {
  readonly when: TreeNode | null;
  readonly admission: readonly AdmissionRule[];
  readonly routes: readonly Route[];
  /** Only the first arc whose condition is true is taken. */
  readonly isExclusive: boolean;
}

const ARC_KEYS = {
  step: required(TEXT, 'the following step.'),
  when: optional(ANYTHING, 'The arc is taken only if this is true.'),
  ...ignored('args', 'set', 'spec', 'name', 'desc'),
};
const arcSchema = () => z.union([TEXT.schema(), mappingOf(ARC_KEYS)]);
const ARCS = valueType('a list', () => z.nullable(z.array(arcSchema())));
const NEXT_KEYS = {
  spec: optional(ANYTHING, '`{ mode: exclusive }` or `{ mode: inclusive }`.'),
  arcs: required(ARCS, '`[{ step: projects }]`..'),
};
export const NEXT = valueType('one arc or several', () => z.union([oneOrMany(arcSchema()), mappingOf(NEXT_KEYS)]));

const ALWAYS: readonly unknown[] = [true, 'true', '{{ true }}'];

export function readRouting(step: MapNode, name: string, findings: Findings): Routing {
  const noteIgnored = (path: readonly string[], used: readonly string[]) => {
    const map = filled(step, ...path);
    for (const [key, entry] of map?.kind === 'map' ? map.entries : []) {
      const detail = `\`${path.join('.')}.${key}\` of a step belongs to NoETL and has no effect here.`;
      if (!used.includes(key)) findings.add('KEY_IGNORED', detail, entry, { address: name });
    }
  };
  noteIgnored(['spec'], ['policy', 'next_mode']);
  noteIgnored(['spec', 'policy'], ['admit']);

  const routes = arcsOf(filled(step, 'next'), findings).flatMap((arc) => readArc(arc, findings) ?? []);
  return {
    when: conditionOf(step),
    admission: readAdmission(filled(step, 'spec', 'policy', 'admit')),
    routes,
    isExclusive: isExclusive(step, routes, findings),
  };
}

function conditionOf(node: TreeNode): TreeNode | null {
  const when = filled(node, 'when');
  return ALWAYS.includes(scalarOf(when)) ? null : when;
}

/** `next` in all its forms: a name, names, `[{ step }]`, `{ arcs: [{ step }] }`. */
function arcsOf(next: TreeNode | null, findings: Findings): readonly TreeNode[] {
  if (next === null) return [];
  if (next.kind === 'list') return next.items;
  if (next.kind === 'scalar' || (!next.entries.has('arcs') && next.entries.has('step'))) return [next];
  checkKeys(next, Object.keys(NEXT_KEYS), 'next', findings);
  if (!next.entries.has('arcs')) findings.missing('next', 'arcs', next, 'next: { arcs: [ { step: <name> } ] }');
  const arcs = filled(next, 'arcs');
  if (arcs?.kind === 'list') return arcs.items;
  if (arcs !== null) findings.mustBe('next.arcs', ARCS.expected, arcs);
  return [];
}

function readArc(arc: TreeNode, findings: Findings): Route | null {
  if (arc.kind === 'list') return findings.mustBe('An arc of next', 'a mapping', arc);
  if (arc.kind === 'map') checkKeys(arc, Object.keys(ARC_KEYS), 'An arc of next', findings);
  const node = arc.kind === 'map' ? child(arc, 'step') : arc;
  if (node === null) return findings.missing('An arc of next', 'step', arc);
  const to = literalText(node, 'next', findings);
  return to === null ? null : { to, node, when: conditionOf(arc) };
}

/** Exclusive is NoETL's default. Arcs with neither a mode nor any condition only give an order, so all are taken. */
function isExclusive(step: MapNode, routes: readonly Route[], findings: Findings): boolean {
  const mode = filled(step, 'next', 'spec', 'mode') ?? filled(step, 'spec', 'next_mode');
  if (mode === null) return routes.some(({ when }) => when !== null);
  const value = scalarOf(mode);
  if (value !== 'exclusive' && value !== 'inclusive' && routes.length > 1) {
    const hint = 'exclusive takes the first arc whose `when` is true; inclusive takes every such arc';
    findings.mustBe('The mode of next', 'exclusive or inclusive', mode, hint);
  }
  return value === 'exclusive';
}

function readAdmission(admit: TreeNode | null): readonly AdmissionRule[] {
  if (admit === null || (admit.kind === 'map' && admit.entries.size === 0)) return [];
  const rules = filled(admit, 'rules') ?? admit;
  return (rules.kind === 'list' ? rules.items : [rules]).map((node) => {
    const clause = filled(node, 'else') ?? node;
    const allow = node.kind === 'scalar' ? node : filled(filled(clause, 'then') ?? clause, 'allow');
    return { node, when: conditionOf(node), allow };
  });
}
