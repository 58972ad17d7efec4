import { type JsonObject, mapAt, textAt } from '../core/value.ts';
import type { HttpClient } from '../http/client.ts';
import { ForgeApi } from './api.ts';
import { type Environment, type Forge, type Post, type PullRequest, requireVariable } from './forge.ts';

/** A job's own token can't write comments or issues. */
const TOKEN_HINT = 'set GITLAB_TOKEN to a project access token with the role Reporter and the scope api';

export async function openGitlab(env: Environment, http: HttpClient): Promise<Forge> {
  const api = new ForgeApi(http, {
    name: 'GitLab',
    base: requireVariable(env, 'CI_API_V4_URL'),
    token: requireVariable(env, 'GITLAB_TOKEN', TOKEN_HINT),
    headers: {},
    accessHint: TOKEN_HINT,
  });
  const project = `/projects/${requireVariable(env, 'CI_PROJECT_ID')}`;
  const commit = requireVariable(env, 'CI_COMMIT_SHA');
  const self = await api.get('/user');
  const isOwn = (post: JsonObject) => mapAt(post, 'author')['id'] === self['id'];
  const notes = (number: number) => `${project}/merge_requests/${number}/notes`;
  return {
    actor: env['GITLAB_USER_LOGIN'] || textAt(self, 'username'),
    pullRequest: mergeRequestOfJob(env, commit),
    openHead: async (number) => {
      const request = await api.get(`${project}/merge_requests/${number}`);
      return request['state'] === 'opened' ? textAt(request, 'sha') : null;
    },
    mergedPullRequest: async () => {
      const merged = (await api.list(`${project}/repository/commits/${commit}/merge_requests`))
        .filter((request) => request['state'] === 'merged' && request['target_branch'] === env['CI_COMMIT_BRANCH'])
        // A fast-forward merge has no merge commit.
        .find((request) => (request['merge_commit_sha'] ?? request['squash_commit_sha'] ?? request['sha']) === commit);
      if (merged === undefined) return null;
      const mergedAt = Date.parse(textAt(merged, 'merged_at'));
      return { number: Number(merged['iid']), head: textAt(merged, 'sha'), mergedAt };
    },
    ownComments: async (number) =>
      (await api.list(notes(number), { sort: 'asc' })).filter(isOwn).map((note) => postOf(note, 'id', 'body')),
    addComment: (number, body) => api.write('POST', notes(number), { body: inert(body) }),
    editComment: (number, id, body) => api.write('PUT', `${notes(number)}/${id}`, { body: inert(body) }),
    ownOpenIssues: async () => {
      const issues = await api.list(`${project}/issues`, { state: 'opened', scope: 'created_by_me' });
      return issues.filter(isOwn).map((issue) => postOf(issue, 'iid', 'description'));
    },
    openIssue: (title, body) => api.write('POST', `${project}/issues`, { title, description: inert(body) }),
    editIssue: (id, body) => api.write('PUT', `${project}/issues/${id}`, { description: inert(body) }),
    closeIssue: (id) => api.write('PUT', `${project}/issues/${id}`, { state_event: 'close' }),
  };
}

function mergeRequestOfJob(env: Environment, commit: string): PullRequest | null {
  const number = env['CI_MERGE_REQUEST_IID'];
  // A merge train runs after the review, so its plan must not replace the reviewed one.
  if (!number || env['CI_MERGE_REQUEST_EVENT_TYPE'] === 'merge_train') return null;
  // In a pipeline of merged results, the job's commit is a temporary merge.
  return { number: Number(number), head: env['CI_MERGE_REQUEST_SOURCE_BRANCH_SHA'] || commit };
}

function postOf(post: JsonObject, idKey: string, bodyKey: string): Post {
  return { id: Number(post[idKey]), body: textAt(post, bodyKey), updatedAt: Date.parse(textAt(post, 'updated_at')) };
}

/** GitLab runs a line that starts with a slash as a command, such as `/close`. */
function inert(body: string): string {
  return body.replace(/^\//gm, '&#47;');
}
