import { secondsIn } from '../../../../core/text/durations.ts';
import { LATE } from '../../definition/terraform-attributes.ts';
import { fullName, targetOf } from '../../generic/input/short-references.ts';
import { withProject } from '../../generic/input/shorten-references.ts';
import type { Field } from '../../generic/model/field.ts';
import { isPath, referenceAt } from '../../generic/model/references.ts';
import { relativeName } from '../../tables/names.ts';
import { folded, type Located } from '../find-kind-and-name.ts';
import { LINKS } from '../service-rules.ts';

/** Normalises a string to the form that Terraform sends. Null for a short name that can't be expanded. */
export function normalised(value: string, field: Field, located: Located): string | null {
  if (field.type === 'enum') return field.values.find((one) => folded(one) === folded(value)) ?? value;
  if (field.type === 'duration') return /^(\d+[smhd])+$/.test(value) ? `${secondsIn(value)}s` : value;
  const isLink = LINKS.some(({ start }) => value.startsWith(start));
  const name = asPath(isLink ? relativeName(value) : value, field, located);
  const needed = LINKS.find(({ neededIn }) => field.path.endsWith(neededIn));
  return name !== null && needed !== undefined ? needed.start + relativeName(name) : name;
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
