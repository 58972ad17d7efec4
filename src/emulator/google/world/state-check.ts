import { isObject } from '../../json.ts';
import type { WorldState } from './state.ts';

type Check = (value: unknown) => boolean;

const isText: Check = (value) => typeof value === 'string';
const isNumber: Check = (value) => typeof value === 'number' && Number.isFinite(value);
const isFlag: Check = (value) => typeof value === 'boolean';
const isTexts = listOf(isText);
const isObjects = listOf(isObject);

function listOf(check: Check): Check {
  return (value) => Array.isArray(value) && value.every(check);
}

function optional(check: Check): Check {
  return (value) => value === undefined || check(value);
}

function mapOf(check: Check): Check {
  return (value) => isObject(value) && Object.values(value).every(check);
}

function shape(members: Readonly<Record<string, Check>>): Check {
  const checks = Object.entries(members);
  return (value) => isObject(value) && checks.every(([key, check]) => check(value[key]));
}

const tableOf = (members: Readonly<Record<string, Check>>) => mapOf(shape(members));

const times = { createTime: isText, updateTime: isText, etag: isText };
const resource = { ...times, name: isText, displayName: isText, state: isText, searchLag: optional(isNumber) };

/** The shape that the handlers rely on. A saved state may lack top-level members. */
const MEMBERS: Readonly<Record<Exclude<keyof WorldState, 'format'>, Check>> = {
  counter: isNumber,
  lastMicros: isNumber,
  organizations: tableOf({ ...times, name: isText, displayName: isText, directoryCustomerId: isText }),
  folders: tableOf({ ...resource, parent: isText, deleteTime: optional(isText) }),
  projects: tableOf({
    ...resource,
    projectId: isText,
    parent: optional(isText),
    labels: mapOf(isText),
    deleteTime: optional(isText),
    billingAccountName: isText,
    billingLag: optional(shape({ shown: isText, reads: isNumber })),
    services: tableOf({ state: isText, lag: optional(shape({ shown: optional(isText), reads: isNumber })) }),
  }),
  projectIds: mapOf(isText),
  billingAccounts: tableOf({
    name: isText,
    displayName: isText,
    open: isFlag,
    parent: isText,
    masterBillingAccount: isText,
    projectCap: optional(isNumber),
  }),
  policies: tableOf({
    bindings: listOf(shape({ role: isText, members: isTexts, condition: optional(isObject) })),
    auditConfigs: isObjects,
    micros: isNumber,
  }),
  liens: tableOf({
    name: isText,
    parent: isText,
    restrictions: isTexts,
    reason: isText,
    origin: isText,
    createTime: isText,
  }),
  operations: tableOf({
    name: isText,
    service: isText,
    pollsLeft: isNumber,
    doneAt: optional(isNumber),
    locks: isTexts,
    pendingMetadata: optional(isObject),
    doneMetadata: optional(isObject),
    error: optional(shape({ code: isNumber, message: isText, details: optional(isObjects) })),
  }),
  knownServices: isTexts,
  resources: mapOf(isObject),
  lags: tableOf({ until: isNumber }),
  writes: tableOf({ at: isNumber, by: isText, service: isText, verb: isText, name: isText, container: isText }),
};

/** Whether a parsed file is a valid state. Missing members count as empty. */
export function isState(value: unknown): value is Partial<WorldState> & { readonly revision?: unknown } {
  if (!isObject(value) || value['format'] !== 1) return false;
  return Object.entries(MEMBERS).every(([key, check]) => value[key] === undefined || check(value[key]));
}
