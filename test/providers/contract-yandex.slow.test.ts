import type { ValueObject } from '../../src/core/values/value.ts';
import { BASIC_KINDS } from '../../src/providers/yandex/actions.ts';
import { House } from '../support/in-memory/house.ts';
import { playbookOf, type StepOverrides, stepOf } from '../support/in-memory/playbooks.ts';
import { providerContract } from './support/provider.contract.ts';
import { cloudOf } from './yandex/support/cloud.ts';
import { providersOn } from './yandex/support/house.ts';
import { FOLDER, gateway } from './yandex/support/steps.ts';

const TOOL = {
  provider: 'yandex',
  stack: 'gateway',
  settings: { folder_id: FOLDER },
  identity: { project: 'acme', owner: 'platform' },
};

/** The steps of the gateway that an input depends on, directly or not. */
function neededBy(input: ValueObject): readonly string[] {
  return gateway()
    .filter(({ address }) => Object.values(input).includes(address))
    .flatMap((step) => [step.address, ...neededBy(step.input)]);
}

for (const { service, kind } of BASIC_KINDS)
  providerContract(`Yandex ${kind}`, async () => {
    const cloud = await cloudOf();
    const providers = providersOn(cloud);
    const command = [service, kind.replaceAll('_', '-')];
    const action = `yandex.${service}.${kind}`;
    const input = gateway().find((step) => step.action === `${action}.ensure`)?.input ?? {};
    const name = String(input['name']);
    const needs = gateway()
      .filter(({ address }) => neededBy(input).includes(address))
      .map((step) => stepOf(step.address, step.action, step.input, TOOL));
    const ensure = (overrides?: StepOverrides) => stepOf('it', `${action}.ensure`, input, { ...TOOL, ...overrides });
    if (needs.length > 0) await new House(providers).applied(playbookOf(needs));
    return {
      providers,
      needs,
      ensure,
      ensureOther: () => stepOf('it', `${action}.ensure`, { ...input, name: 'renamed' }, TOOL),
      remove: () => stepOf('drop', `${action}.delete`, {}, { ...TOOL, logicalId: 'it' }),
      list: () => ({ step: stepOf('all', `${action}.list`, {}, TOOL), names: name }),
      changeOutside: async () => {
        await cloud.runner.run(
          [...command, 'update', '--name', name, '--new-name', 'other', '--folder-id', FOLDER],
          20,
        );
      },
      makeOutside: async () => {
        await new House(providers).applied(playbookOf([...needs, ensure()]));
      },
      forbid: () =>
        cloud.fake.addFaults({ match: command.join(' '), action: { kind: 'fail', failure: 'permission_denied' } }),
      close: () => cloud.provider.close(),
    };
  });
