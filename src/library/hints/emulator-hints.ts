import type { Code, Diagnostic } from '../../core/diagnostics.ts';

// Providers word their advice for the real cloud. A rehearsal's names are real ones, so that advice would work there.

/** A command of a cloud's own tools, up to the end of its clause, or a page of a cloud's console. */
const REAL_CLOUD = new RegExp(
  [
    String.raw`\b(?:gcloud(?: [a-z][a-z-]+){2}|yc (?:compute|vpc|iam|resource-manager|operation)\b|(?:gsutil|bq)(?: -\S+)* (?:rm|rb|mk|mb|cp|mv|update|iam)\b)(?: [^\s\`;)]*[^\s\`;.,)])*`,
    String.raw`https://console\.(?:(?:cloud|developers)\.google\.com|(?:cloud\.)?yandex\.\w+)(?:[^\s\`)]*[^\s\`).,;])?`,
  ].join('|'),
  'g',
);
const CHANGES_NOTHING =
  /^gcloud auth |^(?:gcloud (?:organizations|org-policies|projects|services|billing accounts)|yc (?:operation|[a-z]+ [a-z-]+)) (?:list|describe|get)\b/;
const LEFT_OUT = '[left out: it would change the real cloud]';

/** The emulator's caller may do everything, so a denial means that the resource is not there. */
const MISSING: ReadonlySet<string> = new Set<Code>(['NOT_FOUND', 'NOT_VISIBLE', 'PERMISSION_DENIED']);
const HOW_TO_ADD =
  'The emulator does not see the real cloud. To give it a resource that exists there, declare that in a playbook of its own, and apply it with --emulator first.';
const HOW_TO_CHANGE = 'On the emulator, make that change with a step of a playbook.';

export function withoutRealCloud(text: string): string {
  return text.replace(REAL_CLOUD, (found) => (CHANGES_NOTHING.test(found) ? found : LEFT_OUT));
}

/** A diagnostic's hint for a run with `--emulator`. Applying it twice changes nothing more. */
export function emulatorHint({ hint, code, severity }: Pick<Diagnostic, 'hint'> & Partial<Diagnostic>): string | null {
  const isMissing = severity === 'error' && MISSING.has(code ?? '');
  if (hint === null) return isMissing ? HOW_TO_ADD : null;
  const safe = withoutRealCloud(hint);
  if (isMissing) return safe !== hint ? HOW_TO_ADD : followedBy(hint, HOW_TO_ADD);
  if (safe === hint) return hint;
  return safe === LEFT_OUT ? HOW_TO_CHANGE : followedBy(safe, HOW_TO_CHANGE);
}

function followedBy(hint: string, advice: string): string {
  return hint.includes(advice) ? hint : `${hint.replace(/\.$/, '')}. ${advice}`;
}
