import type { Diagnostic } from '../../core/diagnostics.ts';
import type { JsonObject } from '../../core/value.ts';
import type { ApiCall } from './transport/client.ts';

export type ReadRequest = Pick<ApiCall, 'service' | 'method' | 'path' | 'query' | 'body'>;

/** The result of a read. `status` is null if no answer came. */
export type Answer<T> =
  | { readonly kind: 'ok'; readonly value: T }
  | { readonly kind: 'failed'; readonly status: number | null; readonly why: Diagnostic };

/** Cached reads. Lists have all pages. A name has its collection (`folders/1`); a project id has none. */
export interface Reads {
  get(request: ReadRequest): Promise<Answer<JsonObject>>;
  /** The items under `member` of all pages. `items.*.routers` joins the groups of an aggregated list. */
  list(request: ReadRequest, member: string): Promise<Answer<readonly JsonObject[]>>;
  organization(name: string): Promise<Answer<JsonObject>>;
  folder(name: string): Promise<Answer<JsonObject>>;
  /** Direct children that are not deleted. */
  foldersIn(parent: string): Promise<Answer<readonly JsonObject[]>>;
  /** Searches everywhere for active folders with this display name. The result may miss recent changes. */
  foldersNamed(displayName: string): Promise<Answer<readonly JsonObject[]>>;
  project(projectId: string): Promise<Answer<JsonObject>>;
  /** From a list that was read anyway, or by a request if `looksAtProjects` is set. Null: not known. */
  projectState(projectId: string): Promise<string | null>;
  /** Direct children, those pending deletion included. */
  projectsIn(parent: string): Promise<Answer<readonly JsonObject[]>>;
  liens(projectName: string): Promise<Answer<readonly JsonObject[]>>;
  billingAccount(name: string): Promise<Answer<JsonObject>>;
  /** Projects that are expected in the same account share pages of that account's list. */
  billingInfo(projectId: string, expectedAccount?: string | null): Promise<Answer<JsonObject>>;
  /** The ProjectBillingInfo of each linked project, by project id. */
  linkedTo(account: string): Promise<Answer<ReadonlyMap<string, JsonObject>>>;
  /** By service name. */
  enabledServices(projectId: string): Promise<Answer<ReadonlyMap<string, JsonObject>>>;
  /** Version 3. */
  policy(resource: string): Promise<Answer<JsonObject>>;
}

/** Wraps a whole list like a single page. */
export function listAnswer(member: string, answer: Answer<readonly JsonObject[]>): Answer<JsonObject> {
  return answer.kind === 'ok' ? { kind: 'ok', value: { [member]: answer.value } } : answer;
}

export function mapAnswer(member: string, answer: Answer<ReadonlyMap<string, JsonObject>>): Answer<JsonObject> {
  return answer.kind === 'ok' ? { kind: 'ok', value: { [member]: [...answer.value.values()] } } : answer;
}
