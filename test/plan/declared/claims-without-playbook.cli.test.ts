import { describe, expect, it } from 'vitest';
import { type Cloud, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { owned } from '../../support/cloud/ownership.ts';
import { folder, grant, type Step } from '../../support/cloud/playbooks.ts';
import { BOTH, cleanUp, unanswered, viewer, write } from '../support/two-playbooks.ts';

async function ownedUrns(cloud: Cloud): Promise<string> {
  return JSON.stringify((await owned(cloud)).document);
}

describe('a claim that no playbook covers', () => {
  it('is listed after its playbook was renamed, outlives --prune, and goes by the printed command', async () => {
    const cloud = await openCloudInside();
    write(cloud, 'old', viewer('ops'), viewer('agency'), viewer('web'));
    await cloud.confirm('apply', 'old.yaml');
    cloud.writeText('infra.yaml', BOTH);
    write(cloud, 'shop', viewer('ops'));
    write(cloud, 'blog', viewer('web'));
    for (const verb of ['plan', 'drift', 'destroy']) {
      const found = await unanswered(cloud, verb, 'shop.yaml');
      expect(found).toMatchObject([{ severity: 'warning', detail: expect.stringMatching(/"old".*agency@/) }]);
      expect(found[0]?.detail).not.toMatch(/ops@|web@/);
      expect((await cloud.run([verb, 'shop.yaml'])).stdout).toContain('agency@');
    }
    await cloud.confirm('apply', 'shop.yaml');
    expect((await cloud.run(['plan', 'shop.yaml'])).stdout).toContain('some resources have no playbook');
    expect(await unanswered(cloud, 'plan', 'shop.yaml', '--target', 'ops')).toEqual([]);
    await cloud.confirm('apply', 'shop.yaml', '--prune');
    expect(await ownedUrns(cloud)).toContain('agency@');

    await cleanUp(cloud, (await unanswered(cloud, 'plan', 'shop.yaml', '--stack', 'prod'))[0]);
    expect(await ownedUrns(cloud)).toMatch(/^(?!.*agency@)(?=.*ops@)(?=.*web@)/);
    expect(await unanswered(cloud, 'plan', 'shop.yaml')).toEqual([]);
  });

  it('is only a note without a list of playbooks, and a protected one gets no command that would fail', async () => {
    const cloud = await openCloudInside();
    write(cloud, 'shop', viewer('ops'));
    write(cloud, 'blog', viewer('ops'), folder('media', { parent: ORG, display_name: 'media' }));
    await cloud.confirm('apply', 'blog.yaml');
    const [found] = await unanswered(cloud, 'plan', 'shop.yaml');
    expect(found).toMatchObject({ severity: 'note', hint: expect.stringContaining('protect: false') });
    expect(found?.hint).not.toContain('orphans');
  });

  it('gets no deleting command if it may be of another repository', async () => {
    const cloud = await openCloudInside();
    write(cloud, 'theirs', viewer('agency'));
    await cloud.confirm('apply', 'theirs.yaml');
    write(cloud, 'shop', viewer('ops'));
    const [found] = await unanswered(cloud, 'plan', 'shop.yaml');
    expect(found?.detail).toMatch(/^Another repository/);
    expect(found?.hint).not.toMatch(/orphans|destroy|prune/);
  });

  it("is not taken for a renamed playbook's because both have the example of init", async () => {
    const cloud = await openCloudInside();
    write(cloud, 'main-0a0a0a', viewer('example'), viewer('agency'));
    await cloud.confirm('apply', 'main-0a0a0a.yaml');
    write(cloud, 'main-1b1b1b', viewer('example'));
    const [found] = await unanswered(cloud, 'plan', 'main-1b1b1b.yaml');
    expect(found?.detail).toMatch(/^Another repository.*agency@/);
    expect(found?.hint).not.toMatch(/orphans|destroy|prune/);
  });

  const teams = (...names: readonly string[]): Step => ({
    ...grant(
      'teams',
      { organization: ORG, role: 'roles/viewer', member: 'group:{{ iter.team }}@acme.example' },
      { stack: 'team-{{ iter.team }}' },
    ),
    loop: { in: names, iterator: 'team' },
  });

  it.each([
    ['an element has left', [teams('web')], 'playbooks: [shop.yaml]'],
    ['the loop is empty', [teams()], 'playbooks: [shop.yaml]'],
    ['infra.yaml has stacks', [teams('web', 'ops')], "playbooks: [shop.yaml]\nstacks: { 'team-*': {}, prod: {} }"],
  ])('is listed in the stack of a loop element when %s', async (_, steps, config) => {
    const cloud = await openCloudInside();
    write(cloud, 'shop', teams('agency', 'web'));
    await cloud.confirm('apply', 'shop.yaml');
    cloud.writeText('infra.yaml', config);
    write(cloud, 'shop', ...steps);
    const found = (await unanswered(cloud, 'plan', 'shop.yaml')).find(({ detail }) => detail.includes('team-agency'));
    await cleanUp(cloud, found);
    expect(await ownedUrns(cloud)).toMatch(/^(?!.*agency@)(?=.*web@)/);
  });

  it('is listed in the stack of a removed step that was applied on its own', async () => {
    const cloud = await openCloudInside();
    write(cloud, 'shop', viewer('ops'));
    await cloud.confirm('apply', 'shop.yaml');
    write(cloud, 'shop', viewer('ops'), viewer('audit', { stack: 'security' }));
    await cloud.confirm('apply', 'shop.yaml');
    write(cloud, 'shop', viewer('ops'));
    const found = await unanswered(cloud, 'destroy', 'shop.yaml');
    expect(found).toMatchObject([{ detail: expect.stringMatching(/"security".*audit@/) }]);
    await cleanUp(cloud, found[0]);
    expect(await ownedUrns(cloud)).not.toContain('audit@');
  });

  it('is not one of a stack that infra.yaml lists, although one run applied both', async () => {
    const cloud = await openCloudInside();
    const stack = (name: string) => `  ${name}: { playbooks: [playbook.yaml], workload: [${name}.yaml] }`;
    cloud.writeText('infra.yaml', ['stacks:', stack('dev'), stack('prod')].join('\n'));
    cloud.writeText('dev.yaml', 'teams: [testers]');
    cloud.writeText('prod.yaml', 'teams: [ops]');
    const step = { ...viewer('{{ iter.team }}'), step: 'team', loop: { in: '{{ workload.teams }}', iterator: 'team' } };
    cloud.write({ workload: { teams: [] }, steps: [step] });
    await cloud.confirm('apply', '--all');
    cloud.writeText('dev.yaml', 'teams: []');
    for (const selection of ['--stack', '--stacks'])
      expect(await unanswered(cloud, 'plan', selection, 'dev', '--prune')).toEqual([]);
  });

  it('is not one of the same playbook in another stack', async () => {
    const cloud = await openCloudInside();
    cloud.write({ steps: [viewer('debug')] });
    await cloud.confirm('apply', 'playbook.yaml', '--stack', 'dev');
    cloud.write({ steps: [viewer('ops')] });
    await cloud.confirm('apply', 'playbook.yaml', '--stack', 'prod');
    expect(await unanswered(cloud, 'plan', 'playbook.yaml', '--stack', 'prod')).toEqual([]);
  });
});
