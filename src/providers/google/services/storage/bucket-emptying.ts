// Google deletes only an empty bucket. A disposable one loses its objects first, in every version.

import { whyNamesake } from '../../../../core/changes/changed-since-plan.ts';
import { diagnostic } from '../../../../core/diagnostics.ts';
import { type JsonObject, objectOf, textAt } from '../../../../core/values/value.ts';
import type { WriteOperation, WriteResult } from '../../../write-records.ts';
import type { Writing } from '../../definition/define-resource.ts';
import { mapSome } from '../../definition/listing.ts';
import { answeredMark } from '../../generic/deletion/creation-marks.ts';
import type { BuiltKind } from '../../generic/model/kind-rules.ts';
import type { ApiRequest } from '../../transport/client.ts';
import { isNotFound } from '../../transport/operations.ts';
import { failed, notSent, unfinished } from '../../write-kit/results.ts';

const EMPTIED = diagnostic(
  'CONTENTS_GO',
  'Its stack is ephemeral, so the bucket is emptied first: every object is deleted, with all its versions.',
  { severity: 'warning' },
);
const STILL_FILLED = diagnostic(
  'NOT_EMPTY',
  'The bucket was not emptied: the run was stopped, or objects keep coming.',
  {
    hint: 'Stop whatever writes to the bucket, and run the command again.',
  },
);
/** The most passes over the whole list. A later pass finds the objects that were written meanwhile. */
const MAX_PASSES = 10;
const ALL_VERSIONS = { versions: 'true' };

export function withEmptying(built: BuiltKind): Partial<BuiltKind> {
  return {
    assess: async (write, target, reads) => {
      const usual = await built.assess(write, target, reads);
      if (write.kind !== 'delete' || !target.declaration.isDisposable) return usual;
      return { ...usual, occupants: [], warnings: [...usual.warnings, EMPTIED] };
    },
    // The digest of a plain delete must not confirm the loss of the objects.
    requests: (context) =>
      built
        .requests(context)
        .map((request) =>
          context.declaration.isDisposable
            ? { ...request, logical: { ...objectOf(request.logical), empties: true } }
            : request,
        ),
    write: async (operation, writing) => {
      const [deletion] = operation.declaration.isDisposable ? built.requests(operation) : [];
      return (deletion && (await empty(deletion, operation, writing))) ?? built.write(operation, writing);
    },
  };
}

/** Returns null once the bucket is empty or gone. */
async function empty(bucket: ApiRequest, operation: WriteOperation, writing: Writing): Promise<WriteResult | null> {
  for (let pass = 0; pass < MAX_PASSES; pass += 1) {
    const end = await deleteListed(bucket, operation, writing);
    if (end === 'was empty') return null;
    if (end !== 'deleted some') return end;
  }
  return failed(operation, STILL_FILLED);
}

type PassEnd = 'was empty' | 'deleted some' | WriteResult;

/** One pass over the bucket's list. A bucket that is gone counts as empty. */
async function deleteListed(bucket: ApiRequest, operation: WriteOperation, writing: Writing): Promise<PassEnd> {
  const { freshReads, sendOnce } = await import('../../write-kit/send.ts');
  const list = { service: bucket.service, path: `${bucket.path}/o`, method: 'GET', query: ALL_VERSIONS } as const;
  const remove = (object: JsonObject) => sendOnce(writing, [operation], deleteOf(object, list), { read: AT_ONCE });
  let listed = 0;
  for await (const page of freshReads(writing).pages(list, 'items', {})) {
    if (page.kind === 'failed') return page.status === 404 ? 'was empty' : failed(operation, page.why);
    if (writing.hooks.stop?.aborted) return failed(operation, STILL_FILLED);
    if (page.value.length === 0) continue;
    // Read after the list, to prove that the listed generations are the planned bucket's. A bucket that is recreated
    // later has none of them.
    const now = await freshReads(writing).get({ service: bucket.service, path: bucket.path, method: 'GET' });
    if (now.kind === 'failed') return now.status === 404 ? 'was empty' : failed(operation, now.why);
    const stale = whyNamesake(operation, answeredMark(now.value));
    if (stale !== null) return notSent(operation, stale);
    listed += page.value.length;
    const notDone = (await mapSome(page.value, remove)).filter((sent) => sent.kind !== 'ok');
    const stays = notDone.find((sent) => !isNotFound(sent));
    if (stays !== undefined) return unfinished(operation, stays);
  }
  return listed === 0 ? 'was empty' : 'deleted some';
}

function deleteOf(object: JsonObject, list: ApiRequest): ApiRequest {
  const path = `${list.path}/${encodeURIComponent(textAt(object, 'name'))}`;
  const query = object['generation'] === undefined ? {} : { generation: String(object['generation']) };
  return { service: list.service, method: 'DELETE', path, query };
}

const AT_ONCE = () => ({ kind: 'ok', body: {} }) as const;
