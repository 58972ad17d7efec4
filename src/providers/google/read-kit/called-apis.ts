import { type ApiCall, type ApiResult, apiAt, type GoogleClient } from '../transport/client.ts';
import { consumerOf, projectOf } from '../transport/failure-details.ts';
import { type Quota, quotaProjectFor } from '../transport/quota-project.ts';

/** An API such as `run.googleapis.com`, and a project in which it has to be enabled. */
export interface ApiInProject {
  readonly api: string;
  readonly project: string;
}

/** What a plan's reads have shown of the APIs that they called. */
export class CalledApis {
  /** The APIs that the quota project has not stopped. */
  readonly passed = new Set<string>();
  readonly refused: ApiInProject[] = [];
  readonly #quota: Quota;

  constructor(quota: Quota) {
    this.#quota = quota;
  }

  /** Reads that go through the returned client are noted. */
  noting(client: GoogleClient): GoogleClient {
    const call = async (sent: ApiCall) => {
      const result = await client.call(sent);
      this.#note(sent, result, quotaProjectFor(this.#quota, sent.service));
      return result;
    };
    return { ...client, call };
  }

  #note(call: ApiCall, result: ApiResult, quotaProject: string | null): void {
    const api = `${apiAt(call.service)}.googleapis.com`;
    const failure = result.kind === 'refused' ? result.failure : null;
    const isOfResource = failure?.concerns === 'resource';
    if (result.kind === 'ok' || isOfResource) this.passed.add(api);
    if (failure?.diagnostic.code !== 'API_DISABLED') return;
    const project = isOfResource ? projectOf(call) : (quotaProject ?? consumerOf({ ...failure, quotaProject }));
    const isNoted = this.refused.some((one) => one.api === api && one.project === project);
    if (project !== undefined && !isNoted) this.refused.push({ api, project });
  }
}
