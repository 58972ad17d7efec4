// Applies fixtures/terraform/NAME/main.tf to an empty emulator, and keeps Terraform's state and the emulator's world.
//   micromamba create -p PREFIX -c conda-forge terraform=1.11.2 terraform-provider-google=7.33.0
//   npm run build && node scripts/tables/terraform/fixtures.mjs PREFIX landing-zone web-service
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { withSandbox } from './sandbox.mjs';

const SEED = {
  organizations: [{ id: '123456789012', displayName: 'acme.example' }],
  billingAccounts: [{ id: '0A1B2C-3D4E5F-6A7B8C', parent: 'organizations/123456789012' }],
};

const [prefix, ...names] = process.argv.slice(2);
for (const name of names) {
  const fixture = (file) => new URL(`../../../fixtures/terraform/${name}/${file}`, import.meta.url);
  await withSandbox(resolve(prefix), SEED, async ({ folder, url, terraform, stopEmulator }) => {
    await fetch(`${url}/_emulator/knobs`, { method: 'POST', body: JSON.stringify({ strictWorkloads: true }) });
    copyFileSync(fixture('main.tf'), join(folder, 'main.tf'));
    await terraform('apply', '-auto-approve', '-no-color', '-parallelism=30');
    await stopEmulator();
    for (const file of ['terraform.tfstate', 'world.json'])
      writeFileSync(fixture(file), `${JSON.stringify(JSON.parse(readFileSync(join(folder, file), 'utf8')))}\n`);
  });
}
