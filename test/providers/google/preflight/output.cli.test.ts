import { describe, expect, it } from 'vitest';
import type { PlanDocument } from '../../../support/cloud/contract.ts';
import { copyFixture, selectionOf } from '../../../support/cloud/fixtures.ts';
import { expectExit, linesOf, ORG } from '../../../support/cloud/google.ts';
import { folder } from '../../../support/cloud/playbooks.ts';
import { openYcCloudInside } from '../../../support/cloud/yandex.ts';
import { infraInside, runInfra } from '../../../support/program/cli-host.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { openAs, topic } from './support/preflight.ts';

async function lacking() {
  const cloud = await openAs({ lacks: ['pubsub.topics.create'] });
  cloud.declare([topic('audit'), folder('team', { parent: ORG, display_name: 'team' })]);
  return cloud;
}

describe('the answers', () => {
  it.each(['human', 'markdown', 'github', 'sarif', 'junit', 'html'])('show in the format %s', async (format) => {
    const ended = await (await lacking()).run(['plan', 'playbook.yaml', '--preflight', '--format', format]);
    expectExit(ended, 4);
    const shown = ended.stdout.replace(/\\|<\/span>/g, '');
    expect(shown).toContain('preflight: no, missing pubsub.topics.create (roles/pubsub.editor)');
    expect(shown).toContain('preflight: yes');
    expect(shown).toContain('PREFLIGHT_REFUSED');
  });

  it('are in the events of the steps, each sent once and before the summary', async () => {
    const { stdout } = await (await lacking()).run(['plan', 'playbook.yaml', '--preflight', '--format', 'ndjson']);
    const events = linesOf(stdout).map((line) => JSON.parse(line));
    expect(events.filter(({ type }) => /^(step_planned|plan_summary)$/.test(type))).toMatchObject([
      { step: { preflight: { answer: 'no' } } },
      { step: { preflight: { answer: 'yes' } } },
      { type: 'plan_summary' },
    ]);
  });

  it('are asked again by the command that the plan prints', async () => {
    const { stdout } = await (await lacking()).run(['plan', 'playbook.yaml', '--preflight']);
    expect(stdout).toMatch(/infra apply --preflight --confirm [0-9a-f]{64}/);
  });

  it('keep apply on a terminal from asking', async () => {
    const cloud = await lacking();
    const options = { cwd: cloud.folder, env: cloud.env(), tty: true, answers: ['yes'] };
    const { code, host } = await runInfra(['apply', 'playbook.yaml', '--preflight'], options);
    expect([code, host.questions, cloud.writes]).toEqual([4, [], []]);
  });

  it("are can't tell on Yandex Cloud", async () => {
    const cloud = await openYcCloudInside();
    const { code, plan } = await cloud.plan('--preflight');
    expect([code, ...new Set(plan.steps.map(({ preflight }) => preflight?.answer))]).toEqual([0, 'unknown']);
    expect(plan.steps[0]?.diagnostics.at(-1)?.detail).toBe(
      'The provider yandex has no way to test a write beforehand.',
    );
  });

  it('let adopt go on, because it writes to no cloud', async () => {
    const cloud = await lacking();
    cloud.declare([folder('media', { parent: ORG, display_name: 'media' })]);
    const { digest } = await cloud.json('adopt', 'playbook.yaml', '--preflight');
    expectExit(await cloud.run(['adopt', 'playbook.yaml', '--preflight', '--confirm', digest]), 0);
  });
});

describe('the example playbooks on the emulator', () => {
  it.each(['org-foundation', 'landing-zone', 'identities-and-tags', 'web-service'])(
    '%s gets a yes for each write',
    async (name) => {
      const cwd = temporaryFolder();
      copyFixture(name, cwd);
      const argv = ['plan', selectionOf(name), '--emulator', '--preflight', '--format', 'json'];
      const { stdout } = await infraInside(argv, { cwd });
      const { steps }: PlanDocument = JSON.parse(stdout);
      const writes = steps.filter(({ change, held }) => change === 'create' && held === null);
      expect(writes.length).toBeGreaterThan(5);
      const others = writes.filter(({ preflight }) => preflight?.answer !== 'yes');
      expect(others.map(({ address, diagnostics }) => [address, diagnostics.at(-1)?.detail])).toEqual([]);
    },
  );
});
