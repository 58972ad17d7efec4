// Finds the type and the id by which Terraform imports a live resource: the reverse of owned-by-state.ts.
import type { ImportTarget, UnmanagedEntry } from '../../../../core/documents/authors-and-unmanaged.ts';
import { once } from '../../../../core/values/value.ts';
import { Attributes } from '../../definition/terraform-attributes.ts';
import { idsIn, projectOf } from '../../tables/names.ts';
import { definitionOf } from '../argument-table.ts';
import { isGeneric } from '../convert/resource-to-steps.ts';
import { collectionsOf } from '../explain/api-counterparts.ts';
import { placesOf } from '../find-kind-and-name.ts';
import IMPORT_IDS from '../import-ids.json' with { type: 'json' };
import { IMPORTS, TYPES } from '../service-rules.ts';

/** Null unless both the type and the id are sure. */
export function importTargetOf({ urn, kind, name, home = '', variant }: UnmanagedEntry): ImportTarget | null {
  if (kind === null || !urn?.startsWith('google:')) return null;
  const rule = IMPORTS.get(kind);
  const target = rule ? rule({ name, project: projectOf(name) || projectOf(home), variant }) : byTables(kind, name);
  return target && { ...target, type: `google_${target.type}` };
}

/**
 * No state shows whether a type can be imported, or by which id. import-ids.json has `true` for an importer that takes
 * each name of its type, the forms for one that takes others, and no form for one that is written by hand.
 */
const importersOf = once((service: string) =>
  Object.entries(IMPORT_IDS)
    .filter(
      ([type]) => isGeneric(type) && (TYPES.get(type)?.kind?.split('.')[0] ?? definitionOf(type).service) === service,
    )
    .map(([type, idForms]) => ({
      type,
      idForms:
        typeof idForms === 'string'
          ? idForms.match(/\S+/g)?.map(expressionOf)
          : collectionsOf(type).map(({ collection }) => expressionOf(collection.pattern)),
      collections: collectionsOf(type),
    })),
);

function expressionOf(form: string): RegExp {
  return new RegExp(`^${form.replaceAll('**', '.+').replaceAll('*', '[^/]+')}$`);
}

/** The only type that may take the name as its id, if a state with that id would own this resource. */
function byTables(kind: string, name: string): ImportTarget | null {
  const [only, ...rivals] = importersOf(kind.replace(/\..*/, '')).filter(
    ({ idForms, collections }) =>
      collections.some(({ api, collection }) => api.name === kind && idsIn(name, collection.pattern) !== null) &&
      (idForms?.some((form) => form.test(name)) ?? true),
  );
  if (only?.idForms === undefined || rivals.length > 0) return null;
  const isIdentified = placesOf(only.type, new Attributes({ id: name })).some(({ api }) => api.name === kind);
  return isIdentified ? { type: only.type, id: name } : null;
}
