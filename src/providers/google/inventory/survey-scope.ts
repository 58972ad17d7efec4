import { failure } from '../../../core/diagnostics.ts';
import { byId } from '../../../core/documents/inventory.ts';
import { type JsonObject, textAt } from '../../../core/values/value.ts';
import { LEFT_OUT_MEMBERS } from '../../watcher-port.ts';
import { meantParent, scopeReference } from '../definition/inputs.ts';
import { given, isApiUnusable, mapSome, type Survey } from '../definition/listing.ts';
import { ScopeNames } from '../definition/suggested-step-names.ts';
import { KEPT, whyKept } from '../iam/google-managed-grants.ts';
import { memberMatcher } from '../iam/members.ts';
import { idOf } from '../names.ts';
import { type Answer, mapAnswer, type Reads } from '../read-kit/cached-reads.ts';
import { isActive } from '../read-kit/observations.ts';
import { enabledServices } from '../services/serviceusage/service.ts';
import { isNumber } from '../transport/failure-details.ts';

type Tree = Pick<Survey, 'folders' | 'projects' | 'refusedProject'>;

const PROJECT_BY_NUMBER = /^projects\/\d+(?=\/|$)/;
const SCOPE = /^(?:(?:organizations|folders)\/[0-9]{1,19}|projects\/(?:[a-z0-9.-]+:)?[a-z0-9-]{1,63})$/;

/** The resource name that `--from` means. Throws DiagnosticError. */
export function parseScope(written: string): string {
  const scope = scopeReference(written);
  if (SCOPE.test(scope)) return scope;
  const detail = `"${written}" is not a scope; expected organizations/<number>, folders/<number>, projects/<id>, the URL of one in the console, or the number of a folder.`;
  const meant = meantParent(scope);
  throw failure('USAGE', detail, meant === null || meant === scope ? null : `--from ${meant}`);
}

/** `leaveOut` has patterns of members; null means Google's service agents. Throws ReadFailed. */
export async function surveyOf(scope: string, reads: Reads, leaveOut: readonly string[] | null): Promise<Survey> {
  const tree = await readTree(scope, reads);
  const names = new ScopeNames(scope, tree.folders);
  const folders = byPath(tree.folders, (folder) => names.pathOf(textAt(folder, 'name')));
  const projects = byPath(tree.projects, (project) => [
    ...names.pathOf(textAt(project, 'parent')),
    '',
    textAt(project, 'projectId'),
  ]);
  const projectIds = projects.filter(isActive).map((project) => textAt(project, 'projectId'));
  const matches = memberMatcher(leaveOut ?? []);
  const containers = [
    ...projectIds.map((id) => `projects/${id}`),
    ...(scope.startsWith('projects/') ? [] : [scope]),
    ...folders.map((folder) => textAt(folder, 'name')),
  ];
  const whyLeftOut: Survey['whyLeftOut'] = async (grant, home) => {
    if (matches(grant.member)) return LEFT_OUT_MEMBERS;
    const kept = await whyKept(grant, {
      reads,
      now: Date.now(),
      project: home?.startsWith('projects/') ? idOf(home) : '',
    });
    if (kept !== KEPT.agents) return kept;
    return leaveOut === null ? "grants to Google's service agents" : null;
  };
  const ids = new Map(projects.map((project) => [textAt(project, 'name'), `projects/${project['projectId']}`]));
  const withId = (name: string) => name.replace(PROJECT_BY_NUMBER, (number) => ids.get(number) ?? number);
  const listedWithId = tree.refusedProject ? (name: string) => name.replace(PROJECT_BY_NUMBER, scope) : withId;
  return {
    reads,
    folders,
    projects,
    projectIds,
    containers,
    names,
    withId,
    listedWithId,
    whyLeftOut,
    refusedProject: tree.refusedProject,
  };
}

function byPath(items: readonly JsonObject[], path: (item: JsonObject) => readonly string[]): readonly JsonObject[] {
  const keyed = items.map((item) => ({ item, id: path(item).join('\u0000') }));
  return keyed.toSorted(byId).map(({ item }) => item);
}

/** The folders and projects in a scope, level by level. The scope itself is included only if it is a project. */
async function readTree(scope: string, reads: Reads): Promise<Tree> {
  if (scope.startsWith('projects/')) return readProject(idOf(scope), reads);
  let folders: readonly JsonObject[] = [];
  let projects: readonly JsonObject[] = [];
  // A resource that moves during the walk may be listed twice.
  const seen = new Set<string>();
  const isNew = (item: JsonObject) => {
    const name = textAt(item, 'name');
    if (seen.has(name)) return false;
    seen.add(name);
    return true;
  };
  for (let level: readonly string[] = [scope]; level.length > 0;) {
    const children = await mapSome(level, (parent) => readChildren(parent, reads));
    const inner = children.flatMap((found) => found.folders).filter(isNew);
    folders = folders.concat(inner);
    projects = projects.concat(children.flatMap((found) => found.projects).filter(isNew));
    level = inner.map((folder) => textAt(folder, 'name'));
  }
  return { folders, projects };
}

/**
 * The other APIs need only the project's id, but some answer with its number. Without Resource Manager, an enabled
 * API's name has that number. If Service Usage is off too, it stays unknown.
 */
async function readProject(projectId: string, reads: Reads): Promise<Tree> {
  const read = await reads.project(projectId);
  if (read.kind === 'failed' && isApiUnusable(read) && !isNumber(projectId)) {
    const name = await nameByNumber(projectId, reads);
    if (name.kind === 'ok' ? name.value !== '' : name.why.code === 'API_DISABLED') {
      const project = { projectId, ...(name.kind === 'ok' && { name: name.value }), state: 'ACTIVE' };
      return { folders: [], projects: [project], refusedProject: read };
    }
  }
  return { folders: [], projects: [given(read, `projects/${projectId}`)] };
}

/** `projects/NUMBER`, without a call to Resource Manager; '' for a project that has no API enabled. */
export async function nameByNumber(projectId: string, reads: Reads): Promise<Answer<string>> {
  return mapAnswer(await enabledServices(projectId, reads), (enabled) => {
    const [api = {}] = enabled.values();
    return PROJECT_BY_NUMBER.exec(textAt(api, 'name'))?.[0] ?? '';
  });
}

async function readChildren(parent: string, reads: Reads) {
  const [folders, projects] = await Promise.all([reads.foldersIn(parent), reads.projectsIn(parent)]);
  return {
    folders: given(folders, `The list of folders in ${parent}`).filter(isActive),
    projects: given(projects, `The list of projects in ${parent}`),
  };
}
