// Whether the requests of an update, as they will be sent, have an edit.

import { type EditEvidence, Finder, type Means } from '../../../../core/changes/edit-evidence.ts';
import type { InputEdit } from '../../../../core/changes/edits-since-apply.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import {
  anchoredPath,
  eachLeaf,
  fieldKeys,
  isRelated,
  type Keys,
  keysIn,
  valueAt,
} from '../../../../core/value-paths.ts';
import { holdsHidden, isHidden, REDACTED } from '../../../../core/values/redaction-marks.ts';
import { type Json, type JsonObject, jsonEquals, lazily, listOf, objectOf } from '../../../../core/values/value.ts';
import type { Live } from '../model/requests.ts';
import { MODIFIER, REVISING, REVISION, type Resource } from '../model/resource.ts';
import { type Decided, editToSend } from './edit.ts';
import { withoutEncoding } from './request-additions.ts';
import { updateWrites } from './update-requests.ts';

interface SentRequest {
  /** The top-level fields that it writes. */
  readonly fields: readonly string[];
  readonly query: JsonObject;
  readonly body: JsonObject;
  /** Null if the method takes none. */
  readonly mask: readonly string[] | null;
  /** The body is the resource. A method of its own has other names for the fields. */
  readonly isResource: boolean;
  /** The API leaves alone what the body omits. */
  readonly isMergePatch: boolean;
}

/** Answers undefined for a key that is no field of the API, since the kind's own code sends it. */
export function carriesEdit(
  resource: Resource,
  live: Live,
  decided: Decided,
  read: Pick<EditEvidence, 'means' | 'isOfOtherStep'>,
) {
  const { fields, schema, rules } = resource;
  const requests = lazily(() => requestsOf(withoutEncoding(resource), live, decided));
  const means: Means = (keys, declared, found) =>
    jsonEquals(declared, found) || read.means?.(keys, declared, found) === true;
  const finder = new Finder(fields, { ...read, means, isShared: () => true });

  function isInResource({ body, mask, isMergePatch }: SentRequest, edit: InputEdit): boolean {
    const { keys, field, after } = edit;
    if (mask !== null && !mask.some((path) => isRelated(camelCase(field), path))) return false;
    const found = finder.find(body, keys);
    // A merge patch replaces a list whole.
    const isInWhole = (outer: Json | undefined) => outer === null || Array.isArray(outer);
    const isWritten =
      !isMergePatch || found !== undefined || keys.some((_, at) => isInWhole(finder.find(body, keys.slice(0, at))));
    if (!isWritten) return false;
    if (after !== null) return finder.hasNewValue(body, edit);
    if (Array.isArray(edit.before) && !finder.keepsRemovedElement(body, edit)) return true;
    const present = finder.find(live.body, keys) ?? edit.before;
    return found == null || !(finder.has(keys, present, found) && finder.has(keys, found, present));
  }

  /** Only the edit's values can be looked for. A method without any, such as `start`, is the value. */
  function isInOwnCall({ body, query, isMergePatch }: SentRequest, { keys, before, after }: InputEdit): boolean {
    const sent: { readonly value: Json; readonly keys: Keys }[] = [];
    eachLeaf({ ...query, ...body }, (leaf, at) => sent.push({ value: leaf as Json, keys: at }));
    if (after === null) {
      if (isMergePatch && !keysIn(body).some((key) => keys.includes(key))) return false;
      // A setter has a name of its own for the outermost field.
      const end = `.${fieldKeys(keys)
        .slice(keys.length > 2 ? -2 : -1)
        .join('.')}`;
      const keeps = (one: (typeof sent)[number]) =>
        anchoredPath(one.keys).endsWith(end) && jsonEquals(one.value, before);
      return isHidden(before) || !sent.some(keeps);
    }
    if (typeof after === 'object' || typeof rules.update.methods?.[keys[0] ?? ''] === 'object') return true;
    return sent.length === 0 || means(keys, after, undefined) || sent.some(({ value }) => means(keys, after, value));
  }

  return (edit: InputEdit): boolean | undefined => {
    const [top = '', option = ''] = edit.keys;
    if (top === '@options') {
      const needsMask = rules.update.maskedOptions?.includes(option) === true;
      const takes = ({ query, mask }: SentRequest) =>
        option in query && (!needsMask || mask?.includes(option) === true);
      return edit.after !== null && requests().some(takes);
    }
    if (REVISING.includes(top))
      return requests().some(({ body }) => holdsHidden(body) || (top === REVISION && decided.isRevised));
    if (top.startsWith(MODIFIER) || !(schema.has(top) || top in fields)) return false;
    const writing = requests().filter((request) => request.fields.includes(top));
    return writing.some((request) => (request.isResource ? isInResource : isInOwnCall)(request, edit));
  };
}

function requestsOf(resource: Resource, live: Live, decided: Decided): readonly SentRequest[] {
  const { collection, rules } = resource;
  const edit = editToSend(resource, decided, () => REDACTED);
  return updateWrites(resource, edit).map(({ method, build, fields }) => {
    const { query = {}, method: verb, ...request } = build(live);
    const body = objectOf(request.body);
    const { mask: slot = '', replaces, wrapper }: NonNullable<Resource['collection']['update']> = method;
    const paths = slot.startsWith('?') ? query[slot.slice(1)] : slot && valueAt(body, slot);
    const prefix = rules.update.maskPrefix ?? '';
    const mask = paths
      ? String(paths)
          .split(',')
          .map((path) => camelCase(path.startsWith(prefix) ? path.slice(prefix.length) : path))
      : null;
    const { part } = rules.naming;
    // The patch of its holder replaces the whole list.
    const element = listOf(part && body[part.list]).find(
      (one) => String(objectOf(one)[part?.key ?? '']) === lastId(live.name),
    );
    if (element !== undefined)
      return { fields, query, mask: null, isResource: true, isMergePatch: false, body: objectOf(element) };
    const isResource = method === collection.update && part === undefined;
    const isMergePatch = mask === null && verb === 'PATCH' && (replaces ?? rules.update.replacesWhole) !== true;
    const content = isResource && wrapper !== undefined ? body[wrapper] : body;
    return { fields, query, mask, isResource, isMergePatch, body: objectOf(content) };
  });
}

function camelCase(path: string): string {
  return path.replace(/_([a-z])/g, (_, letter: string) => letter.toUpperCase());
}
