// The next steps of a drift report that compares with the log.

import { stacksText, wordOrigins } from '../../../core/advised-edits.ts';
import { type Hint, mentionAll, sentence } from '../../../core/command-hints.ts';
import { shortList } from '../../../core/diagnostics.ts';
import type {
  AppliedDependency,
  DriftEntry,
  DriftReport,
  NotUndone,
  PipelineVariable,
  WaitingWork,
} from '../../../core/documents/reports.ts';
import { withSourcesInWords } from '../../../core/secrets/secret-sources.ts';
import { count, escapeText } from '../../text.ts';
import type { NextStep } from '../ending.ts';
import { namedText } from '../resource-names.ts';
import type { ResourceNames } from '../view.ts';
import {
  acceptGrantsSteps,
  grantIgnores,
  ignoreLine,
  ignoreSteps,
  keepPublicSteps,
  revokeGrantsSteps,
} from './ignore-entries.ts';
import { restoreFirst } from './terraform-drift.ts';

/** A whole plan would also undo changes, so only a report without an undo has `create`. */
export type WaysOut = UndoOrAccept | { readonly create: string };

interface UndoOrAccept {
  readonly undo: readonly string[];
  readonly accept: readonly string[];
  /** The resources that `accept` is for, if it leaves out other changed ones. */
  readonly acceptsOnly: readonly DriftEntry[] | null;
  /** The changed values that no adoption accepts. */
  readonly toDeclare: readonly { readonly entry: DriftEntry; readonly path: string }[];
  readonly pipelineVariables: readonly (PipelineVariable & { readonly urn: string })[];
  /** For each drifted stack whose playbook was not read, the `drift` that reads it. */
  readonly recheck: readonly string[];
  readonly dependencies: readonly AppliedDependency[];
  readonly notUndone: NotUndone;
  readonly waiting: WaitingWork;
}

/** Its step, if it has one. Escaped. */
export function briefName({ urn, stack, terraform }: DriftEntry, names: ResourceNames | undefined): string {
  return escapeText(terraform?.address ?? names?.of(urn, stack)?.step ?? urn);
}

export function driftSteps(report: DriftReport, ways: WaysOut | null, names?: ResourceNames): readonly NextStep[] {
  const variables = ways === null || 'create' in ways ? [] : ways.pipelineVariables;
  const toIgnore = variables.filter(({ key }) => key === 'ignore');
  return [
    ...(ways === null ? [] : commandSteps(report, ways, names)),
    ...leavingSteps(variables.filter(({ key }) => key !== 'ignore')),
    ...revokeGrantsSteps(report.grants ?? [], report.unallowed),
    ...keepPublicSteps(report.grants ?? []),
    ...(toIgnore.length === 0 ? acceptGrantsSteps(report) : ignoringSteps(toIgnore, report)),
  ];
}

/** A stranger's variable looks the same as a pipeline's. */
function onlyIfSet(variables: readonly string[]): string {
  return `Only if your deploy pipeline sets ${[...new Set(variables)].join(' or ')}`;
}

/** One sentence for the steps that get the same entry. */
function leavingSteps(variables: readonly PipelineVariable[]): readonly NextStep[] {
  const editOf = ({ key, name, path }: PipelineVariable) =>
    key === 'create_only' ? `${JSON.stringify(path)} to create_only` : `${name} to deployed_variables under with`;
  return [...Map.groupBy(variables, editOf)].map(([edit, alike]) => {
    const steps = [...new Set(alike.flatMap(({ step }) => step ?? []))];
    const stacks = [...new Set(alike.flatMap(({ sharedWith = [] }) => sharedWith))];
    const place = `the ${steps.length === 1 ? 'step' : 'steps'} ${shortList(steps)}`;
    const reach = stacks.length === 0 ? '' : ` That edit reaches ${stacksText(stacks)} too.`;
    return {
      label: escapeText(`${onlyIfSet(alike.map(({ name }) => name))}: add ${edit} in ${place}, and apply.${reach}`),
    };
  });
}

/** infra.yaml takes one list, so the block has the entries of the grants too. */
function ignoringSteps(variables: UndoOrAccept['pipelineVariables'], report: DriftReport): readonly NextStep[] {
  const grants = grantIgnores(report.grants ?? [], report.unallowed);
  const entries = [...variables.map(({ urn, path }) => ignoreLine({ urn, field: path })), ...grants];
  const purpose = `${onlyIfSet(variables.map(({ name }) => name))}${grants.length === 0 ? '' : ', or to ignore a grant'}`;
  return [
    ...ignoreSteps(escapeText(purpose), entries, report.ignoreLength),
    { label: 'An apply still removes an ignored variable.' },
  ];
}

function commandSteps(
  { resources }: DriftReport,
  ways: WaysOut,
  names: ResourceNames | undefined,
): readonly NextStep[] {
  const step = (label: string, commands: readonly string[]) =>
    commands.length === 0 ? [] : [{ label, lines: commands.map((command) => ({ command })) }];
  if ('create' in ways) return step('To create the new resources, apply this plan:', [ways.create]);
  const lost = resources.filter(({ hasLostData, ignored }) => hasLostData && ignored === null);
  const cautions = [
    ...(lost.length === 0 ? [] : [restoreFirst(shortList(lost.map((one) => briefName(one, names))))]),
    ...notUndoneSentences(ways, names),
    ...waitingSentences(ways.waiting).map(escapeText),
    ...dependencySentences(ways.dependencies).map((one) => escapeText(namedText(one, names))),
    ...declareSentences(ways, names),
  ];
  return [
    ...step('To undo it, apply this plan:', ways.undo),
    ...step('To get an undo, run drift with the playbook:', ways.recheck),
    ...cautions.map((label) => ({ label })),
    ...step(acceptLabel(ways, names), ways.accept),
  ];
}

function declareSentences({ toDeclare }: UndoOrAccept, names: ResourceNames | undefined): readonly string[] {
  const values = toDeclare.map(({ entry, path }) => `${escapeText(path)} of ${briefName(entry, names)}`);
  if (values.length === 0) return [];
  const origins = toDeclare.flatMap(({ entry, path }) => entry.origins?.find((one) => one.path === path) ?? []);
  const advice = `To keep ${shortList(values)}, declare the live ${values.length === 1 ? 'value' : 'values'} and apply.`;
  return [advice + escapeText(wordOrigins(origins))];
}

function acceptLabel({ acceptsOnly, toDeclare }: UndoOrAccept, names: ResourceNames | undefined): string {
  if (acceptsOnly === null) return toDeclare.length === 0 ? 'To accept it:' : 'To accept the rest:';
  const part = toDeclare.some(({ entry }) => acceptsOnly.includes(entry)) ? 'the rest of ' : '';
  return `To accept only ${part}${shortList(acceptsOnly.map((one) => briefName(one, names)))}:`;
}

const WHY_LEFT: Readonly<Record<NotUndone['resources'][number]['why'], (resources: string) => string>> = {
  immutable: (resources) => `No update can put back the changed fields of ${resources}. A plan shows other ways.`,
  unenforced: (resources) => `No step enforces ${resources}, so no plan undoes that.`,
  fields: (resources) => `The undo leaves some changes of ${resources}.`,
  untracked: (resources) => `The undo leaves out ${resources} (not adopted).`,
  'open edit': (resources) => `The undo leaves the open edits of ${resources}.`,
  fault: (resources) => `The undo does not repair ${resources}.`,
};

function notUndoneSentences({ notUndone, undo }: UndoOrAccept, names: ResourceNames | undefined): readonly string[] {
  const { resources, grants, violations } = notUndone;
  const told = resources.filter(({ why }) => undo.length > 0 || why === 'immutable' || why === 'unenforced');
  const others = [
    ...(grants === 0 ? [] : [count(grants, 'unmanaged grant')]),
    ...(violations === 0 ? [] : [count(violations, 'policy violation')]),
  ];
  return [
    ...[...Map.groupBy(told, ({ why }) => why)].map(([why, alike]) =>
      WHY_LEFT[why](shortList(alike.map(({ entry }) => briefName(entry, names)))),
    ),
    ...(undo.length === 0 || others.length === 0 ? [] : [`The undo leaves ${others.join(' and ')}.`]),
  ];
}

function waitingSentences({ stranded, edited }: WaitingWork): readonly string[] {
  const needsOf = ({ needs, areImmutable }: WaitingWork['stranded'][number]) =>
    areImmutable
      ? `${shortList(needs)}.`
      : `${shortList(needs)}, which ${needs.length === 1 ? 'is' : 'are'} not created yet. Run drift with the playbook of your last apply.`;
  return [
    ...[...Map.groupBy(stranded, needsOf)].map(
      ([needs, alike]) => `No undo is printed for ${shortList(alike.map(({ step }) => step))}: it needs ${needs}`,
    ),
    ...(edited.length === 0
      ? []
      : [`The undo also applies your edit of ${shortList(edited)}, which is not applied yet.`]),
  ];
}

/** For one and for several. */
const WHY_APPLIED: Readonly<Record<AppliedDependency['why'], readonly [string, string]>> = {
  modified: ['and puts back', 'and puts back'],
  edited: ['whose values differ from the last apply', 'whose values differ from the last apply'],
  missing: ['which is missing', 'which are missing'],
  untracked: ['which no stack owns yet', 'which no stack owns yet'],
  unchecked: ['which was not checked', 'which were not checked'],
};

function dependencySentences(dependencies: readonly AppliedDependency[]): readonly Hint[] {
  const reasonOf = ({ why, fields }: AppliedDependency, isSeveral = false) =>
    `${WHY_APPLIED[why][isSeveral ? 1 : 0]}${fields.length === 0 ? '' : ` ${shortList(fields.map(withSourcesInWords))}`}`;
  return [...Map.groupBy(dependencies, (one) => reasonOf(one)).values()].flatMap((alike) => {
    const resources = mentionAll(alike.map(({ urn }) => urn));
    return alike
      .slice(0, 1)
      .map((first) => sentence`The undo can't leave out ${resources}, ${reasonOf(first, alike.length > 1)}.`);
  });
}
