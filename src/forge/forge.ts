import type { Hint } from '../core/command-hints.ts';
import { type Diagnostic, failure } from '../core/diagnostics.ts';
import type { EnvVars } from '../core/values/value.ts';

export interface Clock {
  now(): number;
  /** Tells the job's log why it waits. */
  wait(seconds: number, why: string): Promise<void>;
}

/** A comment or an issue. */
export interface Post {
  readonly id: number;
  readonly body: string;
}

export interface Comment extends Post {
  /** A reaction can move it too. */
  readonly updatedAt: number;
  /** Its id in the GraphQL API. */
  readonly nodeId: string;
}

export interface PullRequest {
  readonly number: number;
  /** The last commit of its branch. */
  readonly head: string;
}

export interface MergedPullRequest extends PullRequest {
  readonly mergedAt: number;
}

/** A label of the repository, as a place for a short text. No change of it notifies anybody. */
export interface Label {
  /** Empty if the label does not exist, or can't be read. */
  readonly text: string;
  /** Whether a later run can read it. The label's 404 may have meant that this server has no labels at all. */
  isReadable(): Promise<boolean>;
  /** An empty text deletes the label. False if the forge has not taken the text. */
  write(text: string): Promise<boolean>;
}

/** GitHub or GitLab, as the running job sees it. "Own" posts are those of the job's account. */
export interface Forge {
  /** Who started the job. */
  readonly actor: string;
  /** The commit that the job runs for. Null if the forge does not say. */
  readonly commit: string | null;
  /** The page with the job's log. Null if the forge does not say. */
  readonly jobUrl: string | null;
  /** The pull request that the job checked out; null in other jobs. */
  readonly pullRequest: PullRequest | null;
  /** That pull request's branch is in another repository. */
  readonly isFromFork: boolean;
  /** The number of the pull request that a merge queue is trying; null in other jobs. */
  readonly queued: number | null;
  /** Null once the pull request is closed or merged. */
  openHead(pullRequest: number): Promise<string | null>;
  /** The pull request whose merge made the job's commit. Just after the merge, the forge may not know it yet. */
  mergedPullRequest(): Promise<MergedPullRequest | null>;
  /** Oldest first. */
  ownComments(pullRequest: number): Promise<readonly Comment[]>;
  /** When the comment's text last changed. Null if the forge can't tell that from a reaction. */
  writtenAt(pullRequest: number, comment: Comment): Promise<number | null>;
  addComment(pullRequest: number, body: string): Promise<void>;
  editComment(pullRequest: number, id: number, body: string): Promise<void>;
  ownOpenIssues(): Promise<readonly Post[]>;
  /** Only the newest. */
  ownClosedIssues(): Promise<readonly Post[]>;
  commentOnIssue(id: number, body: string): Promise<void>;
  openIssue(title: string, body: string): Promise<void>;
  editIssue(id: number, body: string): Promise<void>;
  closeIssue(id: number): Promise<void>;
  label(name: string): Promise<Label>;
  /** Finds the environments that another branch could use. Null if the forge has no rule for that. */
  readonly checkEnvironments: ((names: readonly string[], branch: string) => Promise<readonly Diagnostic[]>) | null;
}

export function requireVariable(env: EnvVars, name: string, hint: Hint = 'see docs/ci.md'): string {
  const value = env[name];
  if (value) return value;
  throw failure('USAGE', `infra ci needs the variable ${name}, which this job does not have.`, hint);
}
