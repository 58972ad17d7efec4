import { failure } from '../../core/diagnostics.ts';
import { objectPath } from '../../playbook/files/playbook-files.ts';
import type { Call } from '../run/call.ts';

/** Far beyond any playbook, and far below the limit of the stack. */
const DEEPEST = 200;

/** Reads the option `playbooks`. An object becomes a string at once, so that later changes to it have no effect. */
export function givenPlaybooks(given: unknown = []): Pick<Call, 'playbooks' | 'playbookTexts'> {
  if (!Array.isArray(given)) throw failure('USAGE', 'The option playbooks must be an array of paths and objects.');
  const playbookTexts = new Map<string, string>();
  const playbooks = Array.from(given, (playbook: unknown, index) => {
    if (typeof playbook === 'string') return playbook;
    const place = `playbooks[${index}]`;
    if (!isPlainObject(playbook)) throw failure('USAGE', `${place} must be a path or a plain object.`);
    requireJson(playbook, place, []);
    playbookTexts.set(objectPath(index), JSON.stringify(playbook, null, 2));
    return objectPath(index);
  });
  return { playbooks, playbookTexts };
}

/** JSON.stringify would turn a Map or a promise into `{}` and NaN into null, and the plan would declare that. */
function requireJson(value: unknown, place: string, parents: readonly object[]): void {
  if (value === null || typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value)) return;
  if (!Array.isArray(value) && !isPlainObject(value)) {
    const hint = 'a playbook holds only plain objects, arrays, strings, finite numbers, booleans and null';
    throw failure('USAGE', `${place} is not a JSON value.`, hint);
  }
  if (parents.includes(value)) throw failure('USAGE', `${place} contains itself.`);
  if (parents.length >= DEEPEST) throw failure('USAGE', `A playbook is nested more than ${DEEPEST} levels deep.`);
  const path = [...parents, value];
  if (Array.isArray(value)) for (const [index, item] of value.entries()) requireJson(item, `${place}[${index}]`, path);
  else
    for (const [key, item] of Object.entries(value)) if (item !== undefined) requireJson(item, `${place}.${key}`, path);
}

/** An object of another realm, such as a test runner's, has another `Object.prototype`. */
export function isPlainObject(value: unknown): value is Readonly<Record<string, unknown>> {
  if (typeof value !== 'object' || value === null) return false;
  const prototype = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}
