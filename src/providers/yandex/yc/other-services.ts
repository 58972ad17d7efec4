import * as z from 'zod/mini';
import type { Words } from '../model.ts';
import { word } from './answers.ts';
import { YcError } from './errors.ts';
import { readDocument, type Yc } from './reads.ts';

/** A kind that no step can declare. It is listed only to see whether a folder is empty. */
interface OtherService {
  readonly command: Words;
  /** The service's shutdown is announced, so a new `yc` may lack the command. */
  readonly isRetiring?: true;
}

const PLAIN = [
  'application-load-balancer backend-group',
  'application-load-balancer http-router',
  'application-load-balancer load-balancer',
  'application-load-balancer target-group',
  'audit-trails trail',
  'cdn resource',
  'compute filesystem',
  'compute image',
  'compute instance-group',
  'compute snapshot',
  'dataproc cluster',
  'datatransfer endpoint',
  'datatransfer transfer',
  'iot registry',
  'kms asymmetric-encryption-key',
  'kms asymmetric-signature-key',
  'managed-airflow cluster',
  'managed-clickhouse cluster',
  'managed-gitlab instance',
  'managed-greenplum cluster',
  'managed-kafka cluster',
  'managed-metastore cluster',
  'managed-mongodb cluster',
  'managed-mysql cluster',
  'managed-opensearch cluster',
  'managed-redis cluster',
  'managed-sharded-postgresql cluster',
  'managed-spark cluster',
  'managed-trino cluster',
  'managed-ytsaurus cluster',
  'ydb database',
];

export const OTHER_SERVICES: readonly OtherService[] = [
  ...PLAIN.map((words) => ({ command: words.split(' ') })),
  { command: ['container', 'registry'], isRetiring: true },
];

const rows = z.array(z.object({ id: word }));

/** The kinds and ids of the folder's resources in those services. Throws YcError if a list can't be read. */
export async function otherContents(yc: Yc): Promise<readonly string[]> {
  return (await Promise.all(OTHER_SERVICES.map((service) => contentsOf(yc, service)))).flat();
}

async function contentsOf(yc: Yc, { command, isRetiring }: OtherService): Promise<readonly string[]> {
  const subject = `The response of "yc ${command.join(' ')} list"`;
  const answer = await readDocument(yc, [...command, 'list'], subject).catch((error: unknown) => {
    if (isRetiring && error instanceof YcError && error.failure.code === 'UNSUPPORTED') return null;
    throw error;
  });
  const { data } = rows.safeParse(answer ?? []);
  if (data === undefined) throw new YcError(subject, { code: 'INVALID_RESPONSE', detail: 'it is not a list.' });
  return data.map(({ id }) => `${command.join(' ')} ${id}`);
}
