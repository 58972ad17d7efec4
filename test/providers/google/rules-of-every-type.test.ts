// Finds, in the API tables, each rule that one kind has for a type's member and another kind lacks.
import { expect, test } from 'vitest';
import { CURATED, GENERIC_KINDS } from '../../../src/providers/google/actions.ts';
import { within } from '../../../src/providers/google/generic/model/common-rules.ts';
import { Field } from '../../../src/providers/google/generic/model/field.ts';
import type { Rules } from '../../../src/providers/google/generic/model/kind-rules.ts';
import { profileOf } from '../../../src/providers/google/generic/model/profile.ts';

const GROUP_DISKS = 'compute.instanceGroupManagers instanceFlexibilityPolicy.instanceSelections.*.disks';
const each = (objects: readonly string[], members: readonly string[]) =>
  objects.flatMap((object) => within(object, members));

/** By reason: the kind, the field, and the rule that it lacks. Use `inherit` unless the rule would be wrong there. */
const EXCEPTIONS: Readonly<Record<string, readonly string[]>> = {
  "The field is deprecated. Each instance's own mode decides.": ['alloydb.clusters sslConfig.sslMode dangers'],
  "The index of a single field has only that field. Google adds the document's name to a composite one.": [
    'firestore.databases.collectionGroups.fields indexConfig.indexes.fields same',
  ],
  'A mirroring rule denies nothing.': ['compute.firewallPolicies packetMirroringRules.action dangers'],
  "Only a template is known to return a disk's size in either of two fields.": [
    ...within(GROUP_DISKS, ['diskSizeGb same', 'initializeParams.diskSizeGb same']),
    'compute.instances disks.diskSizeGb same',
  ],
  'These write-only values describe a future disk. Google resolves and adds nothing in them, and no edit reaches a disk.':
    each(
      [GROUP_DISKS, 'compute.instances disks', 'compute.instanceTemplates properties.disks'],
      within('initializeParams', [
        'licenses shared',
        'resourcePolicies dangers',
        'resourcePolicies keptByPrune',
        'sourceImage same',
        'sourceImageEncryptionKey notReturned',
      ]),
    ),
  'Nobody adds an element to a template, and released baselines name its disks by position.': within(
    'compute.instanceTemplates properties',
    ['disks keyed', 'metadata.items keyed', 'metadata.items shared'],
  ),
  'A template never starts, so it gets no address.': each(
    within('compute.instanceTemplates properties.networkInterfaces', ['accessConfigs', 'ipv6AccessConfigs']),
    ['externalIpv6 moved', 'natIP moved'],
  ),
  'These are only the defaults of future pools, so a prune may clear them.': within(
    'container.clusters autoscaling.autoprovisioningNodePoolDefaults',
    ['diskSizeGb keptByPrune', 'diskType keptByPrune', 'imageType keptByPrune'],
  ),
  'GKE sets these only in the defaults of the pools that it creates itself.': within(
    'container.clusters.nodePools config',
    ['imageType moved', 'oauthScopes shared'],
  ),
  'A danger of the list or map around the field judges it.': [
    'iam.accessPolicies details.rules.conditions.*.expression dangers',
    'iam.workloadIdentityPools inlineTrustConfig.additionalTrustBundles.*.trustAnchors.pemCertificate dangers',
  ],
  'Google is known to mount a Cloud SQL volume only in a container.': each(
    [
      'run.instances sandboxes',
      'run.jobs template.template.sandboxes',
      'run.services template.sandboxes',
      'run.workerPools template.sandboxes',
    ],
    ['templates.volumeMounts shared'],
  ),
  'A worker pool takes no requests, and Google ignores the field.': ['run.workerPools customAudiences dangers'],
  "A deployment is known to move only the top-level fields of these names. A service's template has no such rule either.":
    within('run.workerPools template', ['client moved', 'clientVersion moved']),
};

/** An object in a kind. */
interface Use {
  readonly kind: string;
  readonly object: Field;
}

function objectsIn(field: Field, outerTypes: readonly string[] = []): readonly Field[] {
  const object = field.innermost;
  if (object.type !== 'object' || outerTypes.includes(object.typeName)) return [];
  return [object, ...object.writableKeys.flatMap((key) => objectsIn(object.at(key), [...outerTypes, object.typeName]))];
}

/** The scopes of a kind, such as global and regional, share its rules and its type. */
const USES = GENERIC_KINDS.refinements
  .filter(({ kind, changes, dangers }) => changes.knownInDepth || CURATED.includes(kind) || dangers !== undefined)
  .flatMap(({ kind }) => {
    const collection = GENERIC_KINDS.named(kind)?.api.collections()[0] ?? expect.unreachable();
    return objectsIn(Field.of(collection)).map((object): Use => ({ kind, object }));
  });

const sharedKeys = (one: Field, other: Field) =>
  one.writableKeys.filter((key) => other.has(key) && other.at(key).type === one.at(key).type);

/** Google also copies a type under another name, as `InstanceProperties` is a copy of `Instance`. */
function areAlike(one: Field, other: Field): boolean {
  if (one.typeName === other.typeName) return true;
  const smaller = Math.min(one.writableKeys.length, other.writableKeys.length);
  return sharedKeys(one, other).length >= Math.max(7, smaller * 0.6);
}

function pathsByRule({ compare, lists, choices, update, dangers }: Rules) {
  const { notSentBack, sentAlong } = update;
  return Object.entries({ ...compare, ...lists, ...choices, notSentBack, sentAlong, dangers }).map(
    ([name, rule = []]) => ({ name, paths: Array.isArray(rule) ? rule.flat().map(String) : Object.keys(rule) }),
  );
}

function rulesOf(field: Field): readonly string[] {
  const isOwn = (path: string) => path === field.path || (field.type === 'map' && path.startsWith(`${field.path}.`));
  const listed = pathsByRule(field.rules).flatMap(({ name, paths }) => (paths.some(isOwn) ? name : []));
  return [...listed, ...(['moved', 'omitsDefault'] as const).filter((fact) => profileOf(field)[fact])];
}

function lackedRules({ kind, object }: Use, sibling: Use): readonly string[] {
  if (kind === sibling.kind || !areAlike(object, sibling.object)) return [];
  return sharedKeys(object, sibling.object).flatMap((key) => {
    const lacked = rulesOf(sibling.object.at(key)).filter((rule) => !rulesOf(object.at(key)).includes(rule));
    return lacked.map((rule) => `${kind} ${object.at(key).path} ${rule}`);
  });
}

test('a kind has each rule that another kind has for the same type, or a reason to lack it', () => {
  const byService = [...Map.groupBy(USES, ({ object }) => object.collection.service).values()];
  const lacked = byService.flatMap((uses) => uses.flatMap((use) => uses.flatMap((other) => lackedRules(use, other))));
  expect([...new Set(lacked)].sort()).toEqual(Object.values(EXCEPTIONS).flat().sort());
});
