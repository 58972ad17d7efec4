// The scenarios in which somebody edits the cloud past infra. The edits read none of infra's tables, so that two builds
// meet the same cloud.
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../build/load-source.ts';
import { loseNextResponse } from './build.mjs';
import { inFolder, PLAYBOOK, stagesOf } from './stages.mjs';

const FIXTURES = [
  'playbooks/common-services',
  'playbooks/identities-and-tags',
  'playbooks/web-service',
  'playbooks/yandex-service',
  'kinds/service-kinds.yaml',
  'released/0.7.0/modules/machine.yaml',
];
const EMULATOR = '.infra/emulator';
const POLICIES = ['--policy', 'infra/baseline'];

export function byHandScenarios() {
  return FIXTURES.map((path) => ({
    name: `by-hand/${path}`,
    run: (build) => inFolder((folder) => editedFixture(build(folder), folder, join(root, 'fixtures', path))),
  }));
}

export function terraformScenarios() {
  const states = join(root, 'fixtures/terraform');
  return readdirSync(states).map((name) => ({
    name: `terraform/${name}`,
    run: (build) => inFolder((folder) => besideState(build(folder), folder, join(states, name))),
  }));
}

async function editedFixture(infra, folder, source) {
  cpSync(source, source.endsWith('.yaml') ? join(folder, PLAYBOOK) : folder, { recursive: true });
  const { record, look, carryOut } = stagesOf(infra, ['--emulator']);
  await look('policies of a create', 'plan', ...POLICIES);
  loseNextResponse();
  await carryOut('create', 'apply');
  if (record.create?.exit !== 0) await carryOut('rest of the create', 'apply');
  const project = lastProject(folder);
  if (project !== undefined) {
    record.import = await infra('import', '--emulator', '--from', project, '--no-short');
    record['short import'] = await infra('import', '--emulator', '--from', project);
  }
  await afterEachEdit(folder, async (edit) => {
    await look(`drift of ${edit}`, 'drift', '--grants', ...POLICIES);
    await look(`adoption of ${edit}`, 'adopt');
    await carryOut(`revert of ${edit}`, 'apply', '--revert');
  });
  return record;
}

/** `source` is a state or plan alone, or a folder with a state and the cloud that it describes. */
async function besideState(infra, folder, source) {
  const hasCloud = !source.endsWith('.json');
  cpSync(hasCloud ? join(source, 'terraform.tfstate') : source, join(folder, 'state.json'));
  const state = ['--from-terraform', 'state.json'];
  const record = {
    import: await infra('import', ...state, '--no-short'),
    'short import': await infra('import', ...state),
  };
  if (!hasCloud) return record;
  mkdirSync(join(folder, EMULATOR), { recursive: true, mode: 0o700 });
  cpSync(join(source, 'world.json'), join(folder, EMULATOR, 'google.json'));
  record['live import'] = await infra('import', ...state, '--emulator', '--live', '--no-short');
  record['short live import'] = await infra('import', ...state, '--emulator', '--live');
  record.orphans = await infra('orphans', '--unmanaged', ...state, '--emulator', '--from', lastProject(folder));
  record.drift = await infra('drift', ...state, '--emulator');
  await afterEachEdit(folder, async (edit) => {
    record[`drift of ${edit}`] = await infra('drift', ...state, '--emulator', '--grants');
  });
  return record;
}

function lastProject(folder) {
  const ids = Object.keys(readJson(join(folder, EMULATOR, 'google.json'))?.projectIds ?? {});
  return ids.map((id) => `projects/${id}`).at(-1);
}

const isChoice = (value) => typeof value === 'string' && /^[A-Z][A-Z\d_]+$/.test(value);
const KEPT = /^(state|status|deleted|kind|type)$|Reads$/;

/** Each edit gives a member's new value, or undefined to remove it. */
const EDITS = {
  'other values': (value, key) => {
    if (typeof value === 'boolean') return !value;
    if (typeof value === 'number') return value + 1;
    if (/^(user|resource)?labels$/i.test(key)) return { ...value, 'by-hand': 'yes' };
    return /^(description|displayName)$/.test(key) ? `${value} by hand` : value;
  },
  'lost values': (value) => (['boolean', 'number'].includes(typeof value) || isChoice(value) ? undefined : value),
};

/** Each edit starts from the same cloud and log. */
async function afterEachEdit(folder, run) {
  const [live, saved] = [join(folder, EMULATOR), join(folder, 'saved')];
  if (!existsSync(live)) return;
  cpSync(live, saved, { recursive: true });
  for (const [name, edit] of Object.entries(EDITS)) {
    cpSync(saved, live, { recursive: true });
    editGoogle(join(live, 'google.json'), edit);
    editYandex(join(live, 'yc.json'), edit);
    await run(name);
    rmSync(live, { recursive: true });
  }
}

/** Also deletes the last resource. */
function editGoogle(file, edit) {
  const state = readJson(file);
  if (state === null) return;
  const resources = Object.fromEntries(Object.entries(state.resources ?? {}).slice(0, -1));
  writeFileSync(file, JSON.stringify({ ...state, revision: 'edited', resources: edited(resources, edit) }));
}

/** The fake `yc` needs every member of its records, so only labels and descriptions change. */
function editYandex(file, edit) {
  const state = readJson(file);
  const ofWords = (value, key) => (['labels', 'description'].includes(key) ? (edit(value, key) ?? value) : value);
  if (state !== null) writeFileSync(file, JSON.stringify(edited(state, ofWords)));
}

function edited(value, edit) {
  if (Array.isArray(value)) return value.map((item) => edited(item, edit));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, member]) => [key, KEPT.test(key) ? member : edit(edited(member, edit), key)]),
  );
}

function readJson(file) {
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : null;
}
