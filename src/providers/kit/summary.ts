// The few words that tell an unmanaged resource from its neighbours, such as `2000 GB pd-ssd`.

import { reportFilter } from '../../core/secrets/report-filter.ts';
import { hideSecretPlaces } from '../../core/secrets/secret-keys.ts';
import { lastId, lastKey } from '../../core/text/last-part.ts';
import { valueAt } from '../../core/value-paths.ts';
import { type Json, type JsonObject, mapMembers, objectOf } from '../../core/values/value.ts';

const GIB = 2 ** 30;
const USUAL_STATE = /^(READY|RUNNING|RUNNABLE|ACTIVE|ENABLED|ALWAYS|RESERVED|ESTABLISHED|UNKNOWN|\w*UNSPECIFIED)$/;
/** Compute Engine's word for a stopped machine, and Cloud SQL's activation policy of one. */
const STOPPED = /^(TERMINATED|NEVER)$/;

const FORMATS: Readonly<Record<string, (value: string, path: string) => string>> = {
  id: lastId,
  gb: (bytes) => String(Math.ceil((Number(bytes) / GIB) * 10) / 10),
  flag: (value, path) => (value === 'true' ? lastKey(path) : ''),
  state: (state) =>
    USUAL_STATE.test(state) ? '' : state.replace(STOPPED, 'stopped').toLowerCase().replaceAll('_', ' '),
};

const PIECE = /([^{]*)\{([\w.]+)(?::(\w+))?\}([^{]*)/g;

/**
 * Fills a template such as `{sizeGb} GB {type:id}, {status:state}`. A field without a value is left out with its words,
 * and so is one that a report may not show. Null if nothing remains.
 */
export function summaryOf(template: string, fields: JsonObject): string | null {
  const fill = (_piece: string, before: string, path: string, format: string | undefined, after: string) => {
    const value = valueAt(fields, path);
    if (value == null || typeof value === 'object' || filtered(value, path) !== value) return '';
    const text = FORMATS[format ?? '']?.(String(value), path) ?? String(value);
    return text === '' ? '' : before + text + after;
  };
  const parts = template.split(', ').map((part) => part.replace(PIECE, fill).trim());
  return [...new Set(parts)].filter(Boolean).join(', ') || null;
}

export function reportedLabels(labels: Json | undefined): Readonly<Record<string, string>> {
  const shown = objectOf(filtered(hideSecretPlaces(objectOf(labels)), 'labels'));
  return mapMembers(shown, String);
}

/** The labels and the templates' fields are all named by the API. */
function filtered(value: Json, path: string): Json {
  return reportFilter({ namesField: () => true }, '').value(value, path);
}
