import { describe, expect, it } from 'vitest';
import { error, firstStep, playbook } from '../support.ts';

describe('provider and action', () => {
  const written = (keys: string, more = '') =>
    playbook(`  - step: p\n    tool: { kind: provider, ${keys} }\n`, '{ which: projects }', more);

  it.each([
    ['action: google.cloudresourcemanager.projects.ensure', 'google'],
    ['provider: google, action: projects.ensure, service: cloudresourcemanager.googleapis.com', 'google'],
    ['action: projects.ensure, service: cloudresourcemanager.googleapis.com', 'google'],
    ['action: "google.cloudresourcemanager.{{ workload.which }}.ensure"', 'google'],
    ['action: yandex.vpc.network.ensure', 'yandex'],
  ])('%s', async (keys, provider) => {
    expect((await firstStep(written(keys))).provider).toBe(provider);
  });

  it("the action's provider wins over that of defaults", async () => {
    expect(
      (await firstStep(written('action: yandex.vpc.network.ensure', 'defaults: { provider: google }\n'))).provider,
    ).toBe('yandex');
    expect(
      (
        await firstStep(
          written(
            'action: projects.ensure, service: cloudresourcemanager.googleapis.com',
            'defaults: { provider: google }\n',
          ),
        )
      ).provider,
    ).toBe('google');
  });

  it.each([
    ['provider: google', 'MISSING_KEY: The tool of step "p" lacks the key "action"'],
    ['action: projects.ensure', 'MISSING_KEY: The tool of step "p" lacks the key "provider"'],
    [
      'provider: google, action: projects.ensure',
      'did you mean "google.cloudresourcemanager.projects.ensure"? The short form needs',
    ],
    [
      'action: google.cloudresourcemanager.projects.ensrue',
      'did you mean "google.cloudresourcemanager.projects.ensure"?',
    ],
    [
      'provider: google, action: project.ensure, service: cloudresourcemanager.googleapis.com',
      'did you mean "google.cloudresourcemanager.projects.ensure"?',
    ],
    ['action: google.cloudresourcemanager.projects.make_sure_that_it_exists_there', 'of this kind end in: ensure'],
    ['action: google.cloudresourcemanager.projects.create', '(the actions of this kind end in: ensure'],
    ['action: google.cloudresourcemanager.projects', '(the actions of this kind end in: ensure'],
    [
      'action: google.cloudresourcemanager.project.create',
      'did you mean the kind "google.cloudresourcemanager.projects"? Its actions end in: ensure',
    ],
    ['provider: google, action: yandex.vpc.network.ensure', 'UNKNOWN_ACTION: google has no action'],
    ['provider: gogle, action: a.b', 'UNKNOWN_PROVIDER: There is no provider "gogle". (did you mean "google"?)'],
    ['provider: aws, action: a.b', 'PROVIDER_NOT_IMPLEMENTED'],
    ['action: azure.x.y.ensure', 'PROVIDER_NOT_IMPLEMENTED'],
    ['provider: [google], action: a.b', 'INVALID_VALUE: provider must be a string'],
    ['action: 12', 'INVALID_VALUE: action must be a string'],
  ])('%s: an error', async (keys, expected) => {
    expect(await error(written(keys))).toContain(expected);
  });

  it('a provider without a catalogue is not implemented', async () => {
    expect(await error(written('action: yandex.vpc.network.ensure'), { catalogues: new Map() })).toContain(
      'PROVIDER_NOT_IMPLEMENTED',
    );
  });

  it('yandex has its own keys', async () => {
    const step = await firstStep(
      written(
        'action: yandex.vpc.network.ensure, settings: { folder_id: b1g }, identity: { project: a, owner: b }, logical_id: net, resource_id: enp1',
      ),
    );
    expect(step).toMatchObject({
      settings: { folder_id: 'b1g' },
      identity: { project: 'a', owner: 'b' },
      logicalId: 'net',
      resourceId: 'enp1',
    });
    expect(await error(written('action: yandex.vpc.network.ensure, endpoint: http://x'))).toContain('UNKNOWN_KEY');
  });
});
