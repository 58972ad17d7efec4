import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { jobThatHas } from '../../../../src/core/log/job-notes.ts';
import { CONFIG, openCompany, playbook, RULES } from '../../../support/ci/company.ts';
import { type CiEvent, FORGES } from '../../../support/ci/forge.ts';
import { openNightsOf, readable } from '../../../support/ci/nights.ts';
import { edit } from '../../../support/ci/repository.ts';
import { ON_GOOGLE, ON_YANDEX } from '../../../support/scenes/unclosed-bucket.ts';

const SITE = `  - step: site
    action: google.storage.buckets.ensure
    options: { predefinedAcl: publicRead }
    input: { name: "acme-{{ infra.stack }}", location: EU }
outputs: { release: "{{ steps.topic.resource.labels.release }}" }
`;

test.each(FORGES)('%s: the jobs pass, and their comments name the open edit', async (kind) => {
  const { forge, pull, cwd, ci, comment, release } = await openCompany({ 'cart.yaml': playbook('cart', SITE) }, kind);
  const job = (verb: string, name: string, base: string, event?: CiEvent) =>
    ci(`${verb} --name ${name} -- --env ${name} ${RULES} --changed-from ${base}`, event);
  release('cart.yaml');
  edit(cwd, 'cart.yaml', 'publicRead', 'private');
  for (const name of ['dev', 'prod']) expect(await job('plan', name, '.infra-base')).toMatchObject({ code: 0 });
  expect(readable(comment())).toMatch(/### .*1 open edit.*options\.predefinedAcl.*applies the digest/s);

  const merge = forge.merge(pull);
  for (const name of ['dev', 'prod']) {
    const { code, output } = await job('apply', name, '.infra-rules', merge);
    expect([code, output]).toEqual([0, expect.stringContaining('That blocks nothing, so the job passes.')]);
    expect(output).not.toContain('Held, and not removed');
    expect(readable(pull.comments.at(-1)?.body)).toMatch(
      new RegExp(`^<!-- infra apply done: ${name} -->.*not every edit.*site \\(options\\.predefinedAcl\\)`, 's'),
    );
  }
  const rows = readFileSync(join(cwd, '.infra/eventlog.jsonl'), 'utf8')
    .trimEnd()
    .split('\n')
    .map((row) => JSON.parse(row));
  expect(rows.flatMap((row) => jobThatHas('succeeded', row) ?? [])).toHaveLength(2);
});

test("a preview's job passes, and its comment names the open edit", async () => {
  const config = `${CONFIG}  "pr-*": { playbooks: [cart.yaml], ephemeral: true }\n`;
  const { pull, cwd, ci } = await openCompany({ 'infra.yaml': config, 'cart.yaml': playbook('cart', SITE) });
  const preview = () => ci('preview -- --rules-from .infra-rules/infra.yaml');
  expect(await preview()).toMatchObject({ code: 0 });
  edit(cwd, 'cart.yaml', 'publicRead', 'private');
  expect(await preview()).toMatchObject({ code: 0 });
  expect(readable(pull.comments.at(-1)?.body)).toMatch(/`pr-1` is at commit.*1 open edit.*options\.predefinedAcl/s);
});

test('a comment that is cut to fit still names the open edit', async () => {
  const { cwd, plan, comment } = await openCompany({ 'cart.yaml': playbook('cart', SITE) });
  const topics = Array.from({ length: 500 }, (_, at) => {
    const name = `topic-${at}-${'x'.repeat(150)}`;
    return `  - { step: ${name.slice(0, 60).replaceAll('-', '_')}, action: google.pubsub.topics.ensure, input: { name: ${name} } }\n`;
  });
  edit(cwd, 'cart.yaml', 'workflow:\n', `workflow:\n${topics.join('')}`);
  edit(cwd, 'cart.yaml', 'publicRead', 'private');
  expect(await plan()).toMatchObject({ code: 0 });
  expect(readable(comment())).toMatch(/cut to fit.*1 open edit.*does not send: \S*site \(options\.predefinedAcl\)/s);
});

describe.each([ON_GOOGLE, ON_YANDEX])('on $name', (scene) => {
  const opened = scene.opening();

  test('the nightly issue tells an open edit once, and tells its end', async () => {
    const cloud = await opened();
    const { night, forge } = await openNightsOf('github', cloud, 'playbook.yaml');
    scene.writeSite(cloud, { isEdited: true });
    expect(await night()).toEqual({ code: 0, told: [] });
    await cloud.converge();
    const { told } = await night();
    expect(told).toEqual([expect.stringContaining(scene.path)]);
    expect(told[0]).toContain('infra adopt');
    expect(await night()).toEqual({ code: 0, told: [] });

    scene.writeSite(cloud, { isEdited: true, keys: { protect: true } });
    await cloud.converge();
    expect(await night()).toEqual({ code: 0, told: [] });

    await cloud.confirm('adopt playbook.yaml --target site');
    expect(await night()).toEqual({ code: 0, told: [expect.stringContaining('Open edits that have ended')] });
    expect(forge.issues).toMatchObject([{ isOpen: false }]);
  });

  test('under --unapplied, a recorded one is one finding', async () => {
    const cloud = await opened();
    const { night } = await openNightsOf('github', cloud, 'playbook.yaml --unapplied');
    scene.writeSite(cloud, { isEdited: true });
    await cloud.converge();
    expect((await night()).told).toEqual([expect.stringMatching(/Drift: 1 open edit(\.|, \d details)/)]);
  });
});
