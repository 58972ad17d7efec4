// Some APIs serve one resource under two paths. A step and its URN keep the form that was written, as they do with a
// project's number. Every comparison uses the main form.

import { NAME_FORMS } from './conventions.ts';

function converter(from: string, to: string, collections: readonly string[]): (name: string) => string {
  const place = from.replace('*', '([^/]+)');
  const start = new RegExp(`^((?:projects|organizations)/[^/]+/)${place}(?=(?:${collections.join('|')})(?:/|$))`);
  const replacement = `$1${to.replace('*', '$$2')}`;
  return (name) => name.replace(start, replacement);
}

const CONVERTERS = new Map(
  [...NAME_FORMS].map(([service, { main, other, collections }]) => [
    service,
    { toMain: converter(other, main, collections), toOther: converter(main, other, collections) },
  ]),
);

/** The main form of a relative name, or of a pattern of names. */
export function mainName(service: string, name: string): string {
  return CONVERTERS.get(service)?.toMain(name) ?? name;
}

/** A relative name, followed by its other form if it has one. */
export function nameForms(service: string, name: string): readonly string[] {
  const convert = CONVERTERS.get(service);
  return convert === undefined ? [name] : [...new Set([name, convert.toMain(name), convert.toOther(name)])];
}

/** Whether two relative names are forms of one name. A field that refers to a resource does not name its API. */
export function areFormsOfOneName(one: string, other: string): boolean {
  return [...CONVERTERS.values()].some(({ toMain }) => toMain(one) === toMain(other));
}

/** The part of a URN before the relative name: of a resource, or of a grant on it. */
const BEFORE_NAME = /^google:(?:iam:\w+:\/\/(\w+)\.googleapis\.com\/|(\w+):[\w.]+:)/;

export function withMainName(urn: string): string {
  const [before = '', ofGrant, service = ofGrant ?? ''] = BEFORE_NAME.exec(urn) ?? [];
  return CONVERTERS.has(service) ? before + mainName(service, urn.slice(before.length)) : urn;
}

/** The pattern of the collection that has all the methods for updating the resources of this pattern. */
export function patternWithUpdates(service: string, pattern: string): string {
  return NAME_FORMS.get(service)?.lacksUpdates ? mainName(service, pattern) : pattern;
}
