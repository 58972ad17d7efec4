import { describe, expect, it } from 'vitest';
import { type Cloud, expectExit, stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps } from '../../support/cloud/resources.ts';
import { app, data, edited, named, service, topic } from '../../support/scenes/unsent-edits.ts';

async function printed(cloud: Cloud, format = 'human'): Promise<string> {
  return (await cloud.run(['plan', 'playbook.yaml', '--format', format])).stdout.replace(/\s+/g, ' ');
}

describe('an edit that the plan sends nothing for', () => {
  it('is shown at its line, without its value, and not as a change of ownership', async () => {
    const cloud = await edited([service([app('web:1')])], [service([app('web:2')])]);
    const [warning] = await named(cloud);
    expect(cloud.readText('playbook.yaml').split('\n')[(warning?.source?.line ?? 0) - 1]).toContain('web:2');
    expect(JSON.stringify(warning)).not.toContain('web:');
    for (const format of ['human', 'markdown']) {
      const text = await printed(cloud, format);
      expect(text).toContain('edited without effect, record the edit in the log');
      expect(text).toContain('is sent only when the resource is created');
    }
  });
});

describe('protection', () => {
  it('holds after protect: true is removed, until protect: false is applied', async () => {
    const cloud = await edited([topic({}, { protect: true })], [topic()]);
    const planned = await cloud.plan('--detailed-exitcode');
    expectExit(planned, 0);
    expect(stepAt(planned.plan, 'it')).toMatchObject({ change: 'none', record: null });
    const text = await printed(cloud);
    expect(text).toContain('The protection holds until protect: false is applied.');
    expect(text).not.toMatch(/Nothing to do|unchanged/);

    await applySteps(cloud, [topic({ labels: { team: 'a' } })]);
    expect(await named(cloud)).toMatchObject([{ code: 'PROTECTION_UNCHANGED', severity: 'warning' }]);
    await applySteps(cloud, [topic({}, { protect: false })]);
    expect(await named(cloud)).toEqual([]);
  });

  it.each([
    ['warning', 'a project', data],
    ['note', 'a topic', topic],
  ])(
    'stays off while a step that has lost protect: false is held, which is a %s for %s',
    async (severity, _kind, step) => {
      const cloud = await edited([step({}, { protect: false })], [step({}, { reconcile: 'report' })]);
      expect(await named(cloud)).toMatchObject([
        { severity, detail: expect.stringContaining('while the step is held') },
      ]);
    },
  );

  it('is not recorded by a held step, and the plan says so', async () => {
    const cloud = await edited([topic()], [topic({}, { protect: true, reconcile: 'report' })]);
    expect(await named(cloud)).toMatchObject([{ detail: expect.stringContaining('protect: true is not recorded') }]);
  });

  it("of another stack is not this step's edit", async () => {
    const cloud = await edited([topic({}, { protect: true })], [topic()]);
    cloud.letStacksShare();
    cloud.write({ steps: [topic()], defaults: { stack: 'dev' } });
    expect(await named(cloud)).toEqual([]);
    await cloud.applied();
    expect(await named(cloud)).toEqual([]);
  });
});

describe('a container that once had protect: true', () => {
  const inside = (tool = {}) =>
    google('inside', 'pubsub.topics.ensure', { name: 'projects/acme-data/topics/audit' }, tool, { depends_on: ['it'] });
  const formerly = () => edited([data({}, { protect: true }), inside()], [data(), inside()]);
  const hints = async (cloud: Cloud, ...flags: readonly string[]) => {
    const { plan } = await cloud.plan(...flags);
    return [...plan.diagnostics, ...plan.steps.flatMap(({ diagnostics }) => diagnostics)]
      .map(({ hint }) => hint)
      .join();
  };

  it('is told the way back to its default', async () => {
    expect(await hints(await formerly())).toContain('A further apply without it brings back the default');
  });

  it('lets a prune delete a resource inside it in the way of the hint', async () => {
    const cloud = await formerly();
    cloud.write({ steps: [data()], defaults: { stack: 'prod' } });
    expect(await hints(cloud, '--prune')).toMatch(
      /To delete it alone, declare it again with protect: false, apply that/,
    );
    await applySteps(cloud, [data(), inside({ protect: false })]);
    cloud.write({ steps: [data()], defaults: { stack: 'prod' } });
    expect((await cloud.plan('--prune')).plan.steps).toContainEqual(
      expect.objectContaining({ change: 'delete', held: null }),
    );
  });

  it('lets a resource inside it be replaced in the way of the hint', async () => {
    const cloud = await formerly();
    expect(await hints(cloud, '--replace', 'inside')).toMatch(
      /is protected.*protect: false in the step inside, and apply that first/,
    );
    await applySteps(cloud, [data(), inside({ protect: false })]);
    expect(stepAt((await cloud.plan('--replace', 'inside')).plan, 'inside').change).toBe('replace');
  });
});
