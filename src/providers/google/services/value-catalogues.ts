// The values that only a read can judge: for each catalogue its fields, its GET, and what Google's "no" looks like.
// A plan loads this file only if it writes something.

import { type JsonObject, listOf, objectOf, textAt, type ValueObject } from '../../../core/values/value.ts';
import { withProject } from '../generic/input/shorten-references.ts';
import { isPredefinedRole, predefinedRoles } from '../iam/roles.ts';
import { nameSegments } from '../names.ts';
import type { ReadRequest } from '../read-kit/cached-reads.ts';
import { lastId, projectOf, relativeName } from '../tables/names.ts';

/** A value that a step writes anew. */
export interface AskedValue {
  readonly value: string;
  /** The object that has the value. */
  readonly holder: ValueObject;
  readonly resource: ValueObject;
  /** The resource's name, or its parent's. */
  readonly own: string;
  /** The resources of a kind that the run's steps declare. */
  declared(kind: string): readonly ValueObject[];
}

export interface ValueCatalogue {
  /** By kind, the dotted paths without list positions. */
  readonly fields: Readonly<Record<string, readonly string[]>>;
  /** Null if the value needs no read. */
  get(asked: AskedValue): Pick<ReadRequest, 'service' | 'path'> | null;
  /** Completes "Google has no …". */
  lacking(asked: AskedValue): string;
  /** Google's own words in the 404 for a value that it lacks. */
  readonly notFound?: RegExp;
  /** The values of a list. It proves nothing if it is empty. */
  offered?(response: JsonObject, asked: AskedValue): readonly string[];
  /** Default: only if they are equal. */
  fits?(value: string, offered: string): boolean;
  /** The names that a hint may offer, where no list has them. */
  known?(asked: AskedValue): readonly string[];
  /** Another field of the holder, if the response shows that Google will refuse it. */
  misfit?(response: JsonObject, asked: AskedValue): { readonly key: string; readonly reason: string } | null;
  /** People make such an entry, and Google does not. So an emulator can't know of it. */
  isCustom?(asked: AskedValue): boolean;
}

const placeOf = (name: string) => /\/(?:zones|locations)\/([^/]+)/.exec(name)?.[1] ?? '';
const isZone = (place: string) => /\d-[a-z]$/.test(place);
const objectsAt = (response: JsonObject, key: string) => listOf(response[key]).map(objectOf);

/** A path below the resource's own project and location. Null while either is unknown. */
function inLocation(own: string, version: string, last: string): string | null {
  const [project, place] = [projectOf(own), placeOf(own)];
  return project && place ? `${version}/${nameSegments(`projects/${project}/locations/${place}`)}/${last}` : null;
}

const at = (service: string, path: string | null) =>
  path === null ? null : { service: `${service}.googleapis.com`, path };

const ROLES: ValueCatalogue = {
  fields: { binding: ['role'], 'bigquery.datasets': ['access.role'] },
  get: ({ value }) => at('iam', /^roles\/[\w.]+$/.test(value) && !isPredefinedRole(value) ? `v1/${value}` : null),
  lacking: () => 'such predefined role',
  notFound: /The role named \S+ was not found/,
  known: ({ value, declared }) => {
    const custom = declared('iam.roles').map((role) => textAt(role, 'name'));
    const namesakes = custom.filter((name) => lastId(name) === lastId(value));
    return namesakes.length > 0 ? namesakes : predefinedRoles();
  },
};

const imageOf = ({ value, own }: AskedValue) => withProject(relativeName(value), own);
const sizeKeyOf = (holder: ValueObject) => ['diskSizeGb', 'sizeGb'].find((key) => Number(holder[key]) > 0);

const IMAGES: ValueCatalogue = {
  fields: {
    'compute.disks': ['sourceImage'],
    'compute.instances': ['disks.initializeParams.sourceImage'],
    'compute.instanceTemplates': ['properties.disks.initializeParams.sourceImage'],
  },
  get: (asked) => {
    const image = imageOf(asked);
    const [, isFamily, id] = /^projects\/[^/]+\/global\/images\/(family\/)?([^/]+)$/.exec(image) ?? [];
    const isDeclared = asked
      .declared('compute.images')
      .some((one) => id === textAt(one, 'family') || id === lastId(textAt(one, 'name')));
    // A single image is a reference, whose own check finds that it is missing.
    const isInDoubt = isFamily !== undefined || sizeKeyOf(asked.holder) !== undefined;
    return at('compute', id !== undefined && isInDoubt && !isDeclared ? `compute/v1/${nameSegments(image)}` : null);
  },
  lacking: () => 'image in that family',
  notFound: /The resource '[^']+\/family\/[^']+' was not found/,
  known: (asked) =>
    (CURRENT_FAMILIES[projectOf(imageOf(asked))] ?? []).map((family) => asked.value.replace(/[^/]+$/, family)),
  misfit: (image, { holder }) => {
    const [key, least] = [sizeKeyOf(holder), Number(image['diskSizeGb'])];
    if (key === undefined || !(Number(holder[key]) < least)) return null;
    return { key, reason: `is ${holder[key]}, but its image ${textAt(image, 'name')} needs at least ${least} GB` };
  },
  isCustom: (asked) => !projectOf(imageOf(asked)).endsWith('-cloud'),
};

/** From Compute Engine's "Operating system details". */
const CURRENT_FAMILIES: Readonly<Record<string, readonly string[]>> = {
  'centos-cloud': ['centos-stream-9', 'centos-stream-10'],
  'cos-cloud': ['cos-stable'],
  'debian-cloud': ['debian-12', 'debian-13'],
  'rhel-cloud': ['rhel-9', 'rhel-10'],
  'rocky-linux-cloud': ['rocky-linux-9', 'rocky-linux-10'],
  'ubuntu-os-cloud': ['ubuntu-2204-lts', 'ubuntu-2404-lts-amd64'],
  'windows-cloud': ['windows-2022', 'windows-2025'],
};

const COMMON_MACHINE_TYPES = [
  ...['micro', 'small', 'medium'].map((size) => `e2-${size}`),
  ...['e2', 'n2', 'n2d'].flatMap((series) =>
    ['standard', 'highmem', 'highcpu'].flatMap((shape) => [2, 4, 8, 16].map((cpus) => `${series}-${shape}-${cpus}`)),
  ),
];

/** A regional cluster's nodes are in zones that Google picks, so only a resource in one zone is asked for. */
const MACHINE_TYPES: ValueCatalogue = {
  fields: {
    'compute.instances': ['machineType'],
    'container.clusters': ['nodeConfig.machineType', 'nodePools.config.machineType'],
    'container.clusters.nodePools': ['config.machineType'],
  },
  get: ({ value, own }) => {
    const name = `projects/${projectOf(own)}/zones/${placeOf(own)}/machineTypes/${lastId(value)}`;
    const isListed = isZone(placeOf(own)) && /^[a-z\d-]+$/.test(lastId(value)) && !value.includes('custom-');
    return at('compute', isListed ? `compute/v1/${nameSegments(name)}` : null);
  },
  lacking: ({ own }) => `such machine type in ${placeOf(own)}`,
  notFound: /The resource '[^']+' was not found/,
  known: () => COMMON_MACHINE_TYPES,
};

/** `1.34` and `1.34.2` stand for the newest version that begins so. */
const isAliasOf = (alias: string, version: string) =>
  version.startsWith(alias) && /^($|[.-])/.test(version.slice(alias.length));

const gkeVersions = (fields: ValueCatalogue['fields'], key: string): ValueCatalogue => ({
  fields,
  get: ({ value, own }) => at('container', /^\d/.test(value) ? inLocation(own, 'v1', 'serverConfig') : null),
  lacking: ({ own }) => `such version of GKE in ${placeOf(own)}`,
  offered: (config) =>
    [config[key], ...objectsAt(config, 'channels').map((one) => one['validVersions'])].flatMap((all) =>
      listOf(all).map(String),
    ),
  fits: (value, offered) => isAliasOf(value, offered) || isAliasOf(offered, value),
});

/** Each flag lists all minor versions and editions, and Google adds new ones to the instances first. */
const majorVersionOf = (version: unknown) => /^(MYSQL_\d+_\d+|[A-Z]+_\d+)/.exec(String(version))?.[0];

const DATABASE_FLAGS: ValueCatalogue = {
  fields: { 'sqladmin.instances': ['settings.databaseFlags.name'] },
  get: ({ resource }) => at('sqladmin', majorVersionOf(resource['databaseVersion']) ? 'v1/flags' : null),
  lacking: ({ resource }) => `such flag for ${resource['databaseVersion']}`,
  offered: (flags, { resource }) =>
    objectsAt(flags, 'items')
      .filter((flag) =>
        listOf(flag['appliesTo']).map(majorVersionOf).includes(majorVersionOf(resource['databaseVersion'])),
      )
      .map((flag) => textAt(flag, 'name')),
};

const RUNTIMES: ValueCatalogue = {
  fields: { 'cloudfunctions.functions': ['buildConfig.runtime'] },
  get: ({ own }) => at('cloudfunctions', inLocation(own, 'v2', 'runtimes')),
  lacking: () => 'such runtime, or has retired it',
  offered: (list) =>
    objectsAt(list, 'runtimes').flatMap((one) => (one['stage'] === 'DECOMMISSIONED' ? [] : textAt(one, 'name'))),
};

export const VALUE_CATALOGUES: readonly ValueCatalogue[] = [
  ROLES,
  IMAGES,
  MACHINE_TYPES,
  gkeVersions({ 'container.clusters': ['initialClusterVersion', 'currentMasterVersion'] }, 'validMasterVersions'),
  gkeVersions(
    { 'container.clusters': ['nodePools.version'], 'container.clusters.nodePools': ['version'] },
    'validNodeVersions',
  ),
  DATABASE_FLAGS,
  RUNTIMES,
];
