import type { OwnAuthority } from '../../ownership/readers.ts';
import { targetsOfStep } from '../../plan/prepare/prepare.ts';
import type { Call } from '../run/call.ts';
import { authorityOf, stackAuthority, stackOf, suitsProvider, targetOf } from '../workspace/authority.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { optionsOf } from './open.ts';
import { emptySource, lendingPlaybook } from './stack-from-log.ts';

export interface ScopeAuthority {
  readonly own: Required<OwnAuthority>;
  /** Only log rows of this target count. */
  readonly target: string;
}

/**
 * How `doctor`, `import` and `inventory` sign in: with the caller's credential, else as the playbooks that infra.yaml
 * lists do. The playbooks' endpoint comes only with their auth.
 */
export async function scopeAuthority(call: Call, workspace: Workspace, provider: string): Promise<ScopeAuthority> {
  const { flags } = call;
  const { config } = workspace;
  const ofCaller = { own: stackAuthority(call, workspace, provider), target: targetOf(call) };
  if (ofCaller.own.auth !== null || flags.emulator || config.file === null) return ofCaller;
  const options = optionsOf(flags, config);
  const source = config.playbooks.length === 0 ? emptySource(config) : undefined;
  const playbook = await lendingPlaybook(call, { config, options }, source);
  if (playbook === null) return ofCaller;
  const { authOf } = authorityOf(call, workspace, [{ playbook, options }], ofCaller.target);
  const own = authOf(stackOf(call, workspace), provider);
  // `defaults` stand for every cloud. Without steps, they are taken for the one that the command asks for.
  const isInUse = playbook.steps.length > 0 || provider === (flags.provider ?? 'google');
  if (own.auth === null || !isInUse || !suitsProvider(own.auth, provider)) return ofCaller;
  return { own, target: targetsOfStep(own)[0] ?? ofCaller.target };
}
