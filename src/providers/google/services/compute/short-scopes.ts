import { eachLeaf } from '../../../../core/value-paths.ts';
import type { ValueObject } from '../../../../core/values/value.ts';
import { formatProblem, type LinkProblem } from '../../../kit/inputs.ts';

/** The end of each scope's URL, by the short name that gcloud and Terraform have for it. */
const SCOPES: ReadonlyMap<unknown, string> = new Map([
  ...['bigquery', 'cloud-platform', 'datastore', 'monitoring', 'pubsub', 'taskqueue'].map(
    (name) => [name, name] as const,
  ),
  ['cloud-source-repos', 'source.full_control'],
  ['cloud-source-repos-ro', 'source.read_only'],
  ['compute-ro', 'compute.readonly'],
  ['compute-rw', 'compute'],
  ['logging-write', 'logging.write'],
  ['monitoring-read', 'monitoring.read'],
  ['monitoring-write', 'monitoring.write'],
  ['service-control', 'servicecontrol'],
  ['service-management', 'service.management.readonly'],
  ['sql', 'sqlservice'],
  ['sql-admin', 'sqlservice.admin'],
  ['storage-full', 'devstorage.full_control'],
  ['storage-ro', 'devstorage.read_only'],
  ['storage-rw', 'devstorage.read_write'],
  ['trace', 'trace.append'],
  ['userinfo-email', 'userinfo.email'],
]);

/** Warns of each short name among the scopes of a machine, a template or a pool of nodes. */
export function shortScopes(desired: ValueObject): readonly LinkProblem[] {
  const problems: LinkProblem[] = [];
  eachLeaf(desired, (name, keys) => {
    const scope = SCOPES.get(name);
    if (scope === undefined || !['scopes', 'oauthScopes'].includes(keys.at(-2) ?? '')) return;
    const detail = `"${name}" is a short name of Terraform and gcloud. It is sent as it is, and Google may refuse it.`;
    problems.push(
      formatProblem(keys, { detail, hint: `Write https://www.googleapis.com/auth/${scope}`, isDoubt: true }),
    );
  });
  return problems;
}
