import type { Stacks } from '../cloud/stacks.ts';
import { FOLDER, OUTPUTS, openOrganisation, topic } from './several-stacks.ts';

export const OF_ORG = { ...topic('audit'), input: { name: 'projects/acme-dev/topics/audit' } };

export async function openOrgAndApp(
  app: readonly object[],
  org: readonly object[] = [FOLDER, OF_ORG],
): Promise<Stacks> {
  const stacks = await openOrganisation(app);
  stacks.writeWorkflow(org, OUTPUTS, 'org.yaml');
  await stacks.confirmFlat('apply --all');
  stacks.cloud.resetRequests();
  return stacks;
}

export async function owned(stacks: Stacks): Promise<readonly string[]> {
  return (await stacks.cloud.json('log owned')).owned.map(({ urn }: { urn: string }) => urn);
}
