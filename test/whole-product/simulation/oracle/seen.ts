import type { ApplyReport, Diagnostic, Plan, PlannedStep } from '@stateless-infra/infra';
import { liveForm, livePath, type MutableField, withoutPositions } from '../kinds/kind.ts';
import type { Output } from '../outputs.ts';
import type { Declared, Stack } from '../playbooks.ts';
import { type Fields, valueAt } from '../values.ts';
import type { Ran } from '../world/machine.ts';
import { type Exchange, labelOf, type Thing, type Things } from '../world/things.ts';

/** What a command is aimed at. */
export interface Scope {
  readonly stack: Stack;
  /** The playbooks that it names. Without any, it gets all that infra.yaml lists for the stack. */
  readonly files: string[];
}

/** A command of one stack, with its JSON document. A killed command has none, nor has one that still runs. */
export interface Command<Document = unknown> extends Scope, Ran {
  readonly argv: readonly string[];
  /** The steps of its playbooks when it was typed. */
  readonly declared: readonly Declared[];
  readonly deleteSteps: readonly Declared[];
  readonly unprotect: readonly string[];
  /** Its playbooks have `prune: false`. */
  readonly isOptedOut: boolean;
  /** The steps of the stack's other playbooks. */
  readonly elsewhere: readonly Declared[];
  readonly document: Document | null;
  /** The world when it started. */
  readonly things: Things;
  readonly startedAt: number;
  /** With all that others did meanwhile. */
  readonly exchanges: Exchange[];
  /** The commands that ran while it waited for an answer. */
  readonly overlapped: Command[];
  /** The outputs that its playbooks declare. Undefined unless it has the playbook that publishes. */
  readonly outputs: readonly Output[] | undefined;
  /** The needed stack's outputs in the log when it started. */
  readonly published: Fields;
  /** Under `--all`: the command as each stack sees it, with that stack's own steps and addresses. */
  readonly parts?: readonly this[];
}

export function partsOf<Seen extends Command>(command: Seen): readonly Seen[] {
  return command.parts ?? [command];
}

/** A command that carries out a plan. */
export interface Confirmed extends Command<ApplyReport> {
  readonly shown: Command<Plan>;
}

export class Breach extends Error {
  readonly rule: number;
  /** Fixed words, by which two breaches are known as the same. */
  readonly summary: string;

  constructor(rule: number, summary: string, detail: string) {
    super(`Rule ${rule}: ${summary}: ${detail}`);
    this.rule = rule;
    this.summary = summary;
  }
}

export const WRITING_CHANGES: readonly string[] = ['create', 'update', 'move', 'undelete', 'replace', 'delete'];

/** Nobody else was at work during the command, and no earlier request landed. */
export function wasAlone({ exchanges, overlapped }: Command): boolean {
  return overlapped.length === 0 && exchanges.every(({ by }) => by === 'infra');
}

export function stepsOf<Step>(document: { readonly steps?: readonly Step[] } | null): readonly Step[] {
  return document?.steps ?? [];
}

/** These steps, and those of `all` that they depend on at any depth. */
export function withPredecessors(steps: readonly PlannedStep[], all: readonly PlannedStep[]): Set<PlannedStep> {
  const found = new Set(steps);
  for (const { depends_on } of found) for (const one of all) if (depends_on.includes(one.address)) found.add(one);
  return found;
}

export function diagnosticsOf(document: Pick<Plan, 'diagnostics' | 'steps'> | null): Diagnostic[] {
  return [...(document?.diagnostics ?? []), ...stepsOf(document).flatMap(({ diagnostics }) => diagnostics ?? [])];
}

export function openEditsIn(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  return diagnostics.filter(({ code }) => code === 'EDIT_OPEN');
}

export function errorsOf({ document }: Command): Diagnostic[] {
  return diagnosticsOf(document as Plan | null).filter(({ severity }) => severity === 'error');
}

export function declaredLabel({ kind, name }: Declared): string {
  return labelOf({ type: kind.type ?? kind.id, name });
}

export function thingsLabelled(things: Things, label: string): Thing[] {
  return [...things.values()].filter((thing) => labelOf(thing) === label);
}

/** Whether one of the paths is the field, above it or below it. The keys of list elements don't count. */
export function namesField(paths: readonly string[], field: string): boolean {
  const plain = (path: string) => `${path.replace(/\[[^\]]*\]|\.\d+(?=\.|$)/g, '')}.`;
  return paths.some((path) => plain(path).startsWith(plain(field)) || plain(field).startsWith(plain(path)));
}

/** The fields that a step says it changes. */
export function shownFields({ leaves, diff, unknown }: PlannedStep): string[] {
  return [...(leaves.length > 0 ? leaves.map(({ path }) => path) : Object.keys(diff)), ...unknown];
}

export interface Change {
  readonly before: Thing | undefined;
  readonly after: Thing | undefined;
  /** The thing after the change, or else before it. */
  readonly thing: Thing;
}

export function changesBetween(before: Things, after: Things): Change[] {
  if (before === after) return [];
  return [...new Map([...before, ...after]).values()]
    .map((thing) => ({ thing, before: before.get(thing.key), after: after.get(thing.key) }))
    .filter((change) => JSON.stringify(change.before?.fields) !== JSON.stringify(change.after?.fields));
}

/** Whether the step removes a grant on behalf of a step that says "and nobody else", and that covers its role. */
export function isByAuthority({ address, urn, step, desired }: PlannedStep, declared: readonly Declared[]): boolean {
  const input = (key: string) => valueAt(declared.find((one) => one.address === step)?.step, `input.${key}`);
  // A step of a group covers all its members, whatever their roles.
  if (valueAt(desired, 'preferredMemberKey') !== undefined)
    return address === urn && input('authoritative') !== undefined;
  const covers =
    input('authoritative') === 'policy' || (input('authoritative') === 'roles' && input('role') === desired?.['role']);
  return address === urn && covers && valueAt(desired, 'member') !== undefined;
}

export function hasCode({ diagnostics }: Pick<PlannedStep, 'diagnostics'>, ...codes: string[]): boolean {
  return diagnostics.some(({ code }) => codes.includes(code));
}

export function namesOpenIntent({ diagnostics }: Pick<PlannedStep, 'diagnostics'>, words: string): boolean {
  return diagnostics.some(({ code, detail }) => code === 'OPEN_INTENT' && detail.includes(words));
}

/** In the cloud's form. */
export function declaredValue({ step }: Declared, field: MutableField): unknown {
  return liveForm(field, valueAt(step, `input.${field.input}`) ?? field.unlessSet);
}

/** Where the cloud omits a default, this is that default. */
export function liveValueOf(thing: Thing | undefined, field: MutableField): unknown {
  if (thing === undefined) return undefined;
  const { fields } = thing;
  const path = livePath(field);
  const isOmittedZero = field.omitsZero && valueAt(fields, path.replace(/\.[^.]+$/, '')) !== undefined;
  return valueAt(fields, path) ?? (isOmittedZero ? undefined : field.usual);
}

/** An apply that names its playbook reads the file as it is now. Its digest may be one that was applied before. */
export function appliedFrom(run: Confirmed): Command {
  return run.argv.some((word) => word.endsWith('.yaml') || word === '--all') ? run : run.shown;
}

export function isCreateOnly(step: object, field: string): boolean {
  return (valueAt(step, 'create_only') as string[] | undefined)?.includes(withoutPositions(field)) === true;
}
