// The words of a drift report that compares with Terraform's states.

import type { DriftEntry, DriftReport, InTerraform, TerraformPlace } from '../../../core/documents/reports.ts';
import type { GapReason } from '../../../core/documents/unchecked-reasons.ts';
import { groupBy } from '../../../core/graph.ts';
import { addressBeforeHiddenKey } from '../../../core/secrets/instance-keys.ts';
import { withoutPositions } from '../../../core/value-paths.ts';
import { shellCommand, shellQuote } from '../../shell.ts';
import { count, escapeText } from '../../text.ts';
import type { Line } from '../view.ts';
import { acceptGrantsLines, grantIgnores, IGNORE_HIDES, ignoreBlock, ignoreLine } from './ignore-entries.ts';

const MOST_TARGETS = 3;
const MOST_IGNORES = 20;
const UNREAD_STATES: readonly GapReason[] = ['excluded_states', 'skipped_states', 'unread_states'];

export const REFRESH_LIMIT = "infra can't see a change that Terraform has since refreshed into its state.";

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

/** The limit of the comparison, and the ways to undo, accept or ignore its findings. */
export function terraformClosing(report: DriftReport, verbose = false): readonly Line[] {
  const { states, resources, grants = [] } = report;
  if (states === undefined || resources.length + grants.length === 0) return [];
  const changed = resources.filter(({ drift, ignored }) => ignored === null && ['missing', 'modified'].includes(drift));
  const places = [...changed, ...grants.filter(({ isExtraMember }) => isExtraMember)].flatMap(
    ({ terraform }) => terraform ?? [],
  );
  const strangers = grants.some(({ isExtraMember }) => !isExtraMember)
    ? ['Terraform leaves a grant alone that no binding or policy covers. Revoke it, or add an _iam_member for it.']
    : [];
  const lacksState = report.gaps?.some(({ reason }) => UNREAD_STATES.includes(reason));
  const entries = changed.some(({ remedies }) => remedies?.hasStranger)
    ? ['Terraform leaves an entry of a list alone that none of its resources has. Remove it, or add a resource for it.']
    : [];
  const lost = changed.filter(({ hasLostData }) => hasLostData).length;
  const parts = changed.flatMap(({ remedies }) => remedies?.parts ?? []);
  const byState = [...groupBy([...places, ...parts], ({ state }) => state)];
  return [
    REFRESH_LIMIT,
    ...strangers,
    ...(strangers.length > 0 && lacksState
      ? ['First look at the states that were not read: one may have the grant.']
      : []),
    ...entries,
    ...(lost === 0 ? [] : [`The undo below does not cover the lost data of ${count(lost, 'missing resource')}.`]),
    ...byState.flatMap(([state, own]) => commandLines(state, own, report)),
    ...ignoreLines(report, verbose),
  ];
}

function commandLines(
  state: string,
  places: readonly TerraformPlace[],
  { states = [], target, changedPlaces = [], gaps = [] }: DriftReport,
): readonly Line[] {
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
  return [
    ...(dependencies.length === 0
      ? []
      : [`Terraform can't leave out a dependency, so the commands below also cover ${dependencies.join(', ')}.`]),
    ...blocks.map((block) => `A key of ${block} is hidden, so the commands below cover all its instances.`),
    `To undo the changes${states.length > 1 ? ` of ${escapeText(state)}` : ''}, run this in the folder of the state's configuration:`,
    terraform('plan'),
    ...(mayApply ? [terraform('apply')] : []),
    'If the plan has no changes, an apply only stores the live value. Set the field in the configuration first.',
    'After an apply, plan again until the plan is empty: one apply may leave a part of the change.',
    'To accept them, edit the configuration to match, and run:',
    terraform(mayApply ? 'apply' : 'plan', '-refresh-only'),
  ];
}

/** As the backends local, s3 and gcs lay out their states. Null if the path does not tell. */
function workspaceOf(state: string): string | null {
  const [, folder] = /(?:^|\/)(?:terraform\.tfstate\.d|env:)\/([^/]+)\//.exec(state) ?? [];
  if (folder !== undefined) return folder;
  return /(^|\/)terraform\.tfstate$/.test(state) ? 'default' : (/^gs:.*\/([^/]+)\.tfstate$/.exec(state)?.[1] ?? null);
}

/** The entries of grants are never cut: an old project has many, and the nightly issue has no `-v`. */
function ignoreLines({ resources, grants = [], ignoreLength }: DriftReport, verbose: boolean): readonly Line[] {
  const all = resources.flatMap(({ remedies }) => remedies?.ignores ?? []).map(ignoreLine);
  if (all.length === 0) return acceptGrantsLines({ grants, ignoreLength });
  const shown = verbose ? all : all.slice(0, MOST_IGNORES);
  const more = shown.length < all.length ? [`  # -v prints ${all.length - shown.length} more`] : [];
  const lead = 'To ignore a change, such as one under ignore_changes, paste its entry';
  return [IGNORE_HIDES, ...ignoreBlock(lead, [...shown, ...grantIgnores(grants), ...more], ignoreLength)];
}
