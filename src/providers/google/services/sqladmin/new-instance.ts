// The limits on what an instance's create accepts.

import { valueAt, withValue } from '../../../../core/value-paths.ts';
import { type JsonObject, objectOf } from '../../../../core/values/value.ts';
import type { Completion, ForeseenRefusal } from '../../generic/model/kind-rules.ts';

const BINARY_LOG = 'settings.backupConfiguration.binaryLogEnabled';

/** Google turns a replica's binary log on only after the create. */
export function setAfterReplicaCreate(fields: JsonObject): readonly string[] {
  return fields['masterInstanceName'] && valueAt(fields, BINARY_LOG) === true ? [BINARY_LOG] : [];
}

export const withoutBinaryLog: Completion = (request, desired) =>
  setAfterReplicaCreate(desired).length === 0
    ? request
    : { ...request, body: withValue(objectOf(request.body), BINARY_LOG.split('.'), false) };

export function doubtOfInstance(fields: JsonObject): ForeseenRefusal | null {
  const { databaseVersion, masterInstanceName, rootPassword } = fields;
  if (!String(databaseVersion).startsWith('MYSQL') || masterInstanceName || rootPassword) return null;
  return {
    detail:
      'Google gives a new MySQL instance the user root without a password. Terraform deletes that user, and infra does not.',
    hint: 'Give the step a rootPassword.',
  };
}
