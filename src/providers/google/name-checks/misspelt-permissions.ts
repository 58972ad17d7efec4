// Warns of a custom role's misspelt permissions. Google adds permissions weekly, so only one that is near a listed one
// counts.

import type { Diagnostic } from '../../../core/diagnostics.ts';
import type { NamingStep } from '../../../core/steps/name-checks.ts';
import { editDistance } from '../../../core/text/did-you-mean.ts';
import { stepDiagnostic } from '../../kit/linking.ts';
import { CONVENTIONS } from '../tables/conventions.ts';
import { newValuesAt } from './new-values.ts';

const MOST_EDITS = 2;
const FIELDS = CONVENTIONS.flatMap(({ permissionField }) => permissionField ?? []);

/** Some permissions have a second spelling, with the API's host. */
const withoutHost = (permission: string) => permission.replace('.googleapis.com/', '.');

export async function misspeltPermissions(steps: readonly NamingStep[]): Promise<Diagnostic[]> {
  const written = steps.flatMap((step) =>
    FIELDS.filter(({ kind }) => kind === step.spec.resourceType)
      .flatMap(({ path }) => newValuesAt(step, path))
      .flatMap(({ path, value }) => (typeof value === 'string' ? { step, path, value } : [])),
  );
  if (written.length === 0) return [];
  const { verbs } = (await import('../iam/permissions.json', { with: { type: 'json' } })).default;
  const all = Object.entries(verbs).flatMap(([start, ends]) => ends.split(' ').map((end) => start + end));
  const listed = new Set(all.map(withoutHost));
  return written.flatMap(({ step, path, value }) => {
    const meant = listed.has(withoutHost(value)) ? undefined : nearPermission(value, all);
    if (meant === undefined) return [];
    const detail = `"${path.join('.')}" is ${value}, which no predefined role of Google's has.`;
    return stepDiagnostic(step.step, { code: 'DOUBTFUL_VALUE', path, detail, hint: `did you mean "${meant}"?` });
  });
}

function nearPermission(written: string, all: readonly string[]): string | undefined {
  const [nearest] = all
    .filter((one) => Math.abs(one.length - written.length) <= MOST_EDITS)
    .map((one) => ({ one, edits: editDistance(written.toLowerCase(), one.toLowerCase()) }))
    .filter(({ edits }) => edits <= MOST_EDITS)
    .sort((a, b) => a.edits - b.edits);
  return nearest?.one;
}
