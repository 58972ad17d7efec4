// Plans every X.tf of a folder with the real Terraform, against the emulator.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withSandbox } from './sandbox.mjs';

const braces = (inner) => String.raw`\{(?:[^{}]|${inner})*\}`;
const SETTINGS = String.raw`(terraform|provider "[\w-]+") ${braces(braces(braces(braces(braces('$^')))))}`;
/** A module takes its provider from the root. */
const OWN_PROVIDER = new RegExp(`^ *(${SETTINGS}|provider *= google-beta)`, 'gm');

/**
 * `sources` has each configuration's text by name. All are modules of one plan, because the provider takes seconds to start.
 * Gives each plan by name, or the error with which Terraform refuses the configuration.
 */
export function planEach(prefix, sources, provider) {
  return withSandbox(prefix, { projects: [{ projectId: provider.project }] }, async ({ folder, terraform }) => {
    const write = (name, json) => writeFileSync(join(folder, name), JSON.stringify(json));
    const { google } = JSON.parse(readFileSync(join(folder, 'provider.tf.json'), 'utf8')).provider;
    write('provider.tf.json', { provider: { google: { ...google, ...provider } } });
    for (const [name, text] of sources) {
      mkdirSync(join(folder, name));
      writeFileSync(join(folder, name, 'main.tf'), text.replace(OWN_PROVIDER, ''));
    }
    const refused = new Map();
    const accepted = () => [...sources.keys()].filter((name) => !refused.has(name));
    for (;;) {
      write('main.tf.json', { module: Object.fromEntries(accepted().map((name) => [name, { source: `./${name}` }])) });
      await terraform('init', `-plugin-dir=${join(prefix, 'plugins')}`);
      const failure = await terraform('plan', '-json', '-out=tfplan').then(
        () => null,
        (error) => error,
      );
      if (failure === null) break;
      const errors = errorsIn(failure.stdout).filter(([name]) => sources.has(name));
      if (errors.length === 0) throw failure;
      for (const [name, summary] of errors) refused.set(name, summary);
    }
    const plan = JSON.parse(await terraform('show', '-json', 'tfplan'));
    return { plans: new Map(accepted().map((name) => [name, partOf(plan, name)])), refused };
  });
}

function errorsIn(log) {
  const diagnostics = log.split('\n').flatMap((line) => (line && JSON.parse(line).diagnostic) || []);
  return diagnostics
    .filter(({ severity }) => severity === 'error')
    .map(({ range, summary }) => [range?.filename.split('/')[0], summary]);
}

function partOf(plan, name) {
  const isOwn = ({ address }) => `${address}.`.startsWith(`module.${name}.`);
  const own = (values) => ({ root_module: { child_modules: values?.root_module.child_modules?.filter(isOwn) } });
  const { provider_config, root_module } = plan.configuration;
  return {
    format_version: plan.format_version,
    planned_values: own(plan.planned_values),
    prior_state: { values: own(plan.prior_state?.values) },
    resource_changes: plan.resource_changes.filter(isOwn),
    configuration: { provider_config, root_module: { module_calls: { [name]: root_module.module_calls[name] } } },
  };
}
