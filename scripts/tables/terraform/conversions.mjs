// Imports Google's conversion fixtures offline, and compares each step that is not held with the expected API body.
// FOLDER is tfplan2cai/testdata/templates of GoogleCloudPlatform/terraform-google-conversion.
//   npm run build && node scripts/tables/terraform/conversions.mjs FOLDER [PREFIX]
// With PREFIX (see fixtures.mjs; add terraform-provider-random), it first plans each X.tf into FOLDER/X.tfplan.json.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parse } from 'yaml';
import { commandLine, namesIn, refuse } from '../inputs.mjs';
import { differences } from './expected-bodies.mjs';
import { planEach } from './plan-folder.mjs';
import { INFRA, requireBuild } from './sandbox.mjs';

const USAGE = 'node scripts/tables/terraform/conversions.mjs <folder of conversion fixtures> [<Terraform prefix>]';
const TEMPLATES = 'tfplan2cai/testdata/templates of GoogleCloudPlatform/terraform-google-conversion';
const PROVIDER = { project: 'foobar', region: 'us-central1' };
const PLACEHOLDERS = {
  'Provider.project': PROVIDER.project,
  'Provider.Project': PROVIDER.project,
  'Project.Number': '1234567890',
  'Project.BillingAccountName': '000AA0-A0B00A-AA00AA',
  OrgID: '12345',
  FolderID: '67890',
};

const [folder, prefix] = commandLine(USAGE, { least: 1, most: 2 }).positionals.map((path) => resolve(path));
if (prefix === undefined) namesIn(folder, /\.tfplan\.json$/, `${TEMPLATES}, and a Terraform prefix if it has no plans`);
else namesIn(folder, /\.tf$/, TEMPLATES);
requireBuild();
const read = (file) =>
  readFileSync(join(folder, file), 'utf8').replace(/\{\{\.([\w.]+)\}\}/g, (all, key) => PLACEHOLDERS[key] ?? all);
const namesWith = (ending) =>
  readdirSync(folder).flatMap((file) => (file.endsWith(ending) ? file.slice(0, -ending.length) : []));

if (prefix !== undefined) {
  const sources = new Map(namesWith('.tf').map((name) => [name, read(`${name}.tf`)]));
  const { plans, refused } = await planEach(prefix, sources, PROVIDER);
  for (const [name, plan] of plans) writeFileSync(join(folder, `${name}.tfplan.json`), JSON.stringify(plan));
  for (const [name, error] of refused) console.log(`no plan     ${name}: ${error}`);
  if (plans.size === 0) refuse(`Terraform could plan nothing in ${folder}. Name ${TEMPLATES}.`);
}

const home = mkdtempSync(join(tmpdir(), 'infra-conversions-'));
const counts = { plans: 0, whole: 0, held: 0, left_out: 0, compared: 0, without_body: 0, differing: 0 };
for (const name of namesWith('.tfplan.json')) measure(name, read(`${name}.tfplan.json`));
rmSync(home, { recursive: true });
console.log(JSON.stringify(counts));
process.exitCode = counts.differing === 0 ? 0 : 1;

function measure(name, input) {
  const say = (word, text) => console.log(`${word.padEnd(11)} ${name}: ${text.replaceAll(`module.${name}.`, '')}`);
  const plan = JSON.parse(input);
  const words = ['import', '--from-terraform', '-', '--format', 'json'];
  const result = JSON.parse(
    spawnSync(process.execPath, [INFRA, ...words], { cwd: home, env: { HOME: home }, input }).stdout,
  );
  counts.plans++;
  if (result.playbook === undefined) {
    const [{ detail }] = result.diagnostics;
    if (!detail.includes('has no resource that a playbook could declare')) throw new Error(`${name}: ${detail}`);
    const resources = (plan.resource_changes ?? []).filter(({ mode }) => mode === 'managed');
    counts.left_out += resources.filter(({ type }) => type.startsWith('google_')).length;
    return say('left out', detail);
  }
  for (const [standing, count] of Object.entries(result.resources)) counts[standing] += count;
  for (const { address, why } of result.held) say('held', `${address}: ${why.join('; ')}`);
  if (result.resources.left_out > 0) say('left out', JSON.stringify(result.left_out));
  const assets = existsSync(join(folder, `${name}.json`)) ? (JSON.parse(read(`${name}.json`)) ?? []) : [];
  for (const step of stepsOf(result.playbook).filter(({ dry_run }) => !dry_run)) {
    const found = differences(step, assets, plan.configuration);
    counts[found === null ? 'without_body' : 'compared']++;
    if (found?.length > 0) counts.differing++;
    if (found === null) say('no body', step.desc);
    for (const line of found ?? []) say('DIFFERS', `${step.desc}: ${line}`);
  }
}

/** A reference to a step's name or link is replaced by the name. */
function stepsOf(playbook) {
  const { workflow } = parse(playbook);
  const nameOf = (all, name) => workflow.find(({ step }) => step === name)?.input.name ?? all;
  return JSON.parse(JSON.stringify(workflow).replace(/\{\{ steps\.(\w+)\.resource\.(?:name|selfLink) \}\}/g, nameOf));
}
