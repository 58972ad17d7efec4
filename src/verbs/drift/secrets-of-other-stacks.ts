// Without `--stack`, `drift` covers every stack but has one playbook at most. The log has no secrets, so the other
// stacks' are compared in a second check. Its differences are no drift: a variable may have another stack's value.

import { differencesOf } from '../../core/changes/differences.ts';
import type { DriftEntry, DriftReport, OwnedSecret } from '../../core/documents/reports.ts';
import { secretsGap } from '../../core/secrets/uncompared-secrets.ts';
import { stackPrefix } from '../../core/steps/address.ts';
import { isAtOrBelow } from '../../core/value-paths.ts';
import { jsonEquals } from '../../core/values/value.ts';

interface OtherStacks {
  /** Whether infra.yaml has the stack's playbooks, and the run has not read them. */
  has(stack: string): boolean;
  /** Checks these resources with the stack's playbooks. Null if that fails. */
  check(stack: string, urns: readonly string[]): Promise<DriftReport | null>;
  /** The `drift` of that stack alone. */
  commandFor(stack: string): string;
}

export async function withSecretsOfOtherStacks(report: DriftReport, others: OtherStacks): Promise<DriftReport> {
  const { uncomparedSecrets: all = [], gaps = [] } = report;
  const isReturned = ({ sort, stack }: OwnedSecret) => sort === 'unset' && others.has(stack);
  if (!all.some(isReturned)) return report;
  const left = all.filter((secret) => !isReturned(secret));
  const commands: string[] = [];
  for (const [stack, secrets] of Map.groupBy(all.filter(isReturned), (secret) => secret.stack)) {
    const second = await others.check(stack, [...new Set(secrets.map(({ urn }) => urn))]);
    const open = secrets.flatMap((secret) => stillUncompared(secret, report, second) ?? []);
    left.push(...open.map((secret) => ({ ...secret, address: stackPrefix(stack) + secret.address })));
    if (open.some(isReturned)) commands.push(others.commandFor(stack));
  }
  const gap = secretsGap(left).map((one) => (commands.length === 0 ? one : { ...one, failed: true, commands }));
  const isSettled = (urn: string | null) => all.some((one) => one.urn === urn) && !left.some((one) => one.urn === urn);
  return {
    ...report,
    uncomparedSecrets: left,
    gaps: gaps.flatMap((one) => (one.reason === 'secrets' ? gap : one)),
    diagnostics: report.diagnostics.filter(({ code, urn }) => code !== 'SECRET_NOT_COMPARED' || !isSettled(urn)),
  };
}

/** Null if the `second` check has found the secret equal, or ignored. */
function stillUncompared(secret: OwnedSecret, first: DriftReport, second: DriftReport | null): OwnedSecret | null {
  const isOwn = ({ urn, stack }: Pick<DriftEntry, 'urn' | 'stack'>) => urn === secret.urn && stack === secret.stack;
  const [before, entry] = [first.resources.find(isOwn), second?.resources.find(isOwn)];
  if (before === undefined || (entry?.drift !== 'in_sync' && entry?.drift !== 'modified')) return secret;
  const reported = differencesOf(before);
  const differs = differencesOf(entry)
    .filter(({ path }) => !Object.keys(entry.ignored_fields).some((field) => isAtOrBelow(path, field)))
    .some(({ path, actual }) => !reported.some((one) => one.path === path && jsonEquals(one.actual, actual)));
  if (differs && entry.ignored === null) return secret;
  return second?.uncomparedSecrets?.find((one) => isOwn(one) && one.place === secret.place) ?? null;
}
