import { LATE } from '../../definition/terraform-attributes.ts';
import { fullName, targetOf } from '../../generic/input/short-references.ts';
import { withProject } from '../../generic/input/shorten-references.ts';
import type { Field } from '../../generic/model/field.ts';
import { isPath, referenceAt } from '../../generic/model/references.ts';
import { relativeName } from '../../tables/names.ts';
import { folded, type Located } from '../find-kind-and-name.ts';
import { LINKS } from '../service-rules.ts';

const SECONDS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86_400 };

/** Normalises a string to the form that Terraform sends. Null for a short name that can't be expanded. */
export function normalised(value: string, field: Field, located: Located): string | null {
  if (field.type === 'enum') return field.values.find((one) => folded(one) === folded(value)) ?? value;
  if (field.type === 'duration') return inSeconds(value);
  const isLink = LINKS.some(({ start }) => value.startsWith(start));
  const name = asPath(isLink ? relativeName(value) : value, field, located);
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

function asPath(value: string, field: Field, { api, input }: Located): string | null {
  const reference = referenceAt(api.rules.references, field.path);
  if (reference === undefined || value === '' || value.includes(LATE) || isPath(value)) return value;
  const { to, bareId, inTerraform = bareId === 'completed' && to.length === 1 ? to[0] : undefined } = reference;
  if (inTerraform === undefined) return value;
  if (inTerraform === null || value.includes('/')) return null;
  const own = input['name'] ?? input['parent'] ?? '';
  const name = fullName(targetOf(api, inTerraform), value, own) ?? value;
  return /\{\w+\}/.test(name) ? null : withProject(name, own);
}
