import type { Listing } from '../../core/advised-listings.ts';
import { DEFAULT_CLOUD } from '../../core/cloud-names.ts';
import { type Diagnostic, DiagnosticError, diagnostic, throwErrors } from '../../core/diagnostics.ts';
import type { ForeignClaims, UnmanagedQuery } from '../../core/documents/inventory.ts';
import type { Inherited } from '../../core/documents/short-form.ts';
import type { OwnershipModel } from '../../core/log/fold.ts';
import type { Json } from '../../core/values/value.ts';
import type { OwnAuthority } from '../../ownership/cloud-readers.ts';
import type { InventoryProvider } from '../../providers/lifecycle-provider.ts';
import type { ImportRequest } from '../../verbs/import.ts';
import { unmanagedQuery } from '../../verbs/watching/unmanaged.ts';
import { loadWhatLoads } from '../playbooks/load-one-stack.ts';
import { lastAppliedLender } from '../playbooks/optional-playbooks.ts';
import { scopeAuthority } from '../playbooks/scope-sign-in.ts';
import { withLogs } from '../wiring/logs.ts';
import { withReaders } from '../wiring/providers.ts';
import { CLOUDS } from '../wiring/registry.ts';
import { noAuth } from '../workspace/built-in-credentials.ts';
import { literalDefault } from '../workspace/configuration.ts';
import { inheritedFrom } from '../workspace/inherited-settings.ts';
import { listingOf } from '../workspace/listings.ts';
import { type LoadedPlaybook, openWorkspace, type Workspace } from '../workspace/workspace.ts';
import type { Call } from './call.ts';

/** The organisation, folder or project that `inventory` and `import` read. */
interface OpenedScope extends OwnAuthority {
  readonly reader: InventoryProvider;
  readonly kinds: readonly string[] | undefined;
  readonly stack: string | null;
  readonly listing: Listing;
  readonly inherited: Inherited;
  /** `defaults.identity` of infra.yaml, if it is a literal. */
  readonly identity: Json;
  /** Set under `--unmanaged`. */
  readonly unmanaged: UnmanagedQuery | undefined;
  /** Set under `--unmanaged --from-terraform`: the warnings about the states, and their secrets. */
  readonly ofStates: ImportRequest['ofStates'];
}

/** Opens a reader on the scope that the flags name. Throws DiagnosticError without a scope or usable auth. */
export async function withScope<T>(call: Call, body: (scope: OpenedScope) => Promise<T>): Promise<T> {
  const { flags } = call;
  const provider = flags.provider ?? DEFAULT_CLOUD;
  const kinds = flags.kinds.length === 0 ? undefined : flags.kinds.flatMap((word) => word.split(','));
  const workspace = await openWorkspace(call);
  const applied = await lastAppliedLender(call, workspace);
  const { own, target, unloaded } = await scopeAuthority(call, workspace, provider, applied);
  const scopes = await CLOUDS[provider].scopes();
  const isNamed = flags.from !== null || flags.folder !== null;
  const scope = scopes.toSearch(flags, own.settings, isNamed ? [] : await stepsOfStack(call, workspace, applied));
  const settings = scopes.settingsFor(scope, own.settings);
  if (own.auth === null && !flags.emulator)
    throw new DiagnosticError([
      unloaded ?? noAuth(call.command, provider, 'or list a playbook with an auth in infra.yaml'),
    ]);
  const model = flags.unmanaged ? await readOwned(call, workspace, target) : undefined;
  return withReaders(call, workspace, [], async (readers) => {
    const hasStates = flags.unmanaged && flags.fromTerraform.length > 0;
    const claims = hasStates
      ? await (await import('../terraform/owned-by-states.ts')).readClaims(call, workspace, readers)
      : null;
    const owners = { ignores: workspace.config.ignore, now: call.host.now(), foreign: claims?.byProvider };
    const opened = await readers.openOn(scope, { ...own, provider, settings });
    if (opened.kind === 'unusable') throw new DiagnosticError([{ ...opened.why, severity: 'error' }]);
    const identity = literalDefault(workspace.config, 'identity');
    const stack = flags.stack ?? workspace.config.stack;
    return body({
      ...own,
      reader: opened.provider,
      kinds,
      stack,
      listing: listingOf(workspace.config, stack),
      inherited: await inheritedFrom(workspace.config),
      identity,
      unmanaged: model && unmanagedQuery(model, provider, owners),
      ofStates: claims
        ? {
            warnings: [...claims.skipped, ...unidentifiedWarning(claims.byProvider.get(provider))],
            secrets: claims.secrets,
          }
        : undefined,
    });
  });
}

/** The steps and defaults of the stack's playbooks. If they have one project, that is the scope. */
async function stepsOfStack(call: Call, { config }: Workspace, applied: LoadedPlaybook | null) {
  const playbooks = applied === null ? await loadWhatLoads(call, config, call.flags.stack ?? config.stack) : [applied];
  return playbooks.flatMap(({ playbook: { steps, defaults = [] } }) => [...defaults, ...steps]);
}

async function readOwned(call: Call, workspace: Workspace, target: string): Promise<OwnershipModel> {
  const state = await withLogs(call, workspace, ({ log }) => log.read(target));
  throwErrors(state.diagnostics);
  if (state.model.owned.size === 0 && call.flags.fromTerraform.length === 0)
    call.listener.note('The event log records no owned resource here, so everything is unmanaged.');
  return state.model;
}

function unidentifiedWarning(claims: ForeignClaims | undefined): readonly Diagnostic[] {
  const types = [...new Set(claims?.unidentified)].sort();
  const detail = `infra can't identify Terraform's ${types.join(', ')}, so the playbook may have a step for such a resource.`;
  return types.length === 0 ? [] : [diagnostic('TYPE_UNIDENTIFIED', detail)];
}
