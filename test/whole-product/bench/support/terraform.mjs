// The real Terraform, at its defaults, on the 300 resources of ten-projects.mjs, and on the README's service.
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { withSandbox } from '../../../../scripts/tables/terraform/sandbox.mjs';
import { requestsOf } from './emulated.mjs';
import { median, round } from './measure.mjs';
import { placesIn, seedOfProjects } from './playbooks.mjs';
import { REAL_LATENCY_MS, SEED } from './real-stacks.mjs';
import { EACH, LATENCY_MS, PROJECTS, RESOURCES, STACKS } from './ten-projects.mjs';

const SERVICE_ROUNDS = 3;

const configurationOf = (places) => `
locals {
  things = ${JSON.stringify(Object.fromEntries(places.map(({ id, project }) => [id, project])))}
}
resource "google_pubsub_topic" "all" {
  for_each = local.things
  project  = each.value
  name     = each.key
  labels   = { team = "web" }
}
resource "google_storage_bucket" "all" {
  for_each = local.things
  project  = each.value
  name     = each.key
  location = "EU"
  labels   = { team = "web" }
}
resource "google_secret_manager_secret" "all" {
  for_each  = local.things
  project   = each.value
  secret_id = each.key
  labels    = { team = "web" }
  replication {
    auto {}
  }
}
`;

export function terraform(bench) {
  return withTerraform(bench, measureOneFolder);
}

export function terraformFolders(bench) {
  return withTerraform(bench, measureFolders);
}

export function terraformService(bench) {
  return withTerraform(bench, measureService, SEED, 0);
}

/** INFRA_BENCH_TERRAFORM names the folder that has Terraform and its provider: see docs/maintainers/performance.md. */
function withTerraform({ isOther }, measure, seed = seedOfProjects(PROJECTS), latencyMs = LATENCY_MS) {
  const prefix = process.env.INFRA_BENCH_TERRAFORM;
  if (isOther) return Promise.resolve([]);
  if (prefix === undefined) {
    console.error('INFRA_BENCH_TERRAFORM is not set, so Terraform is not measured.');
    return Promise.resolve([]);
  }
  return withSandbox(resolve(prefix), seed, measure, ['--latency', String(latencyMs)]);
}

async function measureOneFolder({ folder, url, terraform }) {
  writeFileSync(join(folder, 'main.tf'), configurationOf(placesIn(PROJECTS, EACH)));
  const figureOf = async (name, expected, ...commands) => {
    const start = performance.now();
    let printed = '';
    for (const command of commands) printed = await terraform(...command.split(' '));
    const value = round(performance.now() - start, 0);
    if (!printed.includes(expected)) throw new Error(`Terraform did not print "${expected}": ${printed.slice(-2000)}`);
    return { name, value, unit: 'ms', note: `${(await requestsOf(url)).total} requests` };
  };
  const [plan, apply] = ['plan -no-color -out=saved', 'apply -no-color saved'];
  return [
    await figureOf("Terraform's plan and apply that create the 300 resources", `${RESOURCES} added`, plan, apply),
    await figureOf("Terraform's plan of the 300 resources", 'No changes.', plan),
  ];
}

async function measureService({ folder, url, terraform, setLatency }) {
  cpSync(new URL('service.tf', import.meta.url), join(folder, 'main.tf'));
  await terraform('apply', '-auto-approve', '-no-color');
  await requestsOf(url);
  setLatency(REAL_LATENCY_MS);
  const times = [];
  while (times.length < SERVICE_ROUNDS) {
    const start = performance.now();
    const printed = await terraform('plan', '-no-color');
    times.push(performance.now() - start);
    if (!printed.includes('No changes.')) throw new Error(`Terraform's plan is not clean: ${printed.slice(-2000)}`);
  }
  const name = `Terraform's clean plan of the README's service, at ${REAL_LATENCY_MS} ms a request`;
  const note = `${round((await requestsOf(url)).total / SERVICE_ROUNDS, 0)} requests`;
  return [{ name, value: round(median(times), 0), unit: 'ms', note }];
}

/** A folder for each stack, two at once, as a script or Terragrunt would run them. `init` is not timed. */
async function measureFolders({ folder, url, terraform }) {
  for (const [stack, places] of STACKS) {
    mkdirSync(join(folder, stack));
    for (const name of ['provider.tf.json', '.terraform.lock.hcl', '.terraform'])
      cpSync(join(folder, name), join(folder, stack, name), { recursive: true });
    writeFileSync(join(folder, stack, 'main.tf'), configurationOf(places));
  }
  const inEachFolder = (expected, ...words) => {
    const waiting = STACKS.keys();
    const work = async () => {
      for (const stack of waiting) {
        const printed = await terraform(`-chdir=${stack}`, ...words, '-no-color');
        if (!printed.includes(expected)) throw new Error(`Terraform did not print "${expected}" in ${stack}`);
      }
    };
    return Promise.all([work(), work()]);
  };
  await inEachFolder(`${RESOURCES / STACKS.size} added`, 'apply', '-auto-approve');
  await requestsOf(url);
  const start = performance.now();
  await inEachFolder('No changes.', 'plan');
  const value = round(performance.now() - start, 0);
  const name = "Terraform's plans of the 300 resources in 20 folders, two at once";
  return [{ name, value, unit: 'ms', note: `${(await requestsOf(url)).total} requests` }];
}
