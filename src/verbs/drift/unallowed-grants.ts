// The grants that `drift` finds without `--grants`: those that an authoritative step of the playbook does not allow.

import { hintText } from '../../core/command-hints.ts';
import { detailText, onePerDetail } from '../../core/diagnostics.ts';
import type { DriftReport, FoundGrants, Removal } from '../../core/documents/reports.ts';
import { namedGap } from '../../core/documents/unchecked-reasons.ts';
import { stackName } from '../../core/log/fold.ts';
import { isAuthoritative, type LiveGrant, namesNobody } from '../../core/steps/authoritative-grants.ts';
import type { Playbook } from '../../core/steps/step.ts';
import { display } from '../../core/values/value.ts';
import type { Sessions } from '../../ownership/cloud-readers.ts';
import { Ownership } from '../../ownership/identity/resource-index.ts';
import { isSelected } from '../../ownership/identity/target-selection.ts';
import { type Covering, keptIn, reviewPolicies } from '../../plan/authority/compare-policies.ts';
import { openLiveSteps } from '../../plan/decide/read-without-planning.ts';
import { withEarlyReads } from '../../plan/decide/resolve-identities.ts';
import { holderOf } from '../../plan/declared/access.ts';
import { invalidPlaybook } from '../../plan/declared/in-own-stack.ts';
import type { PreparedStep } from '../../plan/prepare/link-steps.ts';
import { isNamed } from '../../plan/prepare/selection.ts';
import { uncheckedGrants, uncoveredGrant } from '../../providers/watcher-port.ts';
import { withFoundGrants } from '../watching/grants.ts';
import type { DriftRequest } from './request.ts';

/**
 * Adds the grants that an authoritative step does not allow. It shares the comparison's `sessions`, so that each policy
 * is read once.
 */
export async function withUnallowedGrants(request: DriftRequest, report: DriftReport, sessions: Sessions) {
  const { playbook } = request;
  if (playbook === null || !playbook.steps.some(isAuthoritative)) return report;
  const { unallowed, ...found } = await findUnallowedGrants(request, playbook, sessions);
  // The comparison may have warned of the same playbook that does not load.
  const diagnostics = found.diagnostics.filter(({ detail }) =>
    report.diagnostics.every((one) => detailText(one) !== hintText(detail)),
  );
  return { ...withFoundGrants(request, report, [{ ...found, diagnostics }]), unallowed };
}

/** Adds a gap for the authoritative steps in the log whose playbook the run lacks. Only that tells whom they allow. */
export function withUnreadAuthority({ state }: DriftRequest, report: DriftReport): DriftReport {
  const removed = new Set(report.undeclared.map(({ urn }) => urn));
  const stacks = report.resources
    .filter(({ urn, step }) => step === undefined && !removed.has(urn))
    .flatMap(({ urn, stack }) => (state.model.owned.get(urn)?.authoritative ? stack : []));
  return { ...report, gaps: [...(report.gaps ?? []), ...namedGap('authoritative_steps', [...new Set(stacks)])] };
}

async function findUnallowedGrants(
  request: DriftRequest,
  playbook: Playbook,
  sessions: Sessions,
): Promise<FoundGrants & { readonly unallowed: readonly Removal[] }> {
  const ownership = new Ownership(request.catalogues, request.state.model);
  const answered = await withEarlyReads(request, ownership, playbook, sessions);
  const { prepared, live } = openLiveSteps(request, ownership, answered, sessions);
  const resolve = async (item: PreparedStep) => {
    const resolved = await live.resolve(item);
    return { desired: (resolved.kind === 'ready' ? resolved.target : item.declaration).desired, isComing: false };
  };
  const { now, state, stack } = request;
  const { openIntents, stackRows } = state;
  const items = [...prepared.steps.values()]
    .filter((item) => item.declaration.authority !== undefined && (stack === null || stackName(item.stack) === stack))
    .filter((item) => isSelected(request, (word) => isNamed(item, word)));
  const opened = await Promise.all(items.map(async (item) => ({ item, ...(await live.resolve(item)) })));
  const { declared, reviews } = await reviewPolicies(
    opened.flatMap((one): Covering[] => (one.kind === 'ready' ? [one] : [])),
    { ports: request, prepared, ownership, openIntents, stackRows, now, resolve },
  );
  const unread = [
    ...opened.flatMap((one) => (one.kind === 'unreadable' ? { items: [one.item], why: one.why } : [])),
    ...reviews.flatMap(({ survey, instances }) =>
      survey.kind === 'unreadable' ? { items: instances.map(({ item }) => item), why: survey.why } : [],
    ),
  ];
  // An unread grant is reported as unchecked. A step without members, or of a group, has only this error to say so.
  const diagnostics = unread.flatMap(({ items: own, why }) => {
    const [resource = ''] = own.map((item) =>
      String(display(holderOf(item, item.declaration.desired) ?? item.step.address)),
    );
    return uncheckedGrants(
      resource,
      null,
      why,
      own.every(({ declaration, spec }) => namesNobody(declaration) || spec.isGrant !== true),
    ).diagnostics;
  });
  const unloaded = declared.unloaded === null ? [] : [invalidPlaybook(declared.unloaded)];
  const unknownRoles = reviews
    .flatMap((review) => review.unknownRoles)
    .map(({ instance: { item }, why }) => ({ ...why, address: item.step.address, source: item.step.source }));
  const isFinding = (grant: LiveGrant) => grant.kept === null || grant.isFinding;
  const grants = reviews.flatMap(({ undeclared, lead }) =>
    undeclared.filter(isFinding).map((grant) => uncoveredGrant(grant, stackName(lead.item.stack), null)),
  );
  return {
    grants,
    unallowed: reviews.flatMap(({ undeclared, lead, instances }) => {
      const steps = [lead, ...instances].map(({ item }) => item.step.address);
      const removed = lead.item.reconcile === 'enforce' ? undeclared.filter(({ kept }) => kept === null) : [];
      return removed.map(({ urn }) => ({ urn, stack: stackName(lead.item.stack), steps }));
    }),
    leftOut: keptIn(reviews, (grant) => (isFinding(grant) ? null : grant.urn)),
    diagnostics: [...onePerDetail(diagnostics), ...unloaded, ...unknownRoles],
  };
}
