import { type Keys, memberAt, objectsAt } from '../../../../core/value-paths.ts';
import { type JsonObject, listOf, textAt } from '../../../../core/values/value.ts';
import {
  type Clash,
  type Combination,
  type Combinations,
  keysOf,
  mayName,
  nameOf,
} from '../../definition/refused-combinations.ts';

/** The variables of each container at `inside`, with their paths. */
function variablesIn(resource: JsonObject, inside: string) {
  const containers = objectsAt(resource, `${inside}.containers`);
  return containers.flatMap((container, at) =>
    objectsAt(container, 'env').map((variable, index) => ({
      variable,
      path: keysOf(inside, 'containers', at, 'env', index),
      isSidecar: containers.length > 1 && listOf(container['ports']).length === 0,
    })),
  );
}

const OF_SERVICES = /^(PORT|K_(SERVICE|REVISION|CONFIGURATION))$/;
const OF_JOBS = /^CLOUD_RUN_(JOB|EXECUTION|TASK_(INDEX|ATTEMPT|COUNT))$/;

const reservedVariables =
  (inside: string, reserved: RegExp): Combination =>
  (resource) =>
    variablesIn(resource, inside).flatMap(({ variable, path, isSidecar }) => {
      const name = textAt(variable, 'name');
      if (!reserved.test(name) || (name === 'PORT' && isSidecar)) return [];
      const hint = name === 'PORT' ? 'write ports: [{ containerPort: <port> }] instead' : 'choose another name';
      return { path, detail: `The variable ${name} is reserved: Cloud Run sets it.`, hint };
    });

const VERSION = 'secretmanager.secrets.versions';

function secretReferencesIn(resource: JsonObject, inside: string): readonly Keys[] {
  return [
    ...variablesIn(resource, inside).map(({ path }) => [...path, 'valueSource', 'secretKeyRef']),
    ...objectsAt(resource, `${inside}.volumes`).map((_, at) => keysOf(inside, 'volumes', at, 'secret')),
  ].filter((path) => memberAt(resource, path) != null);
}

const versionsOfSecrets =
  (inside: string): Combination =>
  (resource, neighbours) =>
    secretReferencesIn(resource, inside).flatMap((path): Clash | [] => {
      const [secret] = neighbours.namedAt([...path, 'secret']);
      if (secret === undefined || neighbours.ofKind(VERSION).some((one) => mayName(one, 'parent', secret))) return [];
      return {
        path: [...path, 'secret'],
        detail: `The secret ${nameOf(secret)} has no version, so a revision that reads it can't start.`,
        hint: `add a google.${VERSION}.ensure step, or add a version before you apply this step`,
        unlessFound: { kind: VERSION, name: `${nameOf(secret)}/versions/latest` },
      };
    });

export const combinations: Combinations = {
  'run.jobs': [reservedVariables('template.template', OF_JOBS), versionsOfSecrets('template.template')],
  'run.services': [reservedVariables('template', OF_SERVICES), versionsOfSecrets('template')],
};
