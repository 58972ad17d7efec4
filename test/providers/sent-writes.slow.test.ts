// No kind may report a create, change or delete unless the cloud has received a request for it. The providers are held
// to that by what their stand-ins receive, whatever the engine would catch.
import { describe, expect, test } from 'vitest';
import type { ExampleStep } from '../../src/core/documents/reports.ts';
import type { Declaration, WriteChange } from '../../src/core/steps/action-spec.ts';
import type { Json, JsonObject } from '../../src/core/values/value.ts';
import { ACTIONS, GENERIC_KINDS, kindOf } from '../../src/providers/google/actions.ts';
import { type Collection, mayOmitName } from '../../src/providers/google/generic/model/collections.ts';
import { Field } from '../../src/providers/google/generic/model/field.ts';
import { listMember } from '../../src/providers/google/generic/model/requests.ts';
import { Resource } from '../../src/providers/google/generic/model/resource.ts';
import { createGoogleProvider } from '../../src/providers/google/provider/provider.ts';
import { serviceNames } from '../../src/providers/google/tables/tables.ts';
import type { ApiCall } from '../../src/providers/google/transport/client.ts';
import { ALL_KINDS, kindName } from '../../src/providers/yandex/actions.ts';
import type { AnyCloud } from '../support/cloud/any-cloud.ts';
import type { ApplyDocument, PlanDocument } from '../support/cloud/contract.ts';
import { ACCOUNT_ID, ORG, openCloudInside } from '../support/cloud/google.ts';
import { type Step, yamlText } from '../support/cloud/playbooks.ts';
import { googleExamples } from '../support/scenes/kind-examples.ts';
import {
  declareServices,
  EDITS,
  EVERYTHING,
  edited,
  MACHINE,
  MACHINE_EDITS,
  openYcWithKnobs,
  writesOf,
} from '../support/yandex-services/steps.ts';
import { changeFor, hurriedTiming, operationOf, targetOf } from './google/support/cloud.ts';
import { ok, refusal, scripted } from './google/support/scripted.ts';
import { linked, stepOf } from './google/support/steps.ts';

const LONG = { timeout: 900_000 };

const IDS: Readonly<Record<string, string>> = {
  projects: 'acme-test',
  folders: '10',
  organizations: '1',
  billingAccounts: '000000-000000-000001',
  locations: 'us-central1',
  regions: 'us-central1',
  zones: 'us-central1-a',
  serviceAccounts: 'runner@acme-test.iam.gserviceaccount.com',
};

const nameFor = (pattern: string) =>
  pattern
    .replace(/^\*\/\*/, 'projects/*')
    .split('/')
    .map((word, at, words) => (word === '*' ? (IDS[words[at - 1] ?? ''] ?? 'sample') : word))
    .join('/');

/** By a field's type: an empty value, and one that is not. */
const VALUES: Readonly<Record<string, readonly [empty: Json, full?: Json]>> = {
  boolean: [false, true],
  text: ['', 'sample'],
  integer: [0, 2],
  list: [[]],
  map: [{}],
  object: [{}],
};

interface Trial {
  readonly verb: 'ensure' | 'delete';
  readonly declared: JsonObject;
  /** The resource's fields before the write. Null: it is absent. */
  readonly live: JsonObject | null;
}

/** By title. A kind lacks the trials for which it has no field. */
function trialsOf(collection: Collection): Record<string, Trial> {
  const schema = Field.of(collection);
  const keys = schema.writableKeys.filter((key) => !['name', 'parent', 'etag', 'kind'].includes(key));
  const typed = Object.entries(VALUES).flatMap(([type, [empty, full]]) => {
    const key = keys.find((one) => schema.at(one).type === type && !schema.at(one).isOutputOnly);
    return key === undefined ? [] : [{ key, type, empty, full }];
  });
  const ensure = (declared: JsonObject, live: JsonObject | null): Trial => ({ verb: 'ensure', declared, live });
  const trials: Record<string, Trial> = {
    'create by name': ensure({}, null),
    delete: { verb: 'delete', declared: {}, live: {} },
  };
  for (const { key, type, empty, full } of typed) {
    trials[`create with an empty ${type}`] = ensure({ [key]: empty }, null);
    if (full === undefined) continue;
    trials[`create with a ${type}`] = ensure({ [key]: full }, null);
    trials[`update of a ${type}`] = ensure({ [key]: full }, {});
    trials[`update to an empty ${type}`] = ensure({ [key]: empty }, { [key]: full });
  }
  return trials;
}

/** A Google with one resource. It accepts any write, and then shows the resource as the step wants it. */
function standIn(resource: Resource, name: string, { verb, declared, live }: Trial) {
  const writes: ApiCall[] = [];
  const { part } = resource.rules.naming;
  const isItsList = ({ path }: ApiCall) => path.endsWith(resource.collectionName) && resource.collectionName !== name;
  const { client } = scripted((call) => {
    if (call.repeatability !== 'read') {
      writes.push(call);
      return ok({ done: true, status: 'DONE' });
    }
    const wanted = verb === 'delete' ? null : { ...live, ...declared };
    const fields = writes.length === 0 ? live : wanted;
    const found = fields === null ? [] : [{ ...resource.fields, ...blanked(declared), name, ...fields }];
    if (part !== undefined) return ok({ [part.list]: found.map((one) => ({ ...one, [part.key]: 'sample' })) });
    if (isItsList(call)) return ok({ [listMember(resource)]: found });
    if (!decodeURIComponent(call.path).endsWith(name)) return fields === null ? refusal(404) : ok();
    return found[0] === undefined ? refusal(404) : ok(found[0]);
  });
  return { writes, provider: createGoogleProvider(client, { timing: hurriedTiming().timing }) };
}

const blanked = (fields: JsonObject) => Object.fromEntries(Object.keys(fields).map((key) => [key, null]));

/** Null if the catalogue refuses the step. */
function linkedOrNull(action: string, input: JsonObject): Declaration | null {
  const { declarations, diagnostics } = linked([stepOf('it', action, input)], 'warning');
  return diagnostics.some(({ severity }) => severity === 'error') ? null : (declarations.get('it') ?? null);
}

/** Plans and writes one step as the engine would. Null if no plan would have a write. */
async function attempt(kind: string, collection: Collection, trial: Trial) {
  const name = nameFor(collection.pattern);
  const isNamedByGoogle = trial.live === null && mayOmitName(collection) && collection.create?.carries === undefined;
  const place = isNamedByGoogle ? { parent: nameFor(collection.parentPattern) } : { name };
  const declaration = linkedOrNull(`${kind}.${trial.verb}`, { ...place, ...trial.declared });
  if (declaration === null) return null;
  const { desired } = declaration;
  const { provider, writes } = standIn(new Resource(collection, desired), name, trial);
  const [session, target] = [provider.openSession(), targetOf(declaration)];
  const live = await session.observe(target);
  if (live.kind !== 'present' && live.kind !== 'absent') return null;
  const change = changeFor(declaration, live);
  if (change === null || (live.kind === 'present' && change === 'update' && live.change.refusals.length > 0))
    return null;
  const assessed = await session.assess(
    live.kind === 'absent'
      ? { kind: 'create', replaces: null }
      : { kind: change === 'delete' ? 'delete' : 'update', live },
    target,
  );
  if (!('obstacles' in assessed) || assessed.obstacles.some(({ severity }) => severity === 'error')) return null;
  const hooks = { signal: new AbortController().signal, onOperation() {} };
  const [result] = await provider.write([operationOf(declaration, desired, live, change)], hooks);
  const planned = kindOf(declaration).requests({
    declaration,
    desired,
    change,
    observation: live.kind === 'present' ? live : null,
  });
  return { planned, change, isSuccess: result?.kind === 'done' || result?.kind === 'noop', writes };
}

describe("Google's kinds from the API tables", () => {
  const handWritten = new Set([...ACTIONS.keys()].map((action) => action.replace(/^google\.|\.\w+$/g, '')));
  const kinds = serviceNames()
    .flatMap((service) => GENERIC_KINDS.kindsOf(service))
    .filter((kind) => !handWritten.has(kind));

  test('succeed only after a request', LONG, async () => {
    const faults: string[] = [];
    const succeeded: Partial<Record<WriteChange, Set<string>>> = {};
    for (const kind of kinds) {
      const writable =
        GENERIC_KINDS.named(kind)
          ?.api.collections()
          .filter(({ type }) => type !== undefined) ?? [];
      // The paths of one kind differ in their scope, and may differ in their methods.
      const distinct = new Map(writable.map((one) => [[one.create, one.update, one.delete].map(Boolean).join(), one]));
      for (const collection of distinct.values())
        for (const [title, trial] of Object.entries(trialsOf(collection))) {
          const ended = await attempt(kind, collection, trial);
          if (ended === null) continue;
          const isUpdateOwed = ended.change === 'create' && collection.create === undefined && ended.planned.length > 0;
          if (isUpdateOwed && ended.writes.length === 0)
            faults.push(`${kind}: ${title}: the planned update is not sent`);
          if (!ended.isSuccess) continue;
          if (ended.writes.length === 0) faults.push(`${kind}: ${title}`);
          else succeeded[ended.change] = (succeeded[ended.change] ?? new Set()).add(kind);
        }
    }
    expect(faults).toEqual([]);
    // A stand-in that no longer fits would fail every write, and so find no fault.
    expect(succeeded.create?.size).toBeGreaterThan(1500);
    expect(succeeded.update?.size).toBeGreaterThan(950);
    expect(succeeded.delete?.size).toBeGreaterThan(1200);
  });
});

const WRITES: readonly string[] = ['create', 'update', 'delete'];

/**
 * Carries a plan out one step at a time, so that each request that the cloud receives is that step's. Returns the
 * actions of those steps.
 */
async function stepByStep(cloud: AnyCloud, verb: 'apply' | 'destroy', received: () => readonly string[]) {
  const { steps }: PlanDocument = await cloud.json(verb === 'apply' ? 'plan' : verb, 'playbook.yaml');
  const writing = steps.filter(({ change }) => WRITES.includes(change));
  for (const { address, change } of writing) {
    cloud.resetRequests();
    const report: ApplyDocument = await cloud.confirm(`${verb} playbook.yaml --target`, address);
    const written = report.steps.filter(({ outcome }) => outcome === 'changed' || outcome === 'deleted');
    expect
      .soft(
        written.map((one) => one.address),
        `the ${change} of ${address}`,
      )
      .toEqual([address]);
    expect.soft(received(), `the ${change} of ${address}`).not.toEqual([]);
  }
  return writing.map(({ action }) => kindNameOf(action));
}

test("each of Yandex's kinds is created, changed and deleted by a command of its own", LONG, async () => {
  const [created, deleted] = [new Set<string>(), new Set<string>()];
  for (const [steps, edits] of [
    [EVERYTHING, EDITS],
    [MACHINE, MACHINE_EDITS],
  ] as const) {
    const cloud = await openYcWithKnobs();
    const received = () => writesOf(cloud);
    declareServices(cloud, steps);
    for (const kind of await stepByStep(cloud, 'apply', received)) created.add(kind);
    declareServices(cloud, edited(steps, edits));
    expect(await stepByStep(cloud, 'apply', received)).toHaveLength(Object.keys(edits).length);
    for (const kind of await stepByStep(cloud, 'destroy', received)) deleted.add(kind);
  }
  expect(ALL_KINDS.map(kindName).filter((kind) => !created.has(kind) || !deleted.has(kind))).toEqual([]);
});

const kindNameOf = (action: string) => action.replace(/\.\w+$/, '');

/** The kinds in which the examples of the hand-written ones lie. */
const HOLDERS =
  /\.(accessPolicies|servicePerimeters|accessLevels|datasets|tables|topics|secrets|networks|addresses)\.ensure$/;

const GOOGLE_EDITS: Readonly<Record<string, object>> = {
  accesscontextmanager_accessPolicies_servicePerimeters_ingressPolicies: { ingressTo: { resources: ['*'] } },
  accesscontextmanager_accessPolicies_servicePerimeters_egressPolicies: { egressTo: { resources: ['*'] } },
  iam_auditConfigs: { auditLogConfigs: [{ logType: 'ADMIN_READ' }] },
  cloudbilling_projects: { billing_account: 'AAAAAA-BBBBBB-CCCCCC' },
  cloudresourcemanager_folders: { display_name: 'press', was: { display_name: 'media' } },
  cloudresourcemanager_projects: { labels: { team: 'platform' } },
  compute_projects_metadata: { value: 'FALSE' },
};

test("each of Google's hand-written kinds is created, changed and deleted by a request of its own", LONG, async () => {
  const projects = ['ci', 'logs', 'net', 'data', 'web'].map((name) => ({ projectId: `acme-${name}`, parent: ORG }));
  const folders = [{ id: '123', displayName: 'platform', parent: ORG }];
  const billingAccounts = [ACCOUNT_ID, 'AAAAAA-BBBBBB-CCCCCC'].map((id) => ({ id, parent: ORG }));
  const cloud = await openCloudInside({ seed: { projects, folders, billingAccounts } });
  const examples = (googleExamples() as readonly (Step & ExampleStep)[]).filter(
    ({ action }) => ACTIONS.has(action) || HOLDERS.test(action),
  );
  // A deleted project would take the other examples along.
  const moved = (step: string) => step === 'cloudresourcemanager_projects' && { project_id: 'acme-new' };
  const writeExamples = (edits: typeof GOOGLE_EDITS) => {
    const workflow = examples.map((one) => ({
      ...one,
      input: { ...one.input, ...moved(one.step), ...edits[one.step] },
    }));
    const auth = { type: 'bearer', token_env: 'INFRA_TEST_TOKEN' };
    const defaults = { stack: 'prod', reconcile: 'enforce', protect: false, endpoint: cloud.emulator.url, auth };
    cloud.writeText(
      'playbook.yaml',
      yamlText({ apiVersion: 'infra/v1', metadata: { name: 'all' }, defaults, workflow }),
    );
  };
  const received = () => cloud.writes;
  writeExamples({});
  const created = await stepByStep(cloud, 'apply', received);
  writeExamples(GOOGLE_EDITS);
  expect(await stepByStep(cloud, 'apply', received)).toHaveLength(Object.keys(GOOGLE_EDITS).length);
  const deleted = await stepByStep(cloud, 'destroy', received);
  const kinds = [...ACTIONS.values()].flatMap(({ spec }) => (spec.kind === 'ensure' ? kindNameOf(spec.name) : []));
  expect(kinds.filter((kind) => !created.includes(kind))).toEqual([]);
  // A destroy only ends the ownership of a service agent, which Google can't delete, and of an API.
  expect(kinds.filter((kind) => !deleted.includes(kind))).toEqual([
    'google.serviceusage.serviceIdentities',
    'google.serviceusage.services',
  ]);
});
