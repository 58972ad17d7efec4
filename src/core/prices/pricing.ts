// Prices the resources of a report: runs their formulas on both sides of a change, and looks the units up.

import { type Day, dayAt } from '../expiry.ts';
import { jsonEquals } from '../values/value.ts';
import type { Formula, PriceCatalogue, PriceCatalogues, PriceTable } from './catalogue.ts';
import { isUnlisted, orIfUntold, type Part, unpricedPart } from './formula.ts';
import { type Price, type Priced, roundedSum } from './price.ts';
import { Neighbourhood, type PriceSubject, type Side } from './subjects.ts';

type Sides = Readonly<Record<Side, readonly Part[]>>;

const WHOLE = unpricedPart('the whole resource');
const UNPRICED: Sides = { before: [WHOLE], after: [WHOLE] };
const NO_TABLE: PriceTable = { priceOf: () => null };

/** Where no formula tells, an update is a resize if it changes a field of such a name. */
const SIZE_FIELD = /size|(?<!ac)count|capacity|tier|edition|cpu|cores|memory|machine_?type|preset|replicas|gi?b$/i;
const FREE_KEYS = /labels|annotations|metadata|\benv(_?variables)?\b|overrides|flags/i;

/** Prices the subjects that have a `change`. It sends no request, and never throws: no price is worth a failed command. */
export async function priceSubjects(
  catalogues: PriceCatalogues | undefined,
  subjects: readonly PriceSubject[],
  now: number,
): Promise<ReadonlyMap<PriceSubject, Priced>> {
  const clouds = [...Map.groupBy(subjects, ({ provider }) => provider)].map(async ([provider, own]) => {
    const catalogue = own.some(({ change }) => change !== null) ? await catalogues?.(provider) : null;
    return catalogue ? await priceOnCloud(catalogue, own, dayAt(now)) : [];
  });
  return new Map((await Promise.all(clouds.map((one) => one.catch(() => [])))).flat());
}

async function priceOnCloud(catalogue: PriceCatalogue, subjects: readonly PriceSubject[], today: Day) {
  const around = new Neighbourhood(catalogue, subjects, today);
  const reported = subjects.filter(({ change }) => change !== null);
  const priced: (readonly [PriceSubject, Priced])[] = [];
  let table: PriceTable | undefined;
  for (const [kind, same] of Map.groupBy(reported, ({ kind }) => kind)) {
    const billing = await catalogue.billingOf(kind);
    if (billing === 'free' || billing === 'by use') continue;
    for (const subject of same) {
      if (billing === 'by stored data') {
        priced.push([subject, { isBilledByUse: true }]);
        continue;
      }
      const sides = typeof billing === 'function' ? countParts(billing, subject, around, catalogue) : UNPRICED;
      if (sides.before.length + sides.after.length === 0) {
        if (typeof billing === 'function' && billing.storesData) priced.push([subject, { isBilledByUse: true }]);
        continue;
      }
      if (table === undefined && needsTable(sides)) table = await catalogue.loadTable().catch(() => NO_TABLE);
      priced.push([subject, { price: priceOf(subject, sides, catalogue, table ?? NO_TABLE) }]);
    }
  }
  return priced;
}

function countParts(formula: Formula, subject: PriceSubject, around: Neighbourhood, catalogue: PriceCatalogue): Sides {
  const partsOn = (side: Side) => {
    const resource = around.resourceOf(subject, side);
    if (resource === undefined) return [];
    const place = orIfUntold(() => catalogue.placeOf(resource), '');
    return formula(resource).map((one) => ({ place, ...one }));
  };
  try {
    return { before: subject.change === 'none' ? [] : partsOn('before'), after: partsOn('after') };
  } catch {
    return UNPRICED;
  }
}

function needsTable({ before, after }: Sides): boolean {
  return [...before, ...after].some(({ units }) => !Object.keys(units).every(isUnlisted));
}

/** A part that is unpriced on one side is left out on both. */
function priceOf(subject: PriceSubject, sides: Sides, { currency, asOf }: PriceCatalogue, table: PriceTable): Price {
  const { change, assumption } = subject;
  const unknown = sides.before.concat(sides.after).filter((one) => !Number.isFinite(amountOf(one, table)));
  const isLeftOut = (one: Part) => unknown.some(({ name }) => name === one.name || one.groups.includes(name));
  const before = sides.before.filter((one) => !isLeftOut(one));
  const after = sides.after.filter((one) => !isLeftOut(one));
  const hasFigure = unknown.length === 0 || [...before, ...after].some((one) => amountOf(one, table) > 0);
  const sumOf = (kept: readonly Part[]) => (hasFigure ? roundedSum(kept.map((one) => amountOf(one, table))) : null);
  const leftOutOn = (side: Side) => sides[side].filter(isLeftOut).map(({ units }) => units);
  const isResized = () => !jsonEquals(leftOutOn('before'), leftOutOn('after')) || (!hasFigure && changesSize(subject));
  const assumes = new Set((change === 'delete' ? before : after).flatMap((one) => one.assumes));
  if (hasFigure && assumption) assumes.add(assumption);
  return {
    currency,
    monthly: change === 'delete' ? 0 : sumOf(after),
    ...(change !== 'none' && { monthly_before: change === 'create' ? 0 : sumOf(before) }),
    unpriced: [...new Set(unknown.map(({ name, remark }) => (remark ? `${name} (${remark})` : name)))],
    assumes: [...assumes],
    asOf,
    hasUnpricedChange: unknown.length > 0 && (change !== 'update' || isResized()),
  };
}

/** NaN if the table lacks a unit. */
function amountOf({ units, place = '' }: Part, table: PriceTable): number {
  return Object.entries(units).reduce(
    (sum, [unit, quantity]) => sum + quantity * (table.priceOf(unit, place) ?? Number.NaN),
    0,
  );
}

function changesSize({ changedPaths = [] }: PriceSubject): boolean {
  return changedPaths.some((path) => SIZE_FIELD.test(path) && !FREE_KEYS.test(path));
}
