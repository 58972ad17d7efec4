// Turns the states into claims on the resources of the clouds that a command can read.
import { hintText, infra } from '../../core/command-hints.ts';
import type { Gap } from '../../core/documents/unchecked-reasons.ts';
import type { Catalogues } from '../../core/steps/catalogue.ts';
import { claimsOf, joinClaims, type StateClaims } from '../../verbs/drift/terraform/claims.ts';
import type { Call } from '../run/call.ts';
import { googleRecords, type TerraformState, yandexRecords } from '../wiring/catalogues.ts';
import { LOGINS } from '../workspace/built-in-credentials.ts';

export type CloudName = keyof typeof LOGINS;
export const CLOUDS: readonly CloudName[] = ['google', 'yandex'];
const TITLES = { google: 'Google Cloud', yandex: 'Yandex Cloud' };

/** Google's part is converted at once. Yandex's needs all states, so its document is kept. */
export interface ConvertedState {
  readonly ofGoogle: StateClaims | null;
  readonly forYandex: TerraformState | null;
}

export const isOfCloud = (type: string, cloud: CloudName) => type.startsWith(`${cloud}_`);

/** Without any `clouds`, as on the emulator, the state's resources choose one. */
export async function convertState(
  state: TerraformState,
  clouds: readonly CloudName[],
  catalogues: Catalogues,
): Promise<ConvertedState> {
  const { instances, deposed } = state.document;
  const has = (cloud: CloudName) =>
    [...instances, ...deposed].some(({ type, isData }) => !isData && isOfCloud(type, cloud));
  const isYandexAlone = clouds.length === 0 ? has('yandex') && !has('google') : !clouds.includes('google');
  const google = catalogues.get('google');
  if (google === undefined) throw new TypeError('no catalogue of Google');
  return {
    ofGoogle: isYandexAlone ? null : claimsOf(state, await googleRecords(state.document), google),
    forYandex: isYandexAlone || (clouds.includes('yandex') && has('yandex')) ? state : null,
  };
}

/** The claims of each state, and the catalogues that can declare them. */
export async function claimsOfStates(converted: readonly ConvertedState[], given: Catalogues) {
  const ofYandex = converted.flatMap(({ forYandex }) => forYandex ?? []);
  const yandex = ofYandex.length === 0 ? null : await yandexRecords(ofYandex.map(({ document }) => document));
  const states = converted.map(({ ofGoogle, forYandex }) => {
    const records = forYandex && yandex?.records[ofYandex.indexOf(forYandex)];
    const own = forYandex && records && yandex && claimsOf(forYandex, records, yandex.catalogue);
    return [ofGoogle ?? [], own ?? []].flat().reduce(joinClaims);
  });
  const catalogues: Catalogues = yandex === null ? given : new Map([...given, ['yandex', yandex.catalogue]]);
  return { states, catalogues };
}

/**
 * Gives a gap of other providers' resources the command that checks those of the other cloud. `excludes` are the values
 * of `--exclude` that name no state.
 */
export function withOtherCloud(gap: Gap, verb: 'drift' | 'orphans', { flags }: Call, excludes: readonly string[]): Gap {
  const cloud = CLOUDS.find((one) => gap.names?.some((type) => isOfCloud(type, one)));
  if (gap.reason !== 'other_providers' || cloud === undefined) return gap;
  const command = infra(
    verb,
    ...(verb === 'orphans' ? ['--unmanaged'] : []),
    ...flags.fromTerraform.flatMap((source) => ['--from-terraform', source]),
    ...flags.excludes.flatMap((word) => (excludes.includes(word) ? [] : ['--exclude', word])),
    ...['--credential', LOGINS[cloud], ...(flags.emulator ? ['--emulator'] : [])],
  );
  return { ...gap, otherCloud: { title: TITLES[cloud], command: hintText(command) } };
}
