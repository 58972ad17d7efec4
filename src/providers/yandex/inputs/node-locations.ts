// A node group's `locations`. The cloud lists the zones and the subnets apart, and need not say which belong together.
import type { InputProblem } from '../../../core/steps/action-spec.ts';
import {
  type Json,
  type JsonObject,
  listAt,
  listOf,
  objectOf,
  textAt,
  type ValueObject,
} from '../../../core/values/value.ts';
import { problem, textField } from '../../kit/inputs.ts';
import { added } from '../define-kind.ts';
import type { Field } from '../kind-types.ts';
import type { Live } from '../live-resource.ts';
import { repeated } from '../yc/flag-values.ts';
import { itemNaming, objectsAt, setField, sorted } from './fields.ts';
import { zoneRule } from './formats.ts';

const LOCATION = itemNaming('locations', 'subnet', [textField('zone_id', { required: true, rule: zoneRule })]);

export const LOCATIONS: Field = added({
  input: setField(LOCATION, { min: 1, max: 16 }),
  change: 'replace',
  isListOf: 'subnet_id',
  flag: (_, desired) => repeated('--location', inZoneOrder(desired), ({ zone_id: zone }) => `zone=${zone}`),
  asDeclared: (live, declared) => paired(live, listOf(declared).map(objectOf)),
});

/** Unlike the list's own order, this one is the same before and after the subnets have ids. */
function inZoneOrder(values: JsonObject): readonly JsonObject[] {
  return objectsAt(values, 'locations').toSorted((a, b) =>
    textAt(a, 'zone_id').localeCompare(textAt(b, 'zone_id'), 'en'),
  );
}

export function subnetsOf(values: JsonObject): readonly (Json | undefined)[] {
  return ('locations' in values ? inZoneOrder(values) : [values]).map((one) => one['subnet_id']);
}

export function checkLocations(values: ValueObject): readonly InputProblem[] {
  const zones = listAt(values, 'locations').map((one) => textAt(objectOf(one), 'zone_id'));
  const twice = zones.find((zone, at) => zone !== '' && zones.indexOf(zone) < at);
  if (twice !== undefined)
    return [
      problem(['locations'], `The zone ${twice} stands twice.`, 'INVALID_VALUE', 'Keep one subnet for each zone.'),
    ];
  if (zones.length < 2 || !('auto_scale' in values)) return [];
  const hint = 'Use fixed_size, or declare a group for each zone.';
  return [problem(['locations'], 'A node group with "auto_scale" lies in one zone.', 'INPUT_CONFLICT', hint)];
}

/** A zone and a subnet that the response does not pair are two entries. */
export function liveLocations(
  locations: readonly { readonly zone_id: string; readonly subnet_id: string }[],
  subnets: readonly string[],
): Json {
  const apart = [...locations.map(({ zone_id }) => ({ zone_id })), ...subnets.map((subnet_id) => ({ subnet_id }))];
  const [zone, other] = locations;
  return paired(apart, zone && !other ? subnets.map((subnet_id) => ({ ...zone, subnet_id })) : locations);
}

/** Joins the lone zones and subnets that are one of the `pairs`. */
function paired(entries: Json, pairs: readonly JsonObject[]): Json {
  let all = listOf(entries).map(objectOf);
  for (const { zone_id, subnet_id } of pairs) {
    const zone = all.find((one) => one['zone_id'] === zone_id && !('subnet_id' in one));
    const subnet = all.find((one) => one['subnet_id'] === subnet_id && !('zone_id' in one));
    if (zone && subnet) all = [...all.filter((one) => one !== zone && one !== subnet), { ...zone, ...subnet }];
  }
  return sorted(all);
}

/** An imported group in several zones has `locations` in place of `zone_id`. The subnets tell their own zones. */
export function withImportedLocations({ fields }: Live, others: readonly Live[]): JsonObject | string {
  if (!textAt(fields, 'zone_id').includes(',')) return { ...fields, locations: [] };
  const pairs = others.map(({ id, zoneId }) => ({ zone_id: zoneId, subnet_id: id }));
  const locations = paired(fields['locations'] ?? [], pairs);
  const lone = listOf(locations)
    .map(objectOf)
    .find((one) => !('subnet_id' in one));
  if (lone !== undefined) return `its subnet in ${lone['zone_id']} is not among the resources that were read.`;
  return { ...fields, zone_id: '', locations };
}
