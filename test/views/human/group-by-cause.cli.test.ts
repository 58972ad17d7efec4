import { describe, expect, test } from 'vitest';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import type { AnyCloud } from '../../support/cloud/any-cloud.ts';
import { type Cloud, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { enable, google, project } from '../../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../../support/cloud/resources.ts';
import { topic, write } from '../../support/scenes/shop-topics.ts';
import { declareServices, openYcWithKnobs } from '../../support/yandex-services/steps.ts';
import { appliedStep, PLAIN, reportOf } from '../support/plans.ts';
import { renderApply } from '../support/render.ts';

const timesIn = (text: string, word: string) => text.split(word).length - 1;

async function applyText(cloud: AnyCloud, ...flags: readonly string[]): Promise<string> {
  const digest = await cloud.digestOf('apply playbook.yaml');
  return (await cloud.run(['apply', 'playbook.yaml', '--confirm', digest, ...flags])).stdout;
}

function refuse(cloud: Cloud, id: string, message: string): void {
  const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message } };
  cloud.emulator.addFault({ method: 'PUT', path: `${id}-topic`, action: { kind: 'respond', status: 400, body } });
}

describe('the failures of an apply', () => {
  async function unbilled() {
    const cloud = await openCloudInside();
    const services = ['run', 'secretmanager', 'compute'].map((name) => `${name}.googleapis.com`);
    const steps = [
      project('project', { project_id: 'acme-shop', parent: ORG }),
      enable('apis', { services }),
      google('secret', 'secretmanager.secrets.ensure', { name: 'key', replication: { automatic: {} } }),
      google('network', 'compute.networks.ensure', { name: 'main' }),
    ];
    cloud.write({ steps, defaults: { project: 'acme-shop' } });
    return cloud;
  }

  test('of one request are one error, with all the steps that they block', async () => {
    const cloud = await unbilled();
    const text = await applyText(cloud);
    expect(timesIn(text, 'error[')).toBe(1);
    expect(text).toMatch(/! apis +failed +3 steps/);
    expect(text).toMatch(/It blocks 2 steps \[BLOCKED\]: (secret, network|network, secret)/);
    expect(timesIn(await applyText(cloud, '--format', 'markdown'), 'error[')).toBe(1);
    expect(timesIn(await applyText(cloud, '-v'), 'error[')).toBe(5);
    const { report } = await cloud.converge();
    expect(report.steps.filter(({ diagnostics }) => diagnostics.length > 0)).toHaveLength(5);
  });

  test('that differ only by their own names are one error, and another cause stays apart', async () => {
    const cloud = await openProject();
    const loop = google('topics', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/{{ iter.id }}-topic` });
    write(
      cloud,
      { ...loop, loop: { in: ['red', 'blue', 'green', 'grey'], iterator: 'id' } },
      topic('last', ['topics']),
    );
    for (const id of ['red', 'blue']) refuse(cloud, id, `No room for ${id}-topic.`);
    refuse(cloud, 'green', 'The label is wrong.');
    const text = await applyText(cloud);
    expect([timesIn(text, 'No room'), timesIn(text, 'The label is wrong')]).toEqual([1, 1]);
    expect(text).toMatch(/! topics +failed +2 steps\n +blue, red\n/);
    expect(text).toMatch(/! topics\[green\] +failed/);
    expect(timesIn(text, 'It blocks 1 step')).toBe(1);
  });

  test('that are still running are told once for each operation', () => {
    const running = (address: string, operation: string) =>
      appliedStep('pending', {
        address,
        operation,
        diagnostics: [diagnostic('OPERATION_PENDING', 'It runs on.', { operation })],
      });
    const text = renderApply(reportOf([running('a', 'one'), running('b', 'one'), running('c', 'two')]), PLAIN);
    expect([timesIn(text, 'operation: one'), timesIn(text, 'operation: two')]).toEqual([1, 1]);
    expect(text).toMatch(/\? 2 steps +still running\n +a, b\n/);
  });
});

test('an interrupted apply says once why its steps were not started', () => {
  const why = diagnostic('INTERRUPTED', 'the run was interrupted: nothing new was started.', { severity: 'note' });
  const steps = ['a', 'b', 'c'].map((address) => appliedStep('skipped', { address, diagnostics: [{ ...why }] }));
  const text = renderApply(reportOf(steps), PLAIN);
  expect(timesIn(text, 'the run was interrupted')).toBe(1);
  expect(text.match(/^ {2}\+ [abc] +not started/gm)).toHaveLength(3);
  expect(text).not.toContain('?');
});

test('the destroy of a NoETL playbook warns once of all the APIs that it disables, and names each', async () => {
  const cloud = await openProject();
  const services = ['tasks', 'trace', 'profiler'].map((name) => `cloud${name}.googleapis.com`);
  write(cloud, enable('apis', { project_id: PROJECT.replace('projects/', ''), services }));
  await cloud.applied();
  cloud.switchToNoetl();
  const { stdout, stderr } = await cloud.run(['destroy', 'playbook.yaml']);
  expect([stdout, stderr].map((text) => timesIn(text, '[STOPS_WORKLOADS]'))).toEqual([1, 1]);
  for (const service of services) expect(stdout.slice(stdout.indexOf('Restarts, stops'))).toContain(service);
});

test('the parts of a step that an apply has not started share a row', () => {
  const why = diagnostic('INTERRUPTED', 'the run was interrupted: nothing new was started.', { severity: 'note' });
  const steps = ['a', 'b'].map((id) => appliedStep('skipped', { address: `loop[${id}]`, diagnostics: [{ ...why }] }));
  expect(renderApply(reportOf(steps), PLAIN).match(/^ {2}\+ loop.*/gm)).toEqual([
    expect.stringMatching(/loop +not started +2 /),
  ]);
});

test('uncertain writes that each need a command of their own stay apart', async () => {
  const cloud = await openYcWithKnobs();
  const accounts = ['web', 'jobs', 'mail'].map((name) => [name, ['iam.service_account', { name: `shop-${name}` }]]);
  declareServices(cloud, Object.fromEntries(accounts));
  cloud.fake.addFaults({ match: 'iam service-account create', action: { kind: 'fail', failure: 'permission_denied' } });
  const text = await applyText(cloud);
  expect(text.match(/--abandon \w+/g)).toEqual(['--abandon jobs', '--abandon mail', '--abandon web']);
});
