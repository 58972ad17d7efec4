import { LATE } from '../definition/terraform-attributes.ts';
import type { Field } from '../generic/model/field.ts';
import { placeOf, projectOf, regionOf, relativeName } from '../tables/names.ts';
import { folded, type Located } from './locate.ts';
import { LINKS, SHORT_NAMES } from './types.ts';

const SECONDS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86_400 };

/** Normalises a string to the form that Terraform sends. Null for a short name that can't be expanded. */
export function normalised(value: string, field: Field, located: Located): string | null {
  if (field.type === 'enum') return field.values.find((one) => folded(one) === folded(value)) ?? value;
  if (field.type === 'duration') return inSeconds(value);
  const isLink = LINKS.some(({ start }) => value.startsWith(start));
  const name = expanded(isLink ? relativeName(value) : value, field, located);
  const needed = LINKS.find(({ neededIn }) => field.path.endsWith(neededIn));
  return name !== null && needed !== undefined ? needed.start + relativeName(name) : name;
}

/** Converts a duration such as `30d` or `1h30m` to seconds. */
function inSeconds(duration: string): string {
  if (!/^(\d+[smhd])+$/.test(duration)) return duration;
  const parts = [...duration.matchAll(/(\d+)(\D)/g)].map(
    ([, count, unit = '']) => Number(count) * (SECONDS[unit] ?? 0),
  );
  return `${parts.reduce((sum, part) => sum + part)}s`;
}

function expanded(value: string, field: Field, { api, input }: Located): string | null {
  if (value.includes(LATE) || /(^|\/)(projects|global|regions|zones)\//.test(value)) return value;
  const [, collection] = SHORT_NAMES.find(([pattern]) => pattern.test(`${api.name}:${field.path}`)) ?? [];
  if (collection === undefined) return value;
  const own = input['name'] ?? input['parent'] ?? '';
  const scope = placeOf(own) || 'global';
  const lacksPlace = projectOf(own) === '' || (scope === 'global' && collection?.includes('{region}'));
  if (collection === null || lacksPlace || value.includes('/')) return null;
  const region = regionOf(scope.replace(/^zones/, 'regions'));
  return `projects/${projectOf(own)}/${collection.replace('{scope}', scope).replace('{region}', region)}/${value}`;
}
