// Writes preflight/roles.json from a folder of predefined roles. See docs/maintainers/api-tables.md.
import { writeFileSync } from 'node:fs';
import { commandLine, refuseLossIn } from '../inputs.mjs';
import { rolesIn } from '../role-files.mjs';

const OUT = new URL('../../../src/providers/google/preflight/roles.json', import.meta.url);
/** The verbs of the permissions that a write of infra can need. */
const WRITES =
  /^(create|update|delete|drop|undelete|move|set|enable|disable|add|remove|attach|detach|expand|switchTo|resize|upgrade|pause|resume|start|stop|actAs|bindPrivateDNS|targetWithPeeringZone|downloadArtifacts|use(ReadOnly)?$)/;
/** Google grants these to its own agents, never to a caller. */
const FOR_AGENTS = /serviceAgent|Agent$/i;

/** Small, but made for one feature or for machines. `compute.editor` is smaller than the roles by task, yet broader. */
const SPECIAL =
  /legacy|worker|runner|migration|express|annotation|routine|vmExtension|packetMirroring|compute\.editor/i;

const [folder] = commandLine('node scripts/tables/api-tables/roles.mjs <folder of roles>', { least: 1 }).positionals;
const roles = rolesIn(folder, 'a folder that has each role as JSON, such as gcp/roles of iann0036/iam-dataset')
  .filter(({ name, includedPermissions }) => includedPermissions !== undefined && !FOR_AGENTS.test(name))
  .map((role) => ({ ...role, name: role.name.replace('roles/', '') }))
  .sort((a, b) => a.includedPermissions.length - b.includedPermissions.length || (a.name < b.name ? -1 : 1));

const holders = new Map();
for (const role of roles)
  for (const permission of role.includedPermissions.filter((name) => WRITES.test(name.split('.').at(-1))))
    holders.set(permission, [...(holders.get(permission) ?? []), role]);

/** Roles for a whole profession, which reach into many services. `iam.devOps` can delete a log's bucket. */
const BROAD =
  /^iam\.(databasesAdmin|dataScientist|devOps|infrastructureAdmin|mlEngineer|networkAdmin|securityAdmin|securityAuditor|siteReliabilityEngineer|supportUser)$/;

/** Lower is better: a role of the permission's own service, that is neither special nor deprecated. Basic roles come last. */
function rank({ name, stage, title }, permission) {
  if (!name.includes('.')) return 5;
  // It has many permissions, but all are about tags.
  if (name === 'resourcemanager.tagUser' && permission.endsWith('TagBinding')) return -1;
  if (BROAD.test(name)) return 4;
  const isOwn = name.split('.')[0] === permission.split('.')[0];
  const isSpecial = SPECIAL.test(name) || /deprecated/i.test(`${stage} ${title}`);
  return (isSpecial ? 2 : 0) + (isOwn ? 0 : 1);
}

const table = new Map();
for (const permission of [...holders.keys()].sort()) {
  const [, collection, verb] = /^(.*)\.(\w+)$/.exec(permission);
  const ranked = holders.get(permission).sort((a, b) => rank(a, permission) - rank(b, permission));
  const names = ranked.map(({ name }) => name).join(' ');
  const verbsByRoles = table.get(collection) ?? new Map();
  table.set(collection, verbsByRoles.set(names, [...(verbsByRoles.get(names) ?? []), verb]));
}
refuseLossIn(OUT, Object.fromEntries(table));
const lines = [...table].map(([collection, verbsByRoles]) => {
  const entries = [...verbsByRoles].map(([names, verbs]) => [verbs.join(' '), names]);
  return `${JSON.stringify(collection)}:${JSON.stringify(Object.fromEntries(entries))}`;
});
writeFileSync(OUT, `{\n${lines.join(',\n')}\n}\n`);
