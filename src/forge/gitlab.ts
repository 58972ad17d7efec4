import { type EnvVars, type JsonObject, mapAt, textAt } from '../core/values/value.ts';
import type { HttpClient } from '../http/client.ts';
import { ForgeApi } from './api.ts';
import { type Clock, type Comment, type Forge, type Post, type PullRequest, requireVariable } from './forge.ts';
import { openLabel } from './label.ts';

/** A job's own token can't write comments or issues. */
const TOKEN_HINT =
  'set the unprotected variable GITLAB_TOKEN to an access token with the scope api, of a Reporter of the project';
const NOTE_QUERY = 'query($id: NoteID!) { note(id: $id) { createdAt updatedAt lastEditedAt lastEditedBy { id } } }';
/** A reaction is stored, and then its note is touched. */
const SAME_MOMENT_MS = 1000;

export async function openGitlab(env: EnvVars, http: HttpClient, clock: Clock): Promise<Forge> {
  const base = requireVariable(env, 'CI_API_V4_URL');
  const api = new ForgeApi(http, clock, {
    name: 'GitLab',
    base,
    graphql: env['CI_API_GRAPHQL_URL'] || base.replace(/(\/v4)?$/, '/graphql'),
    token: requireVariable(env, 'GITLAB_TOKEN', TOKEN_HINT),
    headers: {},
    accessHint: `${TOKEN_HINT}; drift also needs issues turned on`,
  });
  const project = `/projects/${requireVariable(env, 'CI_PROJECT_ID')}`;
  const commit = requireVariable(env, 'CI_COMMIT_SHA');
  const self = await api.get('/user');
  const isOwn = (post: JsonObject) => mapAt(post, 'author')['id'] === self['id'];
  const ownIssues = (all: readonly JsonObject[]) => all.filter(isOwn).map((one) => postOf(one, 'iid', 'description'));
  const notes = (number: number) => `${project}/merge_requests/${number}/notes`;
  return {
    actor: env['GITLAB_USER_LOGIN'] || textAt(self, 'username'),
    commit,
    jobUrl: env['CI_JOB_URL'] || null,
    pullRequest: mergeRequestOfJob(env, commit),
    isFromFork: env['CI_MERGE_REQUEST_SOURCE_PROJECT_ID'] !== env['CI_MERGE_REQUEST_PROJECT_ID'],
    queued: null,
    openHead: async (number) => {
      const request = await api.get(`${project}/merge_requests/${number}`);
      return request['state'] === 'opened' ? textAt(request, 'sha') : null;
    },
    mergedPullRequest: async () => {
      const branch = env['CI_COMMIT_BRANCH'] ?? '';
      const isMerged = (request: JsonObject) => request['state'] === 'merged' && request['target_branch'] === branch;
      const madeCommit = (request: JsonObject) =>
        isMerged(request) &&
        // A fast-forward merge has no merge commit.
        (request['merge_commit_sha'] ?? request['squash_commit_sha'] ?? request['sha']) === commit;
      const latest = { state: 'merged', target_branch: branch, order_by: 'updated_at' };
      const linked = await api.list(`${project}/repository/commits/${commit}/merge_requests`);
      // If GitLab rebases as it fast-forwards, no field of the merge request has the new commit. Only this link is left.
      const forwarded = linked.filter((request) => isMerged(request) && request['merge_commit_sha'] == null);
      const merged =
        linked.find(madeCommit) ??
        (await api.glance(`${project}/merge_requests`, latest)).find(madeCommit) ??
        (forwarded.length === 1 ? forwarded[0] : undefined);
      if (merged === undefined) return null;
      const mergedAt = Date.parse(textAt(merged, 'merged_at'));
      return { number: Number(merged['iid']), head: textAt(merged, 'sha'), mergedAt };
    },
    ownComments: async (number) => (await api.list(notes(number), { sort: 'asc' })).filter(isOwn).map(commentOf),
    writtenAt: (number, comment) => writtenAt(api, `${notes(number)}/${comment.id}`, comment),
    addComment: (number, body) => api.write('POST', notes(number), { body: inert(body) }),
    editComment: (number, id, body) => api.write('PUT', `${notes(number)}/${id}`, { body: inert(body) }),
    ownOpenIssues: async () =>
      ownIssues(await api.list(`${project}/issues`, { state: 'opened', scope: 'created_by_me' })),
    ownClosedIssues: async () =>
      ownIssues(await api.glance(`${project}/issues`, { state: 'closed', scope: 'created_by_me' })),
    commentOnIssue: (id, body) => api.write('POST', `${project}/issues/${id}/notes`, { body: inert(body) }),
    openIssue: (title, body) => api.write('POST', `${project}/issues`, { title, description: inert(body) }),
    editIssue: (id, body) => api.write('PUT', `${project}/issues/${id}`, { description: inert(body) }),
    closeIssue: (id) => api.write('PUT', `${project}/issues/${id}`, { state_event: 'close' }),
    checkEnvironments: null,
    label: (name) => openLabel(api, `${project}/labels`, name, '#ededed'),
  };
}

/**
 * Only GraphQL has the time of a note's last edit. For a note that was never edited, it repeats the time of the last
 * activity and names no editor. An edit by a since deleted account looks the same, so a reaction must explain that time.
 */
async function writtenAt(api: ForgeApi, path: string, { nodeId, updatedAt }: Comment): Promise<number | null> {
  const note = mapAt(await api.query(NOTE_QUERY, { id: nodeId }), 'note');
  const timeOf = (key: string) => Date.parse(textAt(note, key)) || null;
  const editedAt = timeOf('lastEditedAt');
  if (editedAt === null) return note['lastEditedAt'] === null ? timeOf('createdAt') : null;
  if (note['lastEditedBy'] || editedAt !== timeOf('updatedAt')) return editedAt;
  const reactedAt = (await api.glance(`${path}/award_emoji`)).map((award) => Date.parse(textAt(award, 'created_at')));
  return reactedAt.some((time) => Math.abs(time - updatedAt) < SAME_MOMENT_MS) ? timeOf('createdAt') : null;
}

function mergeRequestOfJob(env: EnvVars, commit: string): PullRequest | null {
  const number = env['CI_MERGE_REQUEST_IID'];
  // A merge train runs after the review, so its plan must not replace the reviewed one.
  if (!number || env['CI_MERGE_REQUEST_EVENT_TYPE'] === 'merge_train') return null;
  // In a pipeline of merged results, the job's commit is a temporary merge.
  return { number: Number(number), head: env['CI_MERGE_REQUEST_SOURCE_BRANCH_SHA'] || commit };
}

function postOf(post: JsonObject, idKey: string, bodyKey: string): Post {
  return { id: Number(post[idKey]), body: textAt(post, bodyKey) };
}

function commentOf(note: JsonObject): Comment {
  const post = postOf(note, 'id', 'body');
  return { ...post, updatedAt: Date.parse(textAt(note, 'updated_at')), nodeId: `gid://gitlab/Note/${post.id}` };
}

/** GitLab runs a line that starts with a slash as a command, such as `/close`. */
function inert(body: string): string {
  return body.replace(/^\//gm, '&#47;');
}
