import { readFile } from 'node:fs/promises';
import { failure, messageOf } from '../core/diagnostics.ts';
import { type JsonObject, mapAt, objectOf, textAt } from '../core/value.ts';
import type { HttpClient } from '../http/client.ts';
import { ForgeApi } from './api.ts';
import { type Environment, type Forge, type Post, type PullRequest, requireVariable } from './forge.ts';

/** The author of everything that a job's own token writes. */
const BOT = 'github-actions[bot]';

export async function openGithub(env: Environment, http: HttpClient): Promise<Forge> {
  const api = new ForgeApi(http, {
    name: 'GitHub',
    base: `${requireVariable(env, 'GITHUB_API_URL')}/repos/${requireVariable(env, 'GITHUB_REPOSITORY')}`,
    token: requireVariable(env, 'GITHUB_TOKEN'),
    headers: { accept: 'application/vnd.github+json', 'x-github-api-version': '2022-11-28' },
    accessHint: "check the job's permissions: plan writes pull-requests, apply reads them, and drift writes issues",
  });
  return {
    actor: env['GITHUB_ACTOR'] || BOT,
    pullRequest: await pullRequestOfEvent(requireVariable(env, 'GITHUB_EVENT_PATH')),
    openHead: async (number) => {
      const pull = await api.get(`/pulls/${number}`);
      return pull['state'] === 'open' ? pullRequestOf(pull).head : null;
    },
    mergedPullRequest: async () => {
      const commit = requireVariable(env, 'GITHUB_SHA');
      const merged = (await api.list(`/commits/${commit}/pulls`))
        .filter((pull) => pull['merged_at'] && mapAt(pull, 'base')['ref'] === env['GITHUB_REF_NAME'])
        .find((pull) => pull['merge_commit_sha'] === commit);
      return merged ? { ...pullRequestOf(merged), mergedAt: Date.parse(textAt(merged, 'merged_at')) } : null;
    },
    ownComments: async (number) => ownPosts(await api.list(`/issues/${number}/comments`), 'id'),
    addComment: (number, body) => api.write('POST', `/issues/${number}/comments`, { body }),
    editComment: (_number, id, body) => api.write('PATCH', `/issues/comments/${id}`, { body }),
    ownOpenIssues: async () => {
      const listed = await api.list('/issues', { state: 'open', creator: BOT });
      const issues = listed.filter((item) => !('pull_request' in item));
      return ownPosts(issues, 'number');
    },
    openIssue: (title, body) => api.write('POST', '/issues', { title, body }),
    editIssue: (id, body) => api.write('PATCH', `/issues/${id}`, { body }),
    closeIssue: (id) => api.write('PATCH', `/issues/${id}`, { state: 'closed' }),
  };
}

async function pullRequestOfEvent(path: string): Promise<PullRequest | null> {
  try {
    const event = objectOf(JSON.parse(await readFile(path, 'utf8')));
    return 'pull_request' in event ? pullRequestOf(objectOf(event['pull_request'])) : null;
  } catch (error) {
    throw failure('FILE_UNREADABLE', `The file of GITHUB_EVENT_PATH can't be read: ${messageOf(error)}.`);
  }
}

function pullRequestOf(pull: JsonObject): PullRequest {
  return { number: Number(pull['number']), head: textAt(mapAt(pull, 'head'), 'sha') };
}

function ownPosts(posts: readonly JsonObject[], idKey: string): readonly Post[] {
  return posts
    .filter((post) => mapAt(post, 'user')['login'] === BOT)
    .map((post) => ({
      id: Number(post[idKey]),
      body: textAt(post, 'body'),
      updatedAt: Date.parse(textAt(post, 'updated_at')),
    }));
}
