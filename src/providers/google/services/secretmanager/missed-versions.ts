// An instance resolves its variables once, when it starts. A mounted secret and a job's execution read anew.

import { REMADE_VERSION } from '../../../../core/changes/differences.ts';
import type { MissesVersion } from '../../../../core/steps/catalogue.ts';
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
import { lastId, projectOf } from '../../tables/names.ts';
import { pinsEarlier } from '../run/revisions.ts';

interface Reader {
  /** The field that has the variables. An update of it starts new instances. */
  readonly field: string;
  variablesIn(value: ValueObject): readonly ValueObject[];
}

const CLOUD_RUN: Reader = {
  field: 'template',
  variablesIn: (template) =>
    listAt(template, 'containers')
      .filter(isMap)
      .flatMap((container) => listAt(container, 'env').filter(isMap))
      .map((variable) => mapAt(mapAt(variable, 'valueSource'), 'secretKeyRef')),
};

const READERS: Readonly<Record<string, Reader>> = {
  'run.services': CLOUD_RUN,
  'run.workerPools': CLOUD_RUN,
  'cloudfunctions.functions': {
    field: 'serviceConfig',
    variablesIn: (config) => listAt(config, 'secretEnvironmentVariables').filter(isMap),
  },
};

/** The other fields whose update deploys. */
const DEPLOYING = ['buildConfig', '@revision', REMADE_VERSION];

export const missesVersion: MissesVersion = (version, { type, desired, written, live }) => {
  const reader = READERS[type];
  const secret = textAt(version.desired, 'parent') || textAt(version.desired, 'name').replace(/\/versions\/.*/, '');
  if (reader === undefined || secret === '') return null;
  const home = projectOf(textAt(desired, 'name'));
  const read = reader
    .variablesIn(mapAt(desired, reader.field))
    .filter((variable) => readsSecret(variable, secret, home))
    .map((variable) => variable['version'] ?? 'latest');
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
  const projects = [projectOf(name) || textAt(variable, 'projectId') || home, projectOf(secret)];
  // A number may be that of the same project.
  return projects[0] === projects[1] || projects.some((project) => /^\d+$/.test(project));
}
