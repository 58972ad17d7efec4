// Applies fixtures/terraform/NAME/main.tf to an empty emulator, and keeps Terraform's state and the emulator's world.
//   micromamba create -p PREFIX -c conda-forge terraform=1.11.2 terraform-provider-google=7.33.0
//   npm run build && node scripts/tables/terraform/fixtures.mjs PREFIX landing-zone web-service
import { copyFileSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { commandLine, refuse } from '../inputs.mjs';
import { withSandbox } from './sandbox.mjs';

const FIXTURES = new URL('../../../fixtures/terraform/', import.meta.url);
const SEED = {
  organizations: [{ id: '123456789012', displayName: 'acme.example' }],
  billingAccounts: [{ id: '0A1B2C-3D4E5F-6A7B8C', parent: 'organizations/123456789012' }],
};

const known = readdirSync(FIXTURES).filter((name) => existsSync(new URL(`${name}/main.tf`, FIXTURES)));
const usage = `node scripts/tables/terraform/fixtures.mjs <Terraform prefix> <${known.join(' | ')}>...`;
const [prefix, ...names] = commandLine(usage, { least: 2, most: Infinity }).positionals;
for (const name of names) if (!known.includes(name)) refuse(`${name} is no fixture. Name one of ${known.join(', ')}.`);
for (const name of names) {
  const fixture = (file) => new URL(`${name}/${file}`, FIXTURES);
  await withSandbox(resolve(prefix), SEED, async ({ folder, url, terraform, stopEmulator }) => {
    await fetch(`${url}/_emulator/knobs`, { method: 'POST', body: JSON.stringify({ strictWorkloads: true }) });
    copyFileSync(fixture('main.tf'), join(folder, 'main.tf'));
    await terraform('apply', '-auto-approve', '-no-color', '-parallelism=30');
    await stopEmulator();
    for (const file of ['terraform.tfstate', 'world.json'])
      writeFileSync(fixture(file), `${JSON.stringify(JSON.parse(readFileSync(join(folder, file), 'utf8')))}\n`);
  });
}
