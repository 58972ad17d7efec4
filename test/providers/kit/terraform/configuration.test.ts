import { expect, test } from 'vitest';
import type { JsonObject } from '../../../../src/core/values/value.ts';
import { Configuration } from '../../../../src/providers/kit/terraform/configuration.ts';
import { inModule, instanceAt, planOf, shown } from '../../../support/scenes/terraform-plans.ts';

const refs = (...references: string[]) => ({ references });
const INNER = 'module.net.google_network.vpc';
const USER = 'google_project.app["b"]';

/** Two folders, a project for each, and a module that is given the first folder. `block` adds to the projects' block. */
function configured(block: JsonObject = {}) {
  const module = {
    resources: [{ address: 'google_network.vpc', expressions: { parent: refs('var.parent') } }],
    outputs: { id: { expression: refs('google_network.vpc.id', 'google_network.vpc') } },
  };
  const net = {
    module,
    expressions: { parent: refs('google_folder.team["a"].name') },
    depends_on: ['google_project.app'],
  };
  const variables = { project: {}, zone: { sensitive: true } };
  const expressions = { project: refs('var.project'), region: { constant_value: 'eu' }, zone: refs('var.zone') };
  const document = planOf(
    {
      resources: ['google_folder.team', 'google_project.app'].flatMap((one) => [shown(one, 'a'), shown(one, 'b')]),
      child_modules: [inModule('module.net', [shown('google_network.vpc')])],
    },
    {
      variables: { project: { value: 'acme' }, zone: { value: 'hidden' } },
      configuration: {
        provider_config: { google: { expressions } },
        root_module: { variables, module_calls: { net }, resources: [{ address: 'google_project.app', ...block }] },
      },
    },
  );
  return { configuration: new Configuration(document), at: (address: string) => instanceAt(document, address) };
}

test.each([
  [
    USER,
    ['google_folder.team["a"].name', 'google_folder.team["a"]', 'google_folder.team'],
    'google_folder.team["a"] name',
  ],
  [USER, ['google_folder.team', 'each.key'], 'google_folder.team["b"] '],
  [USER, ['each.value.name', 'each.value'], 'google_folder.team["b"] name'],
  [USER, ['module.net.id', 'module.net'], `${INNER} id`],
  [INNER, ['var.parent'], 'google_folder.team["a"] name'],
  [USER, ['local.parent'], null],
  [USER, ['google_folder.team'], null],
])('in %s, %j leads to %s', (address, references, target) => {
  const { configuration, at } = configured({ for_each_expression: refs('google_folder.team') });
  const targets = configuration.targetsOf({ references }, at(address));
  expect(targets.map((one) => one && `${one.instance.address} ${one.attribute}`)).toEqual([target]);
});

test("a resource depends on what it refers to, and on each instance that its own or its module's depends_on names", () => {
  const { configuration, at } = configured({ depends_on: ['module.net'] });
  const addressesOf = (user: string) =>
    configuration.dependenciesOf(at(user)).map((all) => all.map(({ address }) => address));
  expect(addressesOf(INNER)).toEqual([['google_project.app["a"]', USER], ['google_folder.team["a"]']]);
  expect(addressesOf(USER)).toEqual([[INNER]]);
});

test("a provider's setting is a literal, or a variable that is not sensitive", () => {
  const { configuration, at } = configured();
  const settings = ['project', 'region', 'zone'].map((key) => configuration.providerSetting(at(USER), key));
  expect(settings).toEqual(['acme', 'eu', null]);
});
