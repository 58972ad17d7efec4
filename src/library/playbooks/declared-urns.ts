// A renamed step writes no fact, so only its playbook knows which resource it has.

import { DiagnosticError } from '../../core/diagnostics.ts';
import { stackName } from '../../core/log/fold.ts';
import { printAddress } from '../../core/steps/address.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import { StepResources } from '../../ownership/identity/step-resources.ts';
import type { StepUrn } from '../../ownership/identity/target-selection.ts';
import { type Prepared, prepare, withKeysOf } from '../../plan/prepare/prepare.ts';
import type { Call } from '../run/call.ts';
import type { Configuration } from '../workspace/configuration.ts';
import type { LoadedPlaybook } from '../workspace/workspace.ts';
import { stackLoaderOf } from './load-one-stack.ts';

export interface DeclaredUrn extends StepUrn {
  /** The address as a fact has it: without the stack and the playbook. */
  readonly step: string;
}

/** The stack's owned resources that the playbooks of infra.yaml declare. A playbook that does not load here has none. */
export async function declaredUrns(
  call: Call,
  config: Configuration,
  stack: string,
  owners: readonly Ownership[],
): Promise<readonly DeclaredUrn[]> {
  return urnsDeclaredBy(call, await stackLoaderOf(call, config)(stack), stack, owners);
}

/** The stack's owned resources that the `loaded` playbooks declare. */
export function urnsDeclaredBy(
  call: Call,
  loaded: readonly LoadedPlaybook[],
  stack: string,
  owners: readonly Ownership[],
): readonly DeclaredUrn[] {
  const playbooks = loaded.flatMap((one) => preparedIfValid(call, one));
  return playbooks.flatMap((prepared) =>
    owners.flatMap((ownership) => {
      const { declared } = withKeysOf(ownership, prepared);
      const own = [...declared.values()].filter((item) => item.spec.kind !== 'read' && stackName(item.stack) === stack);
      const resources = new StepResources(ownership, declared);
      return own.flatMap((item) => {
        const urn = resources.ownedOf(item)?.urn;
        const { address, segments } = item.step;
        return urn === undefined ? [] : { address, step: printAddress(segments), urn, stack, playbook: item.playbook };
      });
    }),
  );
}

function preparedIfValid({ catalogues }: Call, { playbook, options }: LoadedPlaybook): readonly Prepared[] {
  try {
    return [prepare({ catalogues }, playbook, options, 'plan')];
  } catch (error) {
    if (error instanceof DiagnosticError) return [];
    throw error;
  }
}
