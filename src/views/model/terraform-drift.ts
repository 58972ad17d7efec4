// The words of a drift report that compares with Terraform's states.
import type { DriftReport, InTerraform, TerraformPlace } from '../../core/documents/reports.ts';
import { shellCommand } from '../shell.ts';
import { count, escapeText } from '../text.ts';
import type { Line } from './view.ts';

const MOST_TARGETS = 3;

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

/** The limit of the comparison, and the commands that undo and accept its findings. */
export function terraformClosing({ states, resources, grants = [], target }: DriftReport): readonly Line[] {
  if (states === undefined || resources.length + grants.length === 0) return [];
  const limit = "infra can't see a change that Terraform has since refreshed into its state.";
  const changed = resources.filter(({ drift, ignored }) => ignored === null && ['missing', 'modified'].includes(drift));
  const places = [...changed, ...grants.filter(({ isExtraMember }) => isExtraMember)].flatMap(
    ({ terraform }) => terraform ?? [],
  );
  const strangers = grants.some(({ isExtraMember }) => !isExtraMember)
    ? ['Terraform leaves a grant alone that no binding or policy covers. Revoke it, or add an _iam_member for it.']
    : [];
  if (places.length === 0) return [limit, ...strangers];
  const addresses = [...new Set(places.map(({ address }) => address))];
  const isOneState = new Set(places.map(({ state }) => state)).size === 1;
  const targets =
    isOneState && addresses.length <= MOST_TARGETS ? addresses.map((address) => `-target=${address}`) : [];
  // An apply would act on the real cloud.
  const terraform = (...words: string[]) => ({
    command: shellCommand(['terraform', target === 'emulator' ? 'plan' : 'apply', ...words, ...targets]),
  });
  return [
    limit,
    ...strangers,
    `To undo the changes, run this in the folder of ${isOneState ? 'the' : 'each'} state's configuration:`,
    terraform(),
    'To accept them, edit the configuration to match, and run:',
    terraform('-refresh-only'),
  ];
}
