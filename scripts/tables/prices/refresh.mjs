// Writes Google's table of unit prices, and prints each price that vanished or moved far.
// See docs/reference/formats.md.
import { existsSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { commandLine, jsonIn, misused, refuse, refuseLoss } from '../inputs.mjs';
import { fetchSkus, savedSkus } from './catalog.mjs';
import { SERVICES, unitsOf } from './units.mjs';

const USAGE =
  'npm run tables:prices -- [<folder of saved answers>] [--as-of <YYYY-MM-DD>] [--endpoint <URL>] [--out <file>]';
const TABLE = new URL('../../../src/providers/google/prices/unit-prices.json', import.meta.url);
const IN_A_MONTH = { s: 730 * 3600, h: 730, mo: 1 };
const GB_IN_A_GIB = 2 ** 30 / 1e9;
const REPORTED_MOVE = 0.2;

const { values, positionals } = commandLine(USAGE, { most: 1, options: ['as-of', 'endpoint', 'out'] });
const { endpoint = 'https://cloudbilling.googleapis.com', out = fileURLToPath(TABLE), 'as-of': asOf } = values;
const [folder] = positionals;
const key = process.env.GOOGLE_API_KEY?.trim();
if (folder === undefined && !key) misused('Name a folder of saved answers, or set GOOGLE_API_KEY.', USAGE);
if (asOf !== undefined && new Date(asOf).toJSON()?.slice(0, 10) !== asOf) misused(`${asOf} is not a date.`, USAGE);
const former = existsSync(out)
  ? jsonIn(out, ({ places, units }) => places && units, 'a table of prices, or a new file')
  : { places: [], units: {} };

const cells = [];
for (const service of SERVICES)
  cells.push(...cellsOf(service, folder ? savedSkus(service, folder) : await fetchSkus(service, endpoint, key)));
const table = tableOf(cells);
refuseLoss(out, Object.keys(former.units).length, Object.keys(table.units).length);
for (const line of changesBetween(former, table)) console.log(line);
writeFileSync(out, textOf(table));
// A report may need the date without the table.
writeFileSync(join(dirname(out), 'table-date.json'), `{ "as_of": "${table.as_of}" }\n`);
console.log(`${Object.keys(table.units).length} units in ${table.places.length} places, as of ${table.as_of}.`);

function cellsOf(service, skus) {
  const unitOf = unitsOf(service);
  return skus.flatMap((sku) => {
    const unit = sku?.category?.usageType === 'OnDemand' && unitOf(sku.description ?? '');
    const { pricingExpression, effectiveTime = '' } = sku?.pricingInfo?.at(-1) ?? {};
    const price = unit && pricingExpression ? monthlyPrice(pricingExpression) : 0;
    // The catalogue has 0 for what is not on sale in a place.
    return price > 0 ? (sku.serviceRegions ?? []).map((place) => ({ unit, place, price, effectiveTime })) : [];
  });
}

/** The first rates may be a free tier. */
function monthlyPrice({ usageUnit = '', tieredRates = [] }) {
  const { units = 0, nanos = 0, currencyCode = 'USD' } = tieredRates.at(-1)?.unitPrice ?? {};
  if (currencyCode !== 'USD') refuse(`The answers have prices in ${currencyCode}. Ask the catalogue for USD.`);
  const factor = IN_A_MONTH[usageUnit.split('.').at(-1)] * (usageUnit.startsWith('GBy') ? GB_IN_A_GIB : 1);
  return Number(((Number(units) + nanos / 1e9) * factor).toPrecision(7));
}

/** A unit has one price, or one for each of the `places`. A place with two prices stays unknown. */
function tableOf(all) {
  const distinct = (member) => [...new Set(all.map((cell) => cell[member]))].sort();
  const prices = new Map();
  for (const { unit, place, price } of all) {
    const cell = `${unit}/${place}`;
    prices.set(cell, prices.has(cell) && prices.get(cell) !== price ? null : price);
  }
  const places = distinct('place').filter((place) => place !== 'global');
  const rowOf = (unit) => {
    const row = places.map(
      (place) => prices.get(`${unit}/${prices.has(`${unit}/${place}`) ? place : 'global'}`) ?? null,
    );
    return new Set(row).size === 1 ? row[0] : row;
  };
  const units = Object.fromEntries(distinct('unit').map((unit) => [unit, rowOf(unit)]));
  return { as_of: asOf ?? distinct('effectiveTime').at(-1)?.slice(0, 10), places, units };
}

function priceIn({ places, units }, unit, place) {
  if (!places.includes(place)) return null;
  return (Array.isArray(units[unit]) ? units[unit][places.indexOf(place)] : units[unit]) ?? null;
}

function changesBetween(before, after) {
  return Object.keys(before.units).flatMap((unit) =>
    before.places.flatMap((place) => {
      const [was, is] = [priceIn(before, unit, place), priceIn(after, unit, place)];
      if (was === null) return [];
      if (is === null) return `vanished: ${unit} in ${place}, was ${was}`;
      return Math.abs(is - was) > was * REPORTED_MOVE ? `moved: ${unit} in ${place}, from ${was} to ${is}` : [];
    }),
  );
}

/** One line for each unit keeps the file's diffs readable. */
function textOf({ as_of, places, units }) {
  const rows = Object.entries(units).map(([unit, row]) => `${JSON.stringify(unit)}:${JSON.stringify(row)}`);
  return `{"as_of":"${as_of}",\n"places":${JSON.stringify(places)},\n"units":{\n${rows.join(',\n')}\n}}\n`;
}
