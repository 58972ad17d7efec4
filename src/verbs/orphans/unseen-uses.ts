// The resources of a clean-up that programs may use unseen. They are deleted all the same, so people get a warning.
import type { UnseenUse } from '../../core/documents/clean-up-cautions.ts';
import { type CloudAccess, openReader } from '../../ownership/cloud-readers.ts';
import type { CleanUp } from './plan-destroy.ts';

export function findUnseenUses(access: CloudAccess, stack: string, cleanUp: CleanUp): Promise<readonly UnseenUse[]> {
  const { steps, contents = [], named = [], afterImport = [] } = cleanUp;
  const findings = new Map([...named, ...afterImport].map((one) => [one.owned.urn, one]));
  const atRisk = [...[...steps, ...afterImport].map(({ owned }) => owned), ...contents].filter(
    ({ provider, resourceType }) => access.catalogues.get(provider)?.traitsOf(resourceType).mayBeUsedUnseen,
  );
  const uses = atRisk.map(async (owned): Promise<UnseenUse> => {
    const { urn = owned.urn, home, findReach } = findings.get(owned.urn) ?? {};
    if (findReach) return { urn, reach: await findReach() };
    const catalogue = access.catalogues.get(owned.provider);
    const declaration = catalogue?.declarationOf(owned.resourceType, owned.urn, owned.lastDesired);
    const opened = declaration && (await openReader(access, stack, declaration));
    if (opened?.kind === 'unusable') return { urn, reach: { kind: 'unread', why: opened.why.detail } };
    const reach = await opened?.provider.watcher?.findReach(owned, home);
    return { urn, reach: reach ?? { kind: 'unread', why: "infra can't read them for this kind." } };
  });
  return Promise.all(uses);
}
