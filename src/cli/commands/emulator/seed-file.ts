import * as z from 'zod/mini';
import type { EmulatorSeed, Principal } from '../../../emulator/google/options.ts';
import type { FakeYcSeed, ServiceKnobs } from '../../../emulator/yc/options.ts';
import { expectationOf, NO_MESSAGE } from '../../../playbook/yaml/parse-with-schema.ts';

const id = z.string().check(z.regex(/^\d{1,25}$/, 'digits only'));
const state = z.optional(z.enum(['ACTIVE', 'DELETE_REQUESTED']));
const text = z.optional(z.string());

const texts = z.array(z.string());
const permissions = z.union([texts, z.literal('*')]);
const caller = z.strictObject({
  name: z.string(),
  permissions,
  lacks: z.optional(texts),
  resources: z.optional(z.record(z.string(), permissions)),
  hidden: z.optional(texts),
  login: z.optional(z.boolean()),
});

const STORED_NAME = /^\/\/\w+\/./;
const resources = z
  .record(z.string(), z.record(z.string(), z.json()))
  .check(
    z.refine(
      (all) => Object.keys(all).every((key) => STORED_NAME.test(key)),
      'each key must be //SERVICE/NAME, such as //pubsub/projects/acme/topics/orders',
    ),
  );

const seed = z.strictObject({
  /** By bearer token. */
  callers: z.optional(z.record(z.string(), caller)),
  organizations: z.optional(z.array(z.strictObject({ id, displayName: z.string(), directoryCustomerId: text }))),
  billingAccounts: z.optional(
    z.array(
      z.strictObject({
        id: z.string().check(z.regex(/^[0-9A-F]{6}-[0-9A-F]{6}-[0-9A-F]{6}$/, 'XXXXXX-XXXXXX-XXXXXX')),
        displayName: text,
        open: z.optional(z.boolean()),
        parent: text,
        masterBillingAccount: text,
        projectCap: z.optional(z.number()),
      }),
    ),
  ),
  folders: z.optional(z.array(z.strictObject({ id, displayName: z.string(), parent: z.string(), state }))),
  projects: z.optional(
    z.array(
      z.strictObject({
        projectId: z.string(),
        number: z.optional(id),
        displayName: text,
        parent: text,
        labels: z.optional(z.record(z.string(), z.string())),
        state,
        billingAccountName: text,
        services: z.optional(z.array(z.string())),
        defaultApis: z.optional(z.boolean()),
      }),
    ),
  ),
  policies: z.optional(z.array(z.strictObject({ resource: z.string(), policy: z.record(z.string(), z.json()) }))),
  resources: z.optional(resources),
  knownServices: z.optional(z.array(z.string())),
});

const count = z.optional(z.number().check(z.int(), z.nonnegative()));
const flag = z.optional(z.boolean());

const ycSeed = z.strictObject({
  folders: z.optional(
    z.array(
      z.strictObject({
        id: z.string(),
        name: text,
        cloudId: text,
        status: z.optional(z.enum(['ACTIVE', 'DELETING', 'PENDING_DELETION'])),
        forbidden: flag,
      }),
    ),
  ),
  images: z.optional(
    z.array(z.strictObject({ id: z.string(), name: text, family: text, folderId: text, minDiskGib: count })),
  ),
  profiles: z.optional(z.array(z.string())),
  knobs: z.optional(
    z.strictObject({
      dialect: z.optional(z.enum(['0.x', '1.x'])),
      prefixRpcErrors: flag,
      version: text,
      updateNotice: flag,
      movedTrees: z.optional(z.array(z.string())),
      positionalCreateName: flag,
      defaultFolderId: text,
      quotas: z.optional(z.record(z.string(), z.number())),
      statusLagReads: count,
      deleteLagReads: count,
      defaultGroupLagReads: count,
      operationPolls: count,
      freshOperationMissing: flag,
      deleteOutput: z.optional(z.enum(['', '{}', 'null'])),
      emptyList: z.optional(z.enum(['[]', 'null', ''])),
      reverseRules: flag,
      anyImage: flag,
      services: z.optional(
        z.strictObject({
          partLists: z.optional(z.enum(['array', 'object'])),
          missing: z.optional(z.enum(['named', 'vague', 'denied'])),
          clusterNeedsUser: flag,
          restoreCopies: flag,
          lastRecordWins: flag,
          replaceSetsTtl: flag,
          bareTxt: flag,
          deployInherits: flag,
          pairsLocations: flag,
          privateImages: flag,
          holdsNetworks: flag,
          strictGrants: flag,
          grantsAreLate: flag,
          ignoresFalse: flag,
          ignoresEmpty: flag,
          mergesLabels: flag,
          privateKeepsGrants: flag,
          reordersGrants: flag,
          bindingsAsGrants: flag,
          upperCaseRegistry: flag,
          trimsPassword: flag,
          bareSpec: flag,
          gatewayUpdateResets: flag,
          rewritesCron: flag,
          keepsRetention: flag,
          holdsScheduledDisks: flag,
          throttlesByDefault: flag,
          limitResetsOthers: flag,
          whoami: z.optional(z.enum(['text', 'object'])),
          omitsPartOperations: flag,
          unknownCommand: text,
          failingOperation: text,
        } satisfies Record<keyof ServiceKnobs, unknown>),
      ),
    }),
  ),
});

type Seed = EmulatorSeed & { readonly callers?: Readonly<Record<string, Principal>> };

/** Checks a `--seed` file. Throws an Error that names the invalid keys. */
export function parseSeed(value: unknown): Seed {
  return parse(seed, value) as Seed;
}

export function parseYcSeed(value: unknown): FakeYcSeed {
  return parse(ycSeed, value) as FakeYcSeed;
}

function parse<T>(schema: z.ZodMiniType<T>, value: unknown): T {
  const result = schema.safeParse(value, { error: () => NO_MESSAGE });
  if (result.success) return result.data;
  throw new Error(result.error.issues.map(issueText).join('; '));
}

function issueText(issue: z.core.$ZodIssue): string {
  const at = (keys: readonly PropertyKey[]) => keys.map(String).join('.');
  if (issue.code === 'unrecognized_keys')
    return `${issue.keys.map((key) => at([...issue.path, key])).join(', ')}: no such key`;
  const place = issue.path.length === 0 ? 'the seed' : at(issue.path);
  return issue.message === NO_MESSAGE ? `${place}: must be ${expectationOf(issue)}` : `${place}: ${issue.message}`;
}
