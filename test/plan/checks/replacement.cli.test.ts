import { describe, expect, it } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps, openProject, openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { FREE, SQL, user } from '../../support/scenes/data-stores.ts';
import { expectBlocked, REPLACE, TOPIC, topic } from '../support/replacing.ts';

const withTopic = rewinding(() => openProjectWith([topic()]));

describe('a replacement is blocked', () => {
  const subscription = google('sub', 'pubsub.subscriptions.ensure', {
    name: `${PROJECT}/subscriptions/all`,
    topic: TOPIC,
  });
  const bucket = google('it', 'storage.buckets.ensure', { name: 'acme-audit', project: 'acme-logs', location: 'eu' });

  it.each([
    ['by protect: true', [topic({ protect: true })], 'PROTECTED', 'protected'],
    ["by a kind's default protection", [bucket], 'PROTECTED', 'protected'],
    ['by a resource that uses it', [topic(), subscription], 'NOT_REPLACEABLE', 'subscriptions/all'],
  ])('%s', async (_, steps, code, words) => {
    await expectBlocked(await openProjectWith(steps), code, words);
  });

  it('by a declared user or part only once that exists', async () => {
    const cloud = await withTopic();
    cloud.declare([topic(), subscription]);
    expect((await cloud.plan(...REPLACE)).plan.summary).toMatchObject({ replace: 1, create: 1 });
    await cloud.outOfBand('PUT', `/v1/${PROJECT}/subscriptions/all`, { topic: TOPIC });
    await expectBlocked(cloud, 'NOT_REPLACEABLE', 'subscriptions/all');

    const main = google('it', 'sqladmin.instances.ensure', { name: SQL, settings: { tier: 'db-f1-micro' } }, FREE);
    await applySteps(cloud, [main], { prune: false });
    cloud.declare([main, user()], { prune: false });
    expect((await cloud.plan(...REPLACE)).plan.summary).toMatchObject({ replace: 1, create: 1 });
    await cloud.outOfBand('POST', `/v1/${SQL}/users`, { name: 'app' }, 'sqladmin');
    await expectBlocked(cloud, 'NOT_REPLACEABLE', 'users/app');
  });

  it("by a declared user that can't be read", async () => {
    const cloud = await withTopic();
    cloud.declare([topic(), subscription]);
    cloud.deny('/subscriptions/all');
    await expectBlocked(cloud, 'NOT_REPLACEABLE', 'subscriptions/all');
  });

  it('unless the stack made it', async () => {
    const cloud = await openProject();
    await cloud.outOfBand('PUT', `/v1/${TOPIC}`, {});
    cloud.declare([topic()]);
    await expectBlocked(cloud, 'NOT_OURS', 'does not show');
    await cloud.converge();
    await expectBlocked(cloud, 'NOT_OURS', 'found as declared');
    expect((await cloud.plan(...REPLACE, '--include-found')).plan.summary).toMatchObject({ replace: 1 });
    cloud.declare([topic()], { stack: 'other' });
    await expectBlocked(cloud, 'NOT_OURS', '"prod" owns it');
  });
});
