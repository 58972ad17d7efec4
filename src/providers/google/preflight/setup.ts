import { hintText, onRealCloud } from '../../../core/command-hints.ts';
import { type Diagnostic, diagnostic, withLead } from '../../../core/diagnostics.ts';
import { Reads } from '../read-kit/cached-reads.ts';
import { enabledServices } from '../services/serviceusage/service.ts';
import type { GoogleClient } from '../transport/client.ts';
import { enableCommand, grantCommand, SET_QUOTA_PROJECT } from '../transport/gcloud-command.ts';
import type { Quota } from '../transport/quota-project.ts';
import { BASE_APIS } from './apis.ts';
import { smallestRole, smallestRoles } from './roles.ts';
import { ALL_PREFLIGHT_RULES } from './service-rules.ts';
import { testPermissions } from './test-permissions.ts';

/** The preflight's checks that need no plan, as `doctor` runs them. Each diagnostic is null if all is well. */
export interface Setup {
  readonly quotaProject: string | null;
  /** Why the caller may not use the quota project, or why that is not known. */
  readonly unusable: Diagnostic | null;
  /** Reports the APIs that are disabled in the quota project, or that they can't be listed. */
  readonly disabled: Diagnostic | null;
  /** Null without a scope. */
  readonly permissions: {
    readonly asked: number;
    readonly unanswered: Diagnostic | null;
    readonly missing: Diagnostic | null;
  } | null;
}

export async function checkSetup(client: GoogleClient, quota: Quota, scope: string | null): Promise<Setup> {
  const { quotaProject } = quota;
  // A login's quota project needs none of the base APIs, and no other call of doctor carries it.
  const isQuotaOfLogin = quota.quotaAskedBy !== undefined;
  return {
    quotaProject,
    unusable: quotaProject !== null && isQuotaOfLogin ? await whyUnusable(client, quotaProject) : null,
    disabled: quotaProject !== null && !isQuotaOfLogin ? await disabledApis(client, quotaProject) : null,
    permissions: scope === null ? null : await permissionsOn(client, scope),
  };
}

async function whyUnusable(client: GoogleClient, project: string): Promise<Diagnostic | null> {
  const asked = ALL_PREFLIGHT_RULES.flatMap(({ doctorAsks }) => doctorAsks?.quotaProject ?? []);
  for (const [permission, held] of await testPermissions(client, `projects/${project}`, asked)) {
    if (held === true) continue;
    if (held !== false) return withLead(`The quota project ${project} can't be checked:`, held);
    const detail = `You lack ${permission} on ${project}, the quota project of your login.`;
    return diagnostic('QUOTA_PROJECT', detail, { hint: SET_QUOTA_PROJECT });
  }
  return null;
}

async function disabledApis(client: GoogleClient, project: string): Promise<Diagnostic | null> {
  const enabled = await enabledServices(project, new Reads(client));
  if (enabled.kind === 'failed')
    return withLead(`The APIs of the quota project ${project} can't be listed:`, enabled.why);
  const off = BASE_APIS.filter((api) => !enabled.value.has(api));
  if (off.length === 0) return null;
  const detail = `Not enabled in the quota project ${project}: ${off.join(', ')}.`;
  return diagnostic('API_DISABLED', detail, { hint: enableCommand(off, project) });
}

async function permissionsOn(client: GoogleClient, scope: string): Promise<Setup['permissions']> {
  const on = scope.startsWith('projects/') ? 'project' : 'parent';
  const asked = ALL_PREFLIGHT_RULES.flatMap(({ doctorAsks }) => doctorAsks?.[on] ?? []);
  const held = await testPermissions(client, scope, asked);
  const unanswered = [...held.values()].find((answer) => typeof answer !== 'boolean') ?? null;
  const lacking = asked.filter((permission) => held.get(permission) === false);
  const commands = smallestRoles(lacking).flatMap((role) => grantCommand(scope, role) ?? []);
  const hint = commands.length === 0 ? null : onRealCloud(commands.map((one) => hintText([one])).join(' && '));
  const named = lacking.map((permission) => `${permission} (${smallestRole(permission)})`);
  const detail = `Missing on ${scope}: ${named.join(', ')}.`;
  const missing = lacking.length === 0 ? null : diagnostic('PERMISSION_DENIED', detail, { hint });
  return { asked: asked.length, unanswered, missing };
}
