import { enablingApis, enablingIn, hinted, hintOf } from '../../core/advice.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { groupBy } from '../../core/graph.ts';

const UNREAD = "Some resources can't be read until their APIs are enabled.";

/** A resource's entry has only the words of its failed read. This warning carries the remedy, if an API is off. */
export function disabledApiWarning(why: Diagnostic): readonly Diagnostic[] {
  if (enablingIn(why) === undefined) return [];
  return [diagnostic('API_DISABLED', UNREAD, { severity: 'warning', hint: hintOf(why) })];
}

/** Reads, searches and audit logs may each lack APIs in a project. The first to say so gets one command for all. */
export function withOneEnableCommand(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const byProject = groupBy(diagnostics, (one) => enablingIn(one)?.project);
  return diagnostics.flatMap((one) => {
    const own = enablingIn(one);
    if (own === undefined) return one;
    const group = byProject.get(own.project) ?? [];
    if (one !== group[0]) return one.detail === UNREAD ? [] : { ...one, hint: null, advice: undefined };
    const apis = [...new Set(group.flatMap((other) => enablingIn(other)?.apis ?? []))];
    return { ...one, ...hinted(enablingApis({ ...own, apis })) };
  });
}
