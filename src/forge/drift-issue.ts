import type { Forge } from './forge.ts';

/** Keeps one issue open while the stack has drift. `report` is null if it has none. Returns what it did. */
export async function trackDrift(forge: Forge, name: string, report: string | null): Promise<string> {
  const marker = `<!-- infra drift: ${name} -->`;
  const issues = (await forge.ownOpenIssues()).filter(({ body }) => body.startsWith(marker));
  const [issue] = issues;
  if (report === null) {
    for (const { id } of issues) await forge.closeIssue(id);
    return issue === undefined ? 'No drift issue is open.' : `The drift is gone, so issue ${issue.id} is closed.`;
  }
  const body = `${marker}\n\n${report.trim()}`;
  if (issue === undefined) {
    await forge.openIssue(`Drift in ${name}`, body);
    return 'The drift is in a new issue.';
  }
  if (issue.body !== body) await forge.editIssue(issue.id, body);
  return `The drift is in issue ${issue.id}.`;
}
