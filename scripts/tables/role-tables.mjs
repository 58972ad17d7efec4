// Writes src/providers/google/iam/roles.json: the names of Google's predefined roles, and for each permission that sets
// an IAM policy the roles that have it.
//
//   git clone --depth 1 https://github.com/iann0036/iam-dataset
//   node scripts/tables/role-tables.mjs iam-dataset "$(git -C iam-dataset rev-parse HEAD)"
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const TABLE = new URL('../../src/providers/google/iam/roles.json', import.meta.url);
const SETS_POLICY = /^(\w+)\.(?:googleapis\.com\/)?(\w+)\.setIamPolicy$/;

const [checkout, commit] = process.argv.slice(2);
if (checkout === undefined || commit === undefined) {
  console.error('usage: node scripts/tables/role-tables.mjs <checkout of iann0036/iam-dataset> <its commit>');
  process.exit(3);
}

const names = new Map();
const setters = new Map();
const add = (lists, key, word) => lists.set(key, [...(lists.get(key) ?? []), word]);
const folder = join(checkout, 'gcp', 'roles');
for (const file of readdirSync(folder)) {
  const { name, includedPermissions = [] } = JSON.parse(readFileSync(join(folder, file), 'utf8'));
  const role = name.slice('roles/'.length);
  const dot = role.indexOf('.') + 1;
  add(names, role.slice(0, dot), role.slice(dot));
  for (const permission of includedPermissions) {
    const [, service, collection] = SETS_POLICY.exec(permission) ?? [];
    if (service !== undefined) add(setters, `${service}.${collection.toLowerCase()}`, role);
  }
}

const joined = (lists) =>
  Object.fromEntries([...lists.keys()].sort().map((key) => [key, [...new Set(lists.get(key))].sort().join(' ')]));
const source = `https://github.com/iann0036/iam-dataset at ${commit}, by Ian Mckay (MIT License)`;
writeFileSync(TABLE, `${JSON.stringify({ source, names: joined(names), setters: joined(setters) }, null, 2)}\n`);
