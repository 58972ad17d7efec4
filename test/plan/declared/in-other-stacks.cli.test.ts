import { describe, expect, test } from 'vitest';
import { ORG } from '../../support/cloud/google.ts';
import { openStacks } from '../../support/cloud/stacks.ts';
import { topicNamed } from '../../support/scenes/needs.ts';
import { afterMoving, DECLARED, expectSettled, HELD, JOBS, list, PRUNED, prune, REST } from '../support/moved-step.ts';

describe('the other stack', () => {
  test("has its own values, and not the run's", async () => {
    const stacks = await afterMoving();
    list(stacks, 'new: { playbooks: [new.yaml], workload: [own.yaml] }');
    stacks.cloud.writeText('own.yaml', 'name: jobs\n');
    stacks.cloud.writeText('given.yaml', 'name: rest\n');
    stacks.writeWorkflow([topicNamed('rest', '{{ workload.name }}')], {}, 'old.yaml');
    stacks.writeWorkflow([topicNamed('jobs', '{{ workload.name }}')], {}, 'new.yaml');
    expect(await prune(stacks, '--stack old --set name=rest')).toEqual(HELD);
    expect(await prune(stacks, '--stack old --workload given.yaml')).toEqual(HELD);
  });

  test('needs no secret, and sends no request', async () => {
    const stacks = await afterMoving();
    const input = { name: 'projects/acme-prod/instances/db/users/app', password: '{{ env.DB_PASSWORD }}' };
    const read = topicNamed('read', 'unread', {}, { action: 'google.pubsub.topics.describe' });
    stacks.writeWorkflow(
      [JOBS, read, { step: 'user', action: 'google.sqladmin.instances.users.ensure', input }],
      {},
      'new.yaml',
    );
    expect((await stacks.runFlat('plan --stack new')).output).toContain('DB_PASSWORD');
    expect(await prune(stacks)).toEqual(HELD);
    expect(JSON.stringify(stacks.cloud.emulator.requests)).not.toMatch(/unread|acme-prod/);
  });

  test('keeps only the resources that fit a name with an unpublished output', async () => {
    const stacks = await afterMoving([JOBS, topicNamed('mail', 'mail')]);
    list(stacks, 'new: { playbooks: [new.yaml], needs: [old] }');
    stacks.writeWorkflow([REST], { outputs: { project: 'acme-dev' } }, 'old.yaml');
    stacks.writeWorkflow(
      [{ ...JOBS, input: { name: 'projects/{{ needs.old.outputs.project }}/topics/jobs' } }],
      {},
      'new.yaml',
    );
    expect(await prune(stacks)).toEqual({ ...PRUNED, held: [`perhaps ${DECLARED}`] });
    await stacks.confirmFlat('apply --stack old --prune');
    expect(await prune(stacks)).toEqual(HELD);
    await stacks.confirmFlat('apply --stack new');
    await expectSettled(stacks);
  });

  test.each([
    ['acme-prod', ['jobs'], PRUNED],
    ['acme-dev', ['jobs'], { ...HELD, held: [DECLARED.replace('jobs', 'queue')] }],
    ['acme-dev', '{{ steps.rest.resource.labels }}', { ...PRUNED, warnings: ['NEEDS_UNKNOWN'] }],
  ])('in %s loops over %j, an output of a stack that was never applied', async (project, queues, expected) => {
    const stacks = await afterMoving();
    list(stacks, 'new: { playbooks: [new.yaml], needs: [base] }\n  base: { playbooks: [base.yaml] }');
    stacks.writeWorkflow([topicNamed('rest', 'base')], { outputs: { queues } }, 'base.yaml');
    const loop = { in: '{{ needs.base.outputs.queues }}', iterator: 'name' };
    const input = { name: `projects/${project}/topics/{{ iter.name }}` };
    stacks.writeWorkflow([{ ...JOBS, step: 'queue', loop, input }], {}, 'new.yaml');
    expect(await prune(stacks)).toEqual(expected);
  });

  test('may mean the resource by the result of a read, also with other settings', async () => {
    const stacks = await afterMoving([
      topicNamed('jobs', 'jobs', { labels: { of: 'old' } }),
      topicNamed('mail', 'mail'),
    ]);
    const read = {
      step: 'home',
      action: 'google.cloudresourcemanager.projects.describe',
      input: { project_id: 'acme-dev' },
    };
    const input = { name: 'projects/{{ steps.home.resource.projectId }}/topics/jobs', labels: { of: 'new' } };
    stacks.writeWorkflow([read, { ...JOBS, input }], {}, 'new.yaml');
    expect(await prune(stacks)).toEqual({ ...PRUNED, held: [`perhaps ${DECLARED}`] });
  });

  test("may mean the resource by its project's number", async () => {
    const stacks = await afterMoving();
    stacks.writeWorkflow([{ ...JOBS, input: { name: 'projects/123456789012/topics/jobs' } }], {}, 'new.yaml');
    expect(await prune(stacks)).toEqual({ ...HELD, held: [`perhaps ${DECLARED}`] });
  });

  test('does not keep a namesake of a resource in its own new folder', async () => {
    const action = 'google.cloudresourcemanager.folders.ensure';
    const stacks = await afterMoving([
      { step: 'top', action, protect: false, input: { display_name: '{{ infra.stack }}', parent: ORG } },
      {
        step: 'apps',
        action,
        protect: false,
        input: { display_name: 'apps', parent: '{{ steps.top.resource.name }}' },
      },
    ]);
    expect(await prune(stacks)).toEqual({ ...PRUNED, deletes: 2 });
  });

  test.each(['playbooks: [broken.yaml]', 'playbooks: [missing.yaml]', 'playbooks: [new.yaml], workload: [no.yaml]'])(
    'counts by its facts with %s, and only a prune warns',
    async (keys) => {
      const stacks = await afterMoving();
      stacks.cloud.writeText('broken.yaml', 'workflow: [');
      list(stacks, `new: { ${keys} }`);
      expect((await stacks.cloud.json('plan --stack old --no-prune')).diagnostics).toEqual([]);
      expect(await prune(stacks)).toEqual({ ...PRUNED, warnings: ['OTHER_PLAYBOOK_INVALID'] });
      for (const line of ['destroy --prune', 'orphans --plan-destroy clean.yaml'])
        expect((await stacks.runFlat(`${line} --stack old`)).output).toContain(
          'Stack "new" has a playbook that does not',
        );
      await stacks.confirmFlat('apply --stack old --prune');
      expect(await prune(stacks)).toEqual({ ...PRUNED, deletes: 0 });
    },
  );

  test('declares by the playbooks that do load', async () => {
    const stacks = await afterMoving();
    stacks.cloud.writeText('broken.yaml', 'workflow: [');
    list(stacks, 'new: { playbooks: [broken.yaml, new.yaml] }');
    expect(await prune(stacks)).toEqual({ ...HELD, warnings: ['OTHER_PLAYBOOK_INVALID'] });
    stacks.writeWorkflow([topicNamed('mended', 'mended', {}, { enabled: false })], {}, 'broken.yaml');
    await stacks.confirmFlat('apply --all --prune');
    await expectSettled(stacks);
  });

  test('declares nothing at another endpoint, or by a delete step', async () => {
    const [stacks, elsewhere] = [await afterMoving(), await openStacks()];
    stacks.writeWorkflow([JOBS], { defaults: elsewhere.cloud.defaults }, 'new.yaml');
    expect(await prune(stacks)).toEqual(PRUNED);
    stacks.writeWorkflow([{ ...JOBS, action: 'google.pubsub.topics.delete' }], {}, 'new.yaml');
    expect(await prune(stacks)).toEqual(PRUNED);
  });

  test.each([
    [true, PRUNED],
    [false, HELD],
  ])('under a pattern with ephemeral: %s', async (isEphemeral, expected) => {
    const stacks = await afterMoving();
    list(stacks, `"n*": { playbooks: [new.yaml], ephemeral: ${isEphemeral} }`);
    stacks.writeWorkflow([JOBS, topicNamed('own', 'own')], {}, 'new.yaml');
    await stacks.confirmFlat('apply --stack new --target own');
    expect(await prune(stacks)).toEqual(expected);
  });
});
