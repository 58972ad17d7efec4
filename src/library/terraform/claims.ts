// What the states of `--from-terraform` own, for `orphans --unmanaged` and `import --unmanaged`.
import type { ForeignClaims } from '../../core/documents/inventory.ts';
import type { OwnershipModel } from '../../core/log/fold.ts';
import { claimsOf } from '../../verbs/drift/terraform/claims.ts';
import { TerraformClaims } from '../../verbs/drift/terraform.ts';
import type { Call } from '../run/call.ts';
import { foreignClaims, terraformRecords } from '../wiring/catalogues.ts';
import type { Readers } from '../wiring/providers.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { type ReadStates, readStates } from './states.ts';

export interface OwnedByStates extends Omit<ReadStates<unknown>, 'taken'> {
  /** The names of the states that count. */
  readonly states: readonly string[];
  readonly byProvider: ReadonlyMap<string, ForeignClaims>;
  /** Under `--grants`: the converted resources and grants, as `drift` has them. */
  readonly model: OwnershipModel | undefined;
  /** No output may have these. */
  readonly secrets: readonly string[];
}

/** Throws DiagnosticError. */
export async function readClaims(call: Call, workspace: Workspace, readers: Readers): Promise<OwnedByStates> {
  const google = call.flags.grants ? call.catalogues.get('google') : undefined;
  const { taken, ...leftOut } = await readStates(call, workspace, readers, async ({ document, ...state }) => ({
    name: state.name,
    secrets: document.secrets.texts,
    claims: await foreignClaims(document),
    converted: google ? [claimsOf(state, await terraformRecords(document), google)] : [],
  }));
  const providers = new Set(taken.flatMap(({ claims }) => [...claims.keys()]));
  const ofProvider = (provider: string) => joinClaims(taken.flatMap(({ claims }) => claims.get(provider) ?? []));
  return {
    states: taken.map(({ name }) => name),
    byProvider: new Map([...providers].map((provider) => [provider, ofProvider(provider)])),
    model:
      google &&
      new TerraformClaims(
        taken.flatMap(({ converted }) => converted),
        call.catalogues,
      ).model,
    secrets: taken.flatMap(({ secrets }) => secrets),
    ...leftOut,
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
