// Divides a plan into the writes that need an approval, and those that are done.

import type { MarkedWrite, Work } from '../../core/documents/approval.ts';
import type { DigestEntry, DigestInput } from '../../core/documents/plan.ts';
import { saysGone } from '../../core/log/fold.ts';
import { isUrn } from '../../core/steps/address.ts';
import { digestOf, jsonEquals, lazily } from '../../core/values/value.ts';
import type { Planning } from '../context.ts';
import type { PlanRun } from '../plan-run.ts';
import type { StepRun } from '../step-run.ts';

const IDLE: ReadonlySet<unknown> = new Set(['held', 'skipped', 'read']);

/** A blocked step counts too, since a job that has one fails part-way. */
function isWrite({ change, record }: DigestEntry): boolean {
  return !IDLE.has(change) && (change !== 'none' || record !== null);
}

/** The log has no secret's value, so it can't tell that of a step with a secret. */
function isRepair(entry: DigestEntry, run: StepRun | undefined): boolean {
  if (run === undefined || run.item.step.secrets?.size || !['create', 'update'].includes(run.change)) return false;
  return jsonEquals(run.recorded, entry['desired']);
}

/** The key of a prune that sends nothing, and only ends or offers a claim. */
const release = (urn: string) => `release:${urn}`;
/** A stack's outputs follow from its files and steps, so one that a plan leaves alone is done. */
const outputsOf = (stack: string) => `${stack}:outputs`;

function keyOf({ address, change }: DigestEntry): string {
  return isUrn(address) && change === 'none' ? release(address) : address;
}

export function writesIn({ verb, target, steps, outputs = [] }: DigestInput): readonly MarkedWrite[] {
  const written = (entry: DigestEntry, key: string) => ({
    address: entry.address,
    key,
    entry: digestOf({ verb, target, entry }),
  });
  return [
    ...steps.filter(isWrite).map((entry) => written(entry, keyOf(entry))),
    ...outputs.map((entry) => written(entry, outputsOf(entry.address.split(':', 1).join()))),
  ];
}

export function workOf({ ownership, prepared }: Planning, { plan, steps, digestInput }: PlanRun): Work {
  const { owned, tombstones } = ownership.model;
  const ended = lazily(() => new Map([...tombstones].map(([urn, fact]) => [ownership.keyOf(urn), fact])));
  const lastRunOf = (urn: string) =>
    String(ownership.entryOf(urn)?.lastExecutionId ?? ended().get(ownership.keyOf(urn))?.execution_id ?? '');
  const withRun = (key: string, address = key) => {
    const urn = steps.get(address)?.urn ?? null;
    return { key, lastRun: urn === null ? null : lastRunOf(urn) };
  };
  const repairs = new Set(
    digestInput.steps.flatMap((one) => (isRepair(one, steps.get(one.address)) ? one.address : [])),
  );
  const writes = writesIn(digestInput).map((write) => ({
    ...write,
    ...withRun(write.key, write.address),
    isRepair: repairs.has(write.address),
  }));
  const urns = () => [...owned.keys(), ...tombstones.keys()];
  // A prune also leaves the plan if its resource is forgotten, or if pruning is off. So only the log tells that it is done.
  const done = () => {
    const left = new Set([...plan.undeclared.map(({ urn }) => urn), ...steps.keys()]);
    return [
      ...(prepared.playbook.publishers ?? []).map(({ stack }) => outputsOf(stack)),
      ...digestInput.steps.flatMap((entry) => (entry['change'] === 'none' && !isWrite(entry) ? keyOf(entry) : [])),
      ...[...tombstones].flatMap(([urn, fact]) => (saysGone(fact) && !owned.has(urn) && !left.has(urn) ? urn : [])),
      ...urns().flatMap((urn) => (left.has(urn) ? [] : release(urn))),
    ].map((key) => withRun(key));
  };
  const names = () =>
    new Map([
      ...urns().flatMap((urn) => [[urn, urn] as const, [release(urn), urn] as const]),
      ...digestInput.steps.map(({ address }) => [address, address] as const),
    ]);
  const isIdle =
    writes.length === 0 && !plan.steps.some(({ recordsName, recordsOrder }) => recordsName || recordsOrder);
  return { writes, isIdle, done, names };
}
