import { missingScope, type Scopes, twoScopes } from '../../scopes.ts';
import { locateResource } from '../inventory/locate-resource.ts';
import { parseScope } from '../inventory/survey-scope.ts';
import { subjectOfFact } from '../watching/audit-subjects.ts';

/** A scope is an organisation, a folder or a project, by its resource name. */
export const googleScopes: Scopes = {
  recognises: (written) => /^(organizations|folders|projects)\//.test(written),
  toSearch({ from, folder }, _settings, steps) {
    if (from !== null && folder !== null && from !== `folders/${folder}`) throw twoScopes();
    if (from !== null) return from;
    if (folder !== null) return folder.startsWith('folders/') ? folder : `folders/${folder}`;
    const [project, ...others] = new Set(steps.flatMap(({ commonKeys }) => commonKeys?.project ?? []));
    if (typeof project === 'string' && others.length === 0) return `projects/${project.replace(/^projects\//, '')}`;
    throw missingScope('--from organizations/<number>, folders/<number> or projects/<id>');
  },
  toDiagnose({ from }, _settings, guard) {
    if (from !== null) return parseScope(from);
    const organization = guard?.requireOrg ?? null;
    return organization === null ? null : `organizations/${organization}`;
  },
  settingsFor: (_scope, settings) => settings,
  locate: locateResource,
  homeOf: (owned) => subjectOfFact(owned)?.home || undefined,
  importsGrants: true,
};
