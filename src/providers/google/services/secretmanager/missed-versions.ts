// An instance resolves its variables once, when it starts. A mounted secret and a job's execution read anew.

import { REMADE_VERSION } from '../../../../core/changes/differences.ts';
import type { MissesVersion } from '../../../../core/steps/catalogue.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import {
  displayObject,
  isKnown,
  isMap,
  listAt,
  mapAt,
  objectOf,
  omit,
  textAt,
  type ValueObject,
} from '../../../../core/values/value.ts';
import { mayShareProject, projectOf } from '../../tables/names.ts';
import { pinsEarlier } from '../run/revisions.ts';

/** The secrets that a resource names, each with its `secret` and `version`. */
interface Reads {
  readonly atStart: readonly ValueObject[];
  readonly anew: readonly ValueObject[];
}

interface Reader {
  /** The field that names the secrets. An update of it starts new instances. */
  readonly field: string;
  readsOf(desired: ValueObject): Reads;
}

const mapsAt = (value: ValueObject, key: string) => listAt(value, key).filter(isMap);

/** A volume has one file for each version under `key`. Without any, it has the latest. */
const filesOf = (volume: ValueObject, key: string) => mapsAt(volume, key).map((file) => ({ ...volume, ...file }));

function readsOfTemplate(template: ValueObject): Reads {
  return {
    atStart: mapsAt(template, 'containers')
      .flatMap((container) => mapsAt(container, 'env'))
      .map((variable) => mapAt(mapAt(variable, 'valueSource'), 'secretKeyRef')),
    anew: mapsAt(template, 'volumes').flatMap((volume) => filesOf(mapAt(volume, 'secret'), 'items')),
  };
}

const CLOUD_RUN: Reader = { field: 'template', readsOf: (desired) => readsOfTemplate(mapAt(desired, 'template')) };

const READERS: Readonly<Record<string, Reader>> = {
  'run.services': CLOUD_RUN,
  'run.workerPools': CLOUD_RUN,
  'run.instances': { field: 'containers', readsOf: readsOfTemplate },
  'run.jobs': {
    field: 'template',
    readsOf: (desired) => {
      const { atStart, anew } = CLOUD_RUN.readsOf(mapAt(desired, 'template'));
      return { atStart: [], anew: [...atStart, ...anew] };
    },
  },
  'cloudfunctions.functions': {
    field: 'serviceConfig',
    readsOf: (desired) => {
      const config = mapAt(desired, 'serviceConfig');
      return {
        atStart: mapsAt(config, 'secretEnvironmentVariables'),
        anew: mapsAt(config, 'secretVolumes').flatMap((volume) => filesOf(volume, 'versions')),
      };
    },
  },
};

/** The other fields whose update deploys. */
const DEPLOYING = ['buildConfig', '@revision', REMADE_VERSION];

export const missesVersion: MissesVersion = (version, { type, desired, written, live }) => {
  const reader = READERS[type];
  const secret = textAt(version.desired, 'parent') || textAt(version.desired, 'name').replace(/\/versions\/.*/, '');
  if (reader === undefined || secret === '') return null;
  const home = projectOf(textAt(desired, 'name'));
  const versionsIn = (reads: readonly ValueObject[]) =>
    reads.filter((one) => readsSecret(one, secret, home)).map((one) => one['version'] ?? 'latest');
  const { atStart, anew } = reader.readsOf(desired);
  const read = [...versionsIn(atStart), ...versionsIn(anew).filter((one) => one !== 'latest')];
  if (read.length === 0) return null;
  const current = ['latest', lastId(textAt(version.resource, 'name'))];
  if (read.some((one) => isKnown(one) && !current.includes(String(one)))) return 'fixed';
  const deploys = written.some((field) => field === reader.field || DEPLOYING.includes(field));
  if (!deploys && read.includes('latest')) return 'latest';
  // A declared split replaces the live one.
  const isSplit = written.includes('traffic') || written.includes('instanceSplits');
  const serving = omit(objectOf(live?.resource), isSplit ? ['traffic', 'instanceSplits'] : []);
  return live !== null && pinsEarlier(displayObject(desired), serving, deploys) ? 'pinned' : null;
};

function readsSecret(variable: ValueObject, secret: string, home: string): boolean {
  const name = textAt(variable, 'secret');
  if (lastId(name) !== lastId(secret)) return false;
  const project = projectOf(name) || textAt(variable, 'projectId') || home;
  return mayShareProject(`projects/${project}`, secret);
}
