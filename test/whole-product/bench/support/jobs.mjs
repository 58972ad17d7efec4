// The benchmark's jobs whose requests the gate counts. The large ones have fewer projects here.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as authoritative from './authoritative.mjs';
import * as livePlan from './live-plan.mjs';
import * as many from './many-resources.mjs';
import { grants, members, organisation, organisationSeed, resourcesIn, seedOfProjects } from './playbooks.mjs';
import { topicsNamed } from './rename.mjs';
import { inOnePlaybook, inStacks, PROJECTS } from './ten-projects.mjs';

export { FOLDER as YANDEX_FOLDER, playbook as yandexPlaybook } from './yandex.mjs';

const TWO_PROJECTS = PROJECTS.slice(0, 2);
const ORGANISATION = [livePlan.FOLDERS.slice(0, 2), livePlan.PROJECTS_EACH, livePlan.SERVICES];
const seed = seedOfProjects(PROJECTS);

const playbook = (text) => (cwd, origin) => {
  writeFileSync(join(cwd, 'playbook.yaml'), text(origin));
  return 'playbook.yaml';
};

export const GOOGLE_JOBS = [
  { name: '300 new resources', seed, write: inOnePlaybook },
  { name: 'the same in 20 stacks', seed, write: inStacks },
  {
    name: '100 existing projects',
    seed: organisationSeed(...ORGANISATION),
    write: playbook((origin) => organisation(origin, ...ORGANISATION)),
  },
  {
    name: '200 new resources of five kinds',
    seed,
    write: playbook((origin) => resourcesIn(origin, TWO_PROJECTS, many.EACH, many.KINDS)),
  },
  { name: '100 grants on one policy', seed, write: playbook((origin) => grants(origin, 100)) },
  {
    name: '10 authoritative policies',
    seed,
    before: playbook((origin) => authoritative.playbook(origin, authoritative.FORMER, PROJECTS)),
    write: playbook((origin) => authoritative.playbook(origin, authoritative.WANTED, PROJECTS)),
  },
  {
    name: '50 renamed topics, with --prune',
    seed,
    before: playbook((origin) => resourcesIn(origin, TWO_PROJECTS, 25, topicsNamed('old'))),
    write: playbook((origin) => resourcesIn(origin, TWO_PROJECTS, 25, topicsNamed('new'))),
    flags: ['--prune'],
  },
  {
    name: '300 topics, slowly',
    seed,
    latencyMs: 2000,
    write: playbook((origin) => resourcesIn(origin, PROJECTS.slice(0, 1), 300, topicsNamed('new'))),
  },
  { name: '200 members of a new group', seed, latencyMs: 500, write: playbook((origin) => members(origin, 200)) },
];
