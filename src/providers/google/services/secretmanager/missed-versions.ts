// An instance resolves its variables once, when it starts. A mounted secret and a job's execution read anew.

import type { MissesVersion } from '../../../../core/steps/catalogue.ts';
import { isMap, listAt, mapAt, textAt, type ValueObject } from '../../../../core/values/value.ts';
import { lastId, projectOf } from '../../tables/names.ts';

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
const DEPLOYING = ['buildConfig', '@revision'];

export const missesVersion: MissesVersion = (version, { type, desired, written }) => {
  const [reader, secret] = [READERS[type], textAt(version, 'parent')];
  if (reader === undefined || secret === '') return false;
  if (written.some((field) => field === reader.field || DEPLOYING.includes(field))) return false;
  const home = projectOf(textAt(desired, 'name'));
  return reader.variablesIn(mapAt(desired, reader.field)).some((variable) => readsLatest(variable, secret, home));
};

function readsLatest(variable: ValueObject, secret: string, home: string): boolean {
  const name = textAt(variable, 'secret');
  if ((variable['version'] ?? 'latest') !== 'latest' || lastId(name) !== lastId(secret)) return false;
  const projects = [projectOf(name) || textAt(variable, 'projectId') || home, projectOf(secret)];
  // A number may be that of the same project.
  return projects[0] === projects[1] || projects.some((project) => /^\d+$/.test(project));
}
