import { enablingApis, enablingIn } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { CheckRequest } from '../drift/request.ts';

const UNREAD = "Some resources can't be read until their APIs are enabled.";
const OF_SEARCH = 'The command also enables the APIs that orphans --unmanaged needs.';

/** A warning with the command that enables the API, if that is why a read failed. An entry has no hint. */
export function disabledApiWarning(why: Diagnostic): readonly Diagnostic[] {
  if (enablingIn(why) === undefined) return [];
  return [diagnostic('API_DISABLED', UNREAD, { severity: 'warning', hint: why.hint })];
}

/**
 * If the user must enable APIs anyway, adds those that `orphans --unmanaged` needs, which usually follows. One command
 * then serves both.
 */
export async function withApisOfSearch(
  { readers, authOf, state }: CheckRequest,
  provider: string,
  diagnostics: readonly Diagnostic[],
): Promise<readonly Diagnostic[]> {
  const advised = diagnostics.flatMap((one) => enablingIn(one) ?? []);
  if (advised.length === 0) return diagnostics;
  const reader = await readers.open({ provider, settings: null, ...authOf('', provider) });
  const watcher = reader.kind === 'open' ? reader.provider.watcher : undefined;
  const owned = [...state.model.owned.values()].filter((one) => one.provider === provider);
  const warnings = (await watcher?.trySearch?.(owned)) ?? [];
  const further = warnings.filter((one) => advised.some(({ project }) => project === enablingIn(one)?.project));
  return [
    ...diagnostics,
    ...further.map((one) => diagnostic('API_DISABLED', OF_SEARCH, { severity: 'note', hint: one.hint })),
  ];
}

/** Joins the commands that enable APIs into one for each project, in the first diagnostic that has one. */
export function withOneEnableCommand(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const byProject = Map.groupBy(diagnostics, (one) => enablingIn(one)?.project);
  return diagnostics.flatMap((one) => {
    const own = enablingIn(one);
    if (own === undefined) return one;
    const group = byProject.get(own.project) ?? [];
    if (one !== group[0]) return one.detail === UNREAD ? [] : { ...one, hint: null };
    const commands = group.flatMap((other) => enablingIn(other) ?? []);
    const apis = [...new Set(commands.flatMap((command) => command.apis))];
    return { ...one, hint: enablingApis({ ...(commands.find(({ hasId }) => hasId) ?? own), apis }) };
  });
}
