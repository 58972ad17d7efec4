import type { Forge } from './forge.ts';

/** The subject of a nightly check, in the words of its issue and of the job's log. */
export interface Subject {
  /** It marks the issue, so that the next run finds it. */
  readonly command: string;
  readonly title: (name: string) => string;
  readonly findingsAre: string;
}

export const DRIFT: Subject = { command: 'drift', title: (name) => `Drift in ${name}`, findingsAre: 'The drift is' };
export const UNOWNED: Subject = {
  command: 'orphans',
  title: (name) => `What nobody owns (${name})`,
  findingsAre: 'The unowned resources are',
};

/** Keeps one issue open while the check has findings. `report` is null if it has none. Returns what it did. */
export async function trackFindings(forge: Forge, subject: Subject, name: string, report: string | null) {
  const { command, title, findingsAre } = subject;
  const marker = `<!-- infra ${command}: ${name} -->`;
  const issues = (await forge.ownOpenIssues()).filter(({ body }) => body.startsWith(marker));
  const [issue] = issues;
  if (report === null) {
    for (const { id } of issues) await forge.closeIssue(id);
    return issue === undefined
      ? `No ${command} issue is open.`
      : `${findingsAre} gone, so issue ${issue.id} is closed.`;
  }
  const body = `${marker}\n\n${report.trim()}`;
  if (issue === undefined) {
    await forge.openIssue(title(name), body);
    return `${findingsAre} in a new issue.`;
  }
  if (issue.body !== body) await forge.editIssue(issue.id, body);
  return `${findingsAre} in issue ${issue.id}.`;
}
