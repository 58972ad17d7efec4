import { DEFAULT_CLOUD } from '../../core/cloud-names.ts';
import { infra } from '../../core/command-hints.ts';
import { failure } from '../../core/diagnostics.ts';
import type { Coverage } from '../../core/documents/events.ts';
import { ALL_KINDS } from '../../core/documents/inventory.ts';
import { runImport } from '../../verbs/import.ts';
import type { ImportReport } from '../../views/model/verbs/import.ts';
import { leftOutMembers } from '../flags.ts';
import { completeCommands, completeHints } from '../hints/next-command.ts';
import { withProviderOfCredential } from '../playbooks/scope-sign-in.ts';
import type { Call } from '../run/call.ts';
import { withScope } from '../run/cloud-scope.ts';
import { shortener } from '../wiring/catalogues.ts';
import { CLOUDS } from '../wiring/registry.ts';
import { authText, endpointText } from '../workspace/built-in-credentials.ts';
import { wordsToSet } from './import/words.ts';

export async function importResources(
  call: Call,
  { resource }: { readonly resource: string | null },
): Promise<ImportReport & { adoptCommand(file: string): string }> {
  const { flags, listener } = call;
  const file = flags.unmanaged ? null : (flags.fromTerraform.at(-1) ?? null);
  if (flags.unmanaged && flags.kinds.some((kind) => kind !== ALL_KINDS))
    throw failure('USAGE', '--unmanaged searches a scope for every kind, so it takes no --kind.');
  if (flags.unmanaged && flags.live && flags.fromTerraform.length > 0)
    throw failure('USAGE', "--live imports a state's resources, and --unmanaged all others.", 'give one of the two');
  if (resource !== null && file !== null)
    throw failure('USAGE', '--from-terraform takes no resource.', 'for a part of the state, give --target module.NAME');
  if (flags.targets.length > 0 && file === null)
    throw failure(
      'USAGE',
      '--target names a part of a Terraform state. It needs --from-terraform, and takes no --unmanaged.',
    );
  // A mistake in --set ends the run before any request.
  wordsToSet(flags);
  const report = await (file === null
    ? fromCloud(await withProviderOfCredential(call), resource)
    : (await import('./import/terraform.ts')).fromTerraform(call, file));
  listener.stream({ type: 'import_result', playbook: report.text });
  listener.stream({ type: 'summary', summary: { steps: report.steps }, ...coverageOf(report) });
  const adoptCommand = (path: string) => completeCommands(call, infra('adopt', path));
  return { ...report, adoptCommand, warnings: completeHints(call, report.warnings) };
}

function coverageOf({ terraform, notSearched = [] }: ImportReport): Coverage {
  if (terraform === undefined) return { searched: { notSearched } };
  return terraform.plan === null ? {} : { gaps: terraform.plan.gaps };
}

/** A resource's name gives its scope, and the default of `--kind`. */
async function fromCloud(call: Call, resource: string | null): Promise<ImportReport> {
  const { flags } = call;
  const cloud = CLOUDS[flags.provider ?? DEFAULT_CLOUD];
  const scopes = await cloud.scopes();
  if (flags.leaveOut.length > 0 && !scopes.importsGrants)
    throw failure('USAGE', `--leave-out filters grants, and an import of ${cloud.vocabulary.title} has no grants.`);
  if (resource === null) return fromScope(call);
  const located = scopes.locate(resource);
  const from = flags.folder === null ? (located.scope ?? flags.from) : flags.from;
  const kinds = flags.kinds.length > 0 || flags.unmanaged ? flags.kinds : located.kinds;
  return fromScope({ ...call, flags: { ...flags, from, kinds } }, located.name);
}

async function fromScope(call: Call, resource?: string): Promise<ImportReport> {
  return withScope(
    call,
    async ({ reader, kinds, stack, listing, inherited, identity, auth, endpoint, unmanaged, ofStates }) =>
      runImport({
        reader,
        resource,
        kinds,
        stack,
        listing,
        identity,
        unmanaged,
        ofStates,
        short: call.flags.short
          ? {
              shorten: await shortener(),
              words: wordsToSet(call.flags),
              ...inherited,
              catalogues: await call.catalogues.loadAll(),
            }
          : undefined,
        completeCommands: (line) => completeCommands(call, line),
        auth: auth === null ? null : authText(auth),
        endpoint: endpoint === null ? null : endpointText(endpoint),
        leaveOut: leftOutMembers(call.flags),
      }),
  );
}
