// Google deletes only an empty bucket. A disposable one loses its objects first, in every version.
import { diagnostic } from '../../../../core/diagnostics.ts';
import type { Observation } from '../../../../core/steps/resource.ts';
import { type JsonObject, objectOf, textAt } from '../../../../core/values/value.ts';
import type { WriteOperation, WriteResult } from '../../../lifecycle-provider.ts';
import type { Writing } from '../../definition/define-resource.ts';
import { mapSome } from '../../definition/listing.ts';
import type { BuiltKind } from '../../generic/model/refine.ts';
import type { ApiRequest } from '../../transport/client.ts';
import { failed, unfinished } from '../../writes/results.ts';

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
/** Passes over the whole list. A later one finds the objects that were written meanwhile. */
const MAX_PASSES = 10;

export function withEmptying(built: BuiltKind): Partial<BuiltKind> {
  return {
    observe: async (target, reads) => {
      const seen = await built.observe(target, reads);
      return target.declaration.isDisposable ? asEmptied(seen) : seen;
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

function asEmptied(seen: Observation): Observation {
  return seen.kind === 'present' ? { ...seen, occupants: [], warnings: [...seen.warnings, EMPTIED] } : seen;
}

/** Null once the bucket is empty or gone. */
async function empty(bucket: ApiRequest, operation: WriteOperation, writing: Writing): Promise<WriteResult | null> {
  const { freshReads, sendOnce } = await import('../../writes/writing.ts');
  const list = {
    service: bucket.service,
    path: `${bucket.path}/o`,
    method: 'GET',
    query: { versions: 'true' },
  } as const;
  const remove = (object: JsonObject) => {
    const path = `${list.path}/${encodeURIComponent(textAt(object, 'name'))}`;
    const query = object['generation'] === undefined ? {} : { generation: String(object['generation']) };
    return sendOnce(writing, [operation], { service: list.service, method: 'DELETE', path, query }, { read: AT_ONCE });
  };
  for (let pass = 0; pass < MAX_PASSES; pass += 1) {
    let listed = 0;
    for await (const page of freshReads(writing).pages(list, 'items', {})) {
      if (page.kind === 'failed') return page.status === 404 ? null : failed(operation, page.why);
      if (writing.hooks.stop?.aborted) return failed(operation, STILL_FILLED);
      listed += page.value.length;
      for (const sent of await mapSome(page.value, remove))
        if (sent.kind !== 'ok' && !(sent.kind === 'refused' && sent.failure.status === 404))
          return unfinished(operation, sent);
    }
    if (listed === 0) return null;
  }
  return failed(operation, STILL_FILLED);
}

const AT_ONCE = () => ({ kind: 'ok', body: {} }) as const;
