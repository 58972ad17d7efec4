// The real Terraform, at its defaults, on the 300 resources of ten-projects.mjs.
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { withSandbox } from '../../../scripts/terraform/sandbox.mjs';
import { requestsOf } from './emulated.mjs';
import { round } from './measure.mjs';
import { seedOfProjects } from './playbooks.mjs';
import { EACH, LATENCY_MS, PROJECTS, RESOURCES } from './ten-projects.mjs';

const CONFIGURATION = `
locals {
  things = merge([for project in ${JSON.stringify(PROJECTS)} : { for n in range(${EACH}) : "\${project}-thing-\${n}" => project }]...)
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

/** INFRA_BENCH_TERRAFORM names the folder that has Terraform and its provider: see docs/performance.md. */
export function terraform({ isOther }) {
  const prefix = process.env.INFRA_BENCH_TERRAFORM;
  if (isOther) return Promise.resolve([]);
  if (prefix === undefined) {
    console.error('INFRA_BENCH_TERRAFORM is not set, so Terraform is not measured.');
    return Promise.resolve([]);
  }
  return withSandbox(resolve(prefix), seedOfProjects(PROJECTS), measure, ['--latency', String(LATENCY_MS)]);
}

async function measure({ folder, url, terraform }) {
  writeFileSync(join(folder, 'main.tf'), CONFIGURATION);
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
