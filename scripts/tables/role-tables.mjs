// Writes src/providers/google/iam/roles.json: the names of Google's predefined roles, and for each permission that sets
// an IAM policy the roles that have it. Beside it, permissions.json gets the names of all their permissions. The emulator
// gets the roles' names in a file of its own.
//
//   git clone --depth 1 https://github.com/iann0036/iam-dataset
//   node scripts/tables/role-tables.mjs iam-dataset "$(git -C iam-dataset rev-parse HEAD)"
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { commandLine, refuseLossIn } from './inputs.mjs';
import { rolesIn } from './role-files.mjs';

const USAGE = 'node scripts/tables/role-tables.mjs <checkout of iann0036/iam-dataset> <its commit>';
const TABLE = new URL('../../src/providers/google/iam/roles.json', import.meta.url);
const PERMISSIONS = new URL('../../src/providers/google/iam/permissions.json', import.meta.url);
const EMULATORS_NAMES = new URL('../../src/emulator/google/iam/role-names.json', import.meta.url);
const SETS_POLICY = /^(\w+)\.(?:googleapis\.com\/)?(\w+)\.setIamPolicy$/;

const [checkout, commit] = commandLine(USAGE, { least: 2 }).positionals;

const names = new Map();
const setters = new Map();
const verbs = new Map();
const add = (lists, key, word) => lists.set(key, (lists.get(key) ?? new Set()).add(word));
const roles = rolesIn(join(checkout, 'gcp', 'roles'), 'a checkout of iann0036/iam-dataset');
for (const { name, includedPermissions = [] } of roles) {
  const role = name.slice('roles/'.length);
  const dot = role.indexOf('.') + 1;
  add(names, role.slice(0, dot), role.slice(dot));
  for (const permission of includedPermissions) {
    const lastDot = permission.lastIndexOf('.') + 1;
    add(verbs, permission.slice(0, lastDot), permission.slice(lastDot));
    const [, service, collection] = SETS_POLICY.exec(permission) ?? [];
    if (service !== undefined) add(setters, `${service}.${collection.toLowerCase()}`, role);
  }
}

const joined = (lists) =>
  Object.fromEntries([...lists.keys()].sort().map((key) => [key, [...lists.get(key)].sort().join(' ')]));
const source = `https://github.com/iann0036/iam-dataset at ${commit}, by Ian Mckay (MIT License)`;
const tables = { source, names: joined(names), setters: joined(setters) };
for (const key of ['names', 'setters']) refuseLossIn(TABLE, tables, (all) => all[key]);
const write = (url, table) => writeFileSync(url, `${JSON.stringify(table, null, 2)}\n`);
write(TABLE, tables);
write(PERMISSIONS, { source, verbs: joined(verbs) });
write(EMULATORS_NAMES, { source, names: tables.names });
