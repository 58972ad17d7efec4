import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { textAt } from '../../../core/values/value.ts';
import type { PlannedStep } from '../../preflight.ts';
import { mayBeCaller } from '../iam/own-grants.ts';
import { policyResource, takesGrants } from '../iam/requests.ts';
import { idOf } from '../names.ts';
import { Reads } from '../read-kit/cached-reads.ts';
import { singular } from '../tables/names.ts';
import type { GoogleClient } from '../transport/client.ts';
import { projectOf } from './apis.ts';
import { grantsToExistingMembers } from './missing-permissions.ts';
import { genericResource, isKnownName } from './places.ts';
import { mainRead } from './read-permissions.ts';
import { roleHas } from './roles.ts';
import { testPermissions } from './test-permissions.ts';

interface Context {
  readonly client: GoogleClient;
  readonly plan: readonly PlannedStep[];
  readonly account: string | undefined;
  readonly isPerson: boolean | undefined;
}

const HINT = 'Ask for a role with that permission. For a generated pipeline, run `infra init --access`.';

/** Tests each step's permission on its project. Only a sure no warns, and only in a project that the caller can read. */
export async function explainRefusedReads(
  refused: readonly PlannedStep[],
  context: Context,
): Promise<readonly Diagnostic[]> {
  const { client, account = 'This identity' } = context;
  const questions = refused.flatMap((step) => {
    const permission = mainRead(step);
    const place = permission === undefined ? null : placeToTest(step);
    return permission === undefined || place === null ? [] : { step, permission, place };
  });
  const asking = [...Map.groupBy(questions, ({ place }) => place)].map(async ([place, own]) => {
    if (place.startsWith('projects/') && (await new Reads(client).project(idOf(place))).kind !== 'ok') return [];
    const held = await testPermissions(
      client,
      place,
      own.map(({ permission }) => permission),
    );
    return own
      .filter(({ permission }) => held.get(permission) === false)
      .map(({ step, permission }) => {
        const { address } = step.declaration;
        const lacks = `${account} lacks ${permission} on ${place}.`;
        const grant = plannedGrant(permission, place, context);
        return grant === undefined
          ? diagnostic('READ_PERMISSION_MISSING', lacks, { address, hint: HINT })
          : diagnostic('READ_PERMISSION_PENDING', `${lacks} The step ${grant.declaration.address} may grant it.`, {
              address,
            });
      });
  });
  return (await Promise.all(asking)).flat();
}

/** The step's project. A bucket's name has none, so for its object or grant the bucket is asked. */
function placeToTest(step: PlannedStep): string | null {
  const [project, resource] = [projectOf(step), genericResource(step)];
  if (project !== '') return isKnownName(project, step) ? `projects/${project}` : null;
  const granted = step.declaration.action.isGrant === true ? textAt(step.desired, 'resource') : '';
  if (takesGrants(granted)) return granted;
  if (!resource?.collection.kind.includes('.') || !isKnownName(resource.parent, step)) return null;
  const holder = policyResource(`//${resource.collection.service}.googleapis.com/${resource.parent}`);
  return takesGrants(holder) ? holder : null;
}

function plannedGrant(permission: string, place: string, context: Context): PlannedStep | undefined {
  return grantsToExistingMembers(context.plan).find(({ desired }) => {
    const [resource, member] = [textAt(desired, 'resource'), textAt(desired, 'member')];
    // A group's grant is nearly always for people.
    const isOurs =
      mayBeCaller(member, context) && (context.account === undefined || member.startsWith('serviceAccount:'));
    const reaches = resource === place || /^(folders|organizations)\//.test(resource);
    return isOurs && reaches && mayRead(textAt(desired, 'role'), permission, context.plan);
  });
}

/** No table has the reads of Google's roles. So a role counts if it edits the resource, or is a viewer of its service or kind. */
function mayRead(role: string, permission: string, plan: readonly PlannedStep[]): boolean {
  if (!role.startsWith('roles/')) {
    const declared = plan.find(({ desired }) => desired['name'] === role);
    return declared === undefined || [declared.desired['includedPermissions']].flat().includes(permission);
  }
  const [service, collection = ''] = permission.split('.');
  const isViewer = new RegExp(`^roles/(${service}\\.(${singular(collection)}|metadata)?)?(viewer|reader)$`, 'i').test(
    role,
  );
  return isViewer || ['update', 'create'].some((verb) => roleHas(role, permission.replace(/\w+$/, verb)));
}
