import { readFile } from 'node:fs/promises';
import { failure, messageOf } from '../core/diagnostics.ts';
import { type EnvVars, type JsonObject, mapAt, objectOf, textAt } from '../core/values/value.ts';
import type { HttpClient } from '../http/client.ts';
import { ForgeApi } from './api.ts';
import { type Clock, type Forge, type Post, type PullRequest, requireVariable } from './forge.ts';
import { checkEnvironments } from './github-environments.ts';
import { openLabel } from './label.ts';

/** The author of everything that a job's own token writes. */
const BOT = 'github-actions[bot]';
const COMMENT_QUERY = 'query($id: ID!) { node(id: $id) { ... on IssueComment { createdAt lastEditedAt } } }';
/** The branch on which a merge queue tries a pull request. */
const QUEUE_BRANCH = /^refs\/heads\/gh-readonly-queue\/.+\/pr-(\d+)-[0-9a-f]+$/;
const ACTIONS_HINT =
  "Give the job the permission actions: read. A private repository on GitHub's free plan can't restrict an environment.";

export async function openGithub(env: EnvVars, http: HttpClient, clock: Clock): Promise<Forge> {
  const settings = {
    name: 'GitHub',
    base: `${requireVariable(env, 'GITHUB_API_URL')}/repos/${requireVariable(env, 'GITHUB_REPOSITORY')}`,
    graphql: env['GITHUB_GRAPHQL_URL'],
    token: requireVariable(env, 'GITHUB_TOKEN'),
    headers: { accept: 'application/vnd.github+json', 'x-github-api-version': '2022-11-28' },
    accessHint: "check the job's permissions: plan and apply write pull-requests, and drift writes issues",
  };
  const api = new ForgeApi(http, clock, settings);
  const actionsApi = new ForgeApi(http, clock, { ...settings, accessHint: ACTIONS_HINT });
  const event = await readEvent(requireVariable(env, 'GITHUB_EVENT_PATH'));
  const queued = QUEUE_BRANCH.exec(textAt(mapAt(event, 'merge_group'), 'head_ref'))?.[1];
  return {
    actor: env['GITHUB_ACTOR'] || BOT,
    commit: env['GITHUB_SHA'] || null,
    jobUrl: runUrl(env),
    pullRequest: 'pull_request' in event ? pullRequestOf(objectOf(event['pull_request'])) : null,
    isFromFork: mapAt(mapAt(mapAt(event, 'pull_request'), 'head'), 'repo')['full_name'] !== env['GITHUB_REPOSITORY'],
    queued: queued === undefined ? null : Number(queued),
    openHead: async (number) => {
      const pull = await api.get(`/pulls/${number}`);
      return pull['state'] === 'open' ? pullRequestOf(pull).head : null;
    },
    mergedPullRequest: async () => {
      const commit = requireVariable(env, 'GITHUB_SHA');
      const base = env['GITHUB_REF_NAME'] ?? '';
      // After a squash or a rebase, merge_commit_sha is the last commit that the branch gained.
      const madeCommit = (pull: JsonObject) =>
        pull['merged_at'] && mapAt(pull, 'base')['ref'] === base && pull['merge_commit_sha'] === commit;
      const latest = { state: 'closed', base, sort: 'updated', direction: 'desc' };
      // The index from commits to pull requests can lag behind the pull requests themselves.
      const merged =
        (await api.list(`/commits/${commit}/pulls`)).find(madeCommit) ??
        (await api.glance('/pulls', latest)).find(madeCommit);
      return merged ? { ...pullRequestOf(merged), mergedAt: Date.parse(textAt(merged, 'merged_at')) } : null;
    },
    ownComments: async (number) =>
      (await api.list(`/issues/${number}/comments`)).filter(isOwn).map((comment) => ({
        ...postOf(comment, 'id'),
        updatedAt: Date.parse(textAt(comment, 'updated_at')),
        nodeId: textAt(comment, 'node_id'),
      })),
    writtenAt: async (_number, { nodeId }) => {
      const node = mapAt(await api.query(COMMENT_QUERY, { id: nodeId }), 'node');
      return Date.parse(textAt(node, node['lastEditedAt'] === null ? 'createdAt' : 'lastEditedAt')) || null;
    },
    addComment: (number, body) => api.write('POST', `/issues/${number}/comments`, { body }),
    editComment: (_number, id, body) => api.write('PATCH', `/issues/comments/${id}`, { body }),
    ownOpenIssues: async () => ownIssues(await api.list('/issues', { state: 'open', creator: BOT })),
    ownClosedIssues: async () => ownIssues(await api.glance('/issues', { state: 'closed', creator: BOT })),
    commentOnIssue: (id, body) => api.write('POST', `/issues/${id}/comments`, { body }),
    openIssue: (title, body) => api.write('POST', '/issues', { title, body }),
    editIssue: (id, body) => api.write('PATCH', `/issues/${id}`, { body }),
    closeIssue: (id) => api.write('PATCH', `/issues/${id}`, { state: 'closed' }),
    checkEnvironments: (names, branch) => checkEnvironments(actionsApi, names, branch),
    label: (name) => openLabel(api, '/labels', name, 'ededed'),
  };
}

/** A job does not know its own id, so this is the page of its run's attempt. */
function runUrl(env: EnvVars): string | null {
  const { GITHUB_SERVER_URL: server, GITHUB_RUN_ID: run, GITHUB_RUN_ATTEMPT: attempt } = env;
  if (!server || !run) return null;
  return `${server}/${env['GITHUB_REPOSITORY']}/actions/runs/${run}${attempt ? `/attempts/${attempt}` : ''}`;
}

async function readEvent(path: string): Promise<JsonObject> {
  try {
    return objectOf(JSON.parse(await readFile(path, 'utf8')));
  } catch (error) {
    throw failure('FILE_UNREADABLE', `The file of GITHUB_EVENT_PATH can't be read: ${messageOf(error)}.`);
  }
}

function pullRequestOf(pull: JsonObject): PullRequest {
  return { number: Number(pull['number']), head: textAt(mapAt(pull, 'head'), 'sha') };
}

function ownIssues(listed: readonly JsonObject[]): readonly Post[] {
  return listed.filter((item) => isOwn(item) && !('pull_request' in item)).map((issue) => postOf(issue, 'number'));
}

function isOwn(post: JsonObject): boolean {
  return mapAt(post, 'user')['login'] === BOT;
}

function postOf(post: JsonObject, idKey: string): Post {
  return { id: Number(post[idKey]), body: textAt(post, 'body') };
}
