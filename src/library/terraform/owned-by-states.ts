// What the states of `--from-terraform` own, for `orphans --unmanaged` and `import --unmanaged`.

import { CLOUD_NAMES } from '../../core/cloud-names.ts';
import type { ForeignClaims } from '../../core/documents/inventory.ts';
import { plainGap } from '../../core/documents/unchecked-reasons.ts';
import { TerraformClaims } from '../../verbs/drift/terraform.ts';
import type { OwnedInTerraform } from '../../verbs/orphans/run.ts';
import type { Call } from '../run/call.ts';
import { foreignClaims } from '../wiring/catalogues.ts';
import type { Readers } from '../wiring/providers.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { claimsOfStates, convertState, isOfCloud, withOtherCloud } from './conversion.ts';
import { instanceTexts, stateUsers } from './state-users.ts';
import { type ReadStates, readStates } from './states.ts';

export type OwnedByStates = OwnedInTerraform & Pick<ReadStates<unknown>, 'excludes'>;

/** The resources of a cloud that the command can't sign in to are counted in a gap. Throws DiagnosticError. */
export async function readClaims(
  call: Call,
  workspace: Workspace,
  readers: Readers,
  canSignIn = (_provider: string) => true,
): Promise<OwnedByStates> {
  const converts = call.command !== 'import';
  const clouds = CLOUD_NAMES.filter(canSignIn);
  const isOfOtherCloud = (type: string) =>
    CLOUD_NAMES.some((cloud) => !clouds.includes(cloud) && isOfCloud(type, cloud));
  const { taken, ...leftOut } = await readStates(call, workspace, readers, async ({ document, ...state }) => {
    const claims = await foreignClaims(document);
    return {
      name: state.name,
      isLocked: state.isLocked,
      secrets: document.secrets.texts,
      claims,
      converted: converts ? [await convertState({ ...state, document }, clouds)] : [],
      texts: converts ? instanceTexts(document, [...claims.values()]) : [],
      ofOtherCloud: document.instances.flatMap(({ type, isData }) => (!isData && isOfOtherCloud(type) ? type : [])),
    };
  });
  const { states, catalogues } = await claimsOfStates(
    taken.flatMap(({ converted }) => converted),
    call.catalogues,
  );
  const unchecked = taken.flatMap(({ ofOtherCloud }) => ofOtherCloud);
  const gap = { ...plainGap('other_providers', unchecked.length), names: [...new Set(unchecked)].sort() };
  const providers = new Set(taken.flatMap(({ claims }) => [...claims.keys()]));
  const ofProvider = (provider: string) => joinClaims(taken.flatMap(({ claims }) => claims.get(provider) ?? []));
  return {
    states: taken.map(({ name }) => name),
    isLocked: taken.some(({ isLocked }) => isLocked),
    byProvider: new Map([...providers].map((provider) => [provider, ofProvider(provider)])),
    model: converts ? new TerraformClaims(states, catalogues).model : undefined,
    catalogues,
    users: () => states.flatMap((state, at) => stateUsers(state, taken[at]?.texts ?? [])),
    secrets: taken.flatMap(({ secrets }) => secrets),
    ...leftOut,
    gaps: [...leftOut.gaps, ...(gap.count === 0 ? [] : [withOtherCloud(gap, 'orphans', call, leftOut.excludes)])],
  };
}

function joinClaims(all: readonly ForeignClaims[]): ForeignClaims {
  const places = new Map(all.flatMap(({ places }) => places).map((place) => [place.scope, place]));
  return {
    owned: all.flatMap(({ owned }) => owned),
    names: all.flatMap(({ names }) => names),
    places: [...places.values()],
    unidentified: all.flatMap(({ unidentified }) => unidentified),
  };
}
