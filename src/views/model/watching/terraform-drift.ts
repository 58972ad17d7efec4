// The words of a drift report that compares with Terraform's states.

import { shortList } from '../../../core/diagnostics.ts';
import {
  type DriftEntry,
  type DriftReport,
  type InTerraform,
  isDangerousGrant,
  isOnlyToUndo,
  type TerraformPlace,
} from '../../../core/documents/reports.ts';
import type { GapReason } from '../../../core/documents/unchecked-reasons.ts';
import { addressBeforeHiddenKey } from '../../../core/secrets/instance-keys.ts';
import { withoutPositions } from '../../../core/value-paths.ts';
import { shellCommand, shellQuote } from '../../shell.ts';
import { count, escapeText } from '../../text.ts';
import type { NextStep } from '../ending.ts';
import {
  acceptGrantsSteps,
  grantIgnores,
  ignoreLine,
  ignoreSteps,
  MOST_IGNORES,
  revokeGrantsSteps,
} from './ignore-entries.ts';

const MOST_TARGETS = 3;
const UNREAD_STATES: readonly GapReason[] = ['excluded_states', 'skipped_states', 'unread_states'];

export function statesWords(states: readonly string[]): string {
  const [only = ''] = states;
  return states.length === 1 ? `Terraform's state ${escapeText(only)}` : `${count(states.length, 'Terraform state')}`;
}

export function placeWords({ state, address }: TerraformPlace): string {
  return escapeText(`${address} in ${state}`);
}

/** Not escaped. */
export function terraformRemarks(terraform: InTerraform | undefined): readonly string[] {
  const { also_in: others = [], locked = false } = terraform ?? {};
  return [
    ...others.map(({ state, address }) => `Terraform also has it as ${address} in ${state}.`),
    ...(locked ? ['The state is locked, so Terraform may be running.'] : []),
  ];
}

export function oldCopyRemarks({ remedies, unmanaged_fields }: DriftEntry): readonly string[] {
  const lost = unmanaged_fields.flatMap(({ path, actual, mayBeInCopy }) =>
    mayBeInCopy && actual === null ? withoutPositions(path) : [],
  );
  return [...new Set([...(remedies?.shrunkLists ?? []), ...lost])].map(
    (path) => `If Terraform has destroyed the last resource that wrote ${path}, the state only needs a refresh.`,
  );
}

/** The ways to undo, accept or ignore the findings. */
export function terraformSteps(report: DriftReport, verbose = false): readonly NextStep[] {
  const { resources, grants = [] } = report;
  const changed = resources.filter(({ drift, ignored }) => ignored === null && ['missing', 'modified'].includes(drift));
  const extra = grants.filter(({ isExtraMember }) => isExtraMember);
  const places = [...changed, ...extra].flatMap(({ terraform }) => terraform ?? []);
  const parts = changed.flatMap(({ remedies }) => remedies?.parts ?? []);
  const ofStates = [...Map.groupBy([...places, ...parts], ({ state }) => state)].map(([state, own]) =>
    stepsInState(state, own, report),
  );
  const isUndoAlone = changed.every(isOnlyToUndo) && extra.every(isDangerousGrant);
  return [
    ...ofStates.map(({ undo }) => undo),
    ...(ofStates.length === 0 ? [] : undoCautions(changed)).map((label) => ({ label })),
    ...(isUndoAlone ? [] : ofStates.map(({ accept }) => accept)),
    ...strangerSteps(report),
    ...ignoreChangeSteps(report, verbose),
  ];
}

function undoCautions(changed: readonly DriftEntry[]): readonly string[] {
  const lost = changed.filter(({ hasLostData }) => hasLostData).flatMap(({ terraform }) => terraform?.address ?? []);
  const ofFields = [
    'If the plan is empty, set the field in the configuration before you apply.',
    'After the apply, plan again: it may have left a part of the change.',
  ];
  return [
    ...(lost.length === 0 ? [] : [restoreFirst(escapeText(shortList(lost)))]),
    ...(changed.some(({ drift }) => drift === 'modified') ? ofFields : []),
    ...(changed.some(({ remedies }) => remedies?.hasStranger)
      ? [
          'Terraform leaves an entry of a list alone that none of its resources has. Remove it, or add a resource for it.',
        ]
      : []),
  ];
}

export function restoreFirst(resources: string): string {
  return `If there is a backup of ${resources}, restore it before the undo.`;
}

/** For the grants that no binding or policy covers, which Terraform leaves alone. */
function strangerSteps({ grants = [], gaps = [] }: DriftReport): readonly NextStep[] {
  const revoking = revokeGrantsSteps(grants);
  if (revoking.length === 0) return [];
  const lacksState = gaps.some(({ reason }) => UNREAD_STATES.includes(reason));
  return [
    ...(lacksState ? [{ label: 'First look at the states that were not read: one may have the grant.' }] : []),
    ...revoking,
    { label: 'To keep a grant, add an _iam_member for it.' },
  ];
}

function stepsInState(
  state: string,
  places: readonly TerraformPlace[],
  { states = [], target, changedPlaces = [], gaps = [] }: DriftReport,
): Readonly<Record<'undo' | 'accept', NextStep>> {
  const addresses = [...new Set(places.map(({ address }) => address))];
  const others = changedPlaces.filter((place) => place.state === state && !addresses.includes(place.address));
  const mustSpareOthers = others.length > 0 || gaps.some(({ reason }) => reason === 'unselected_resources');
  const named = mustSpareOthers || addresses.length <= MOST_TARGETS ? addresses.map(addressBeforeHiddenKey) : [];
  const targets = [...new Set(named)].map((address) => `-target=${address}`);
  const blocks = [...new Set(named)].filter((address) => !addresses.includes(address)).map(escapeText);
  const dependencies = others
    .filter(({ neededBy }) => neededBy.some((user) => addresses.includes(user)))
    .map(({ address }) => escapeText(address));
  const workspace = workspaceOf(state);
  const hasWorkspaces = states.some((one) => (workspaceOf(one) ?? 'default') !== 'default');
  const selection = workspace !== null && hasWorkspaces ? `TF_WORKSPACE=${shellQuote(workspace)} ` : '';
  const terraform = (...words: string[]) => ({
    command: selection + shellCommand(['terraform', ...words, ...targets]),
  });
  // An apply would act on the real cloud.
  const mayApply = target !== 'emulator';
  const where = states.length > 1 ? `the configuration of ${escapeText(state)}` : 'the configuration';
  const alsoCovered = [
    ...(dependencies.length === 0
      ? []
      : [`Terraform can't leave out a dependency, so its commands also cover ${dependencies.join(', ')}.`]),
    ...blocks.map((block) => `A key of ${block} is hidden, so the commands cover all its instances.`),
  ];
  return {
    undo: {
      label: `To undo it, in the folder of ${where}:`,
      lines: [terraform('plan'), ...(mayApply ? [terraform('apply')] : []), ...alsoCovered],
    },
    accept: {
      label: `To accept it, edit ${where} to match, then:`,
      lines: [terraform(mayApply ? 'apply' : 'plan', '-refresh-only')],
    },
  };
}

/** As the backends local, s3 and gcs lay out their states. Null if the path does not tell. */
function workspaceOf(state: string): string | null {
  const [, folder] = /(?:^|\/)(?:terraform\.tfstate\.d|env:)\/([^/]+)\//.exec(state) ?? [];
  if (folder !== undefined) return folder;
  return /(^|\/)terraform\.tfstate$/.test(state) ? 'default' : (/^gs:.*\/([^/]+)\.tfstate$/.exec(state)?.[1] ?? null);
}

/** The entries of grants are never cut: an old project has many, and the nightly issue has no `-v`. */
function ignoreChangeSteps({ resources, grants = [], ignoreLength }: DriftReport, verbose: boolean) {
  const all = resources.flatMap(({ remedies }) => remedies?.ignores ?? []).map(ignoreLine);
  if (all.length === 0) return acceptGrantsSteps({ grants, ignoreLength });
  const shown = verbose ? all : all.slice(0, MOST_IGNORES);
  const more = shown.length < all.length ? [`  # -v prints ${all.length - shown.length} more`] : [];
  return ignoreSteps('To ignore a change', [...shown, ...grantIgnores(grants), ...more], ignoreLength);
}
