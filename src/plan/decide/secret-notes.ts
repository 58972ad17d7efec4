import { type Diagnostic, diagnostic, shortList } from '../../core/diagnostics.ts';
import { hasPendingWrite } from '../../core/documents/plan.ts';
import { movedIntoStore, secretsInClear } from '../../core/secrets/logged-secrets.ts';
import { wayToPublicEnv } from '../../core/secrets/public-env.ts';
import { printedText } from '../../core/secrets/public-text.ts';
import { variablesIn } from '../../core/secrets/secret.ts';
import { placedSecrets } from '../../core/secrets/secret-sources.ts';
import type { Step } from '../../core/steps/step.ts';
import { ownEntry } from '../facts/log-entries.ts';
import type { PlannedStep, StepRun } from '../step-run.ts';

/**
 * One note for each secret that the step uses, with its source and the input that receives it. A reviewer can then see
 * where the playbook sends its secrets.
 */
export function secretNotes(step: Step): readonly Diagnostic[] {
  return placedSecrets(step)
    .filter(({ secret }) => !secret.isLookAlike)
    .map(({ place, secret }) => {
      // A listing has the text in the field itself.
      if (secret.isShown)
        return diagnostic('SECRET_USED', `${place}: ${printedText(secret.publicText())}`, {
          inReport: { isRoutine: true },
        });
      // The step's fields say which steps such a secret comes from.
      const isRoutine = secret.sources.length > 0 && secret.sources.every((source) => source.startsWith('steps.'));
      return diagnostic('SECRET_USED', `${place}: secret from ${secret.sources.join(', ')}`, {
        inReport: { isRoutine },
      });
    });
}

/** Warns of the step's secrets that its last fact has in clear. The step's next fact hides them, and ends the warning. */
export function secretsInLog(run: StepRun): readonly Diagnostic[] {
  const entry = ownEntry(run);
  if (entry === null) return [];
  const places = new Set(secretsInClear(entry, run.declared));
  const secrets = placedSecrets({ input: run.declared, secrets: run.item.declaration.secrets ?? new Map() });
  const exposed = secrets.filter(({ place, secret }) => places.has(place) && !secret.isLookAlike);
  const all = [...exposed.map(({ place }) => place), ...movedIntoStore(entry, run.declared)];
  const sources = exposed.flatMap(({ secret }) => secret.sources);
  return all.length === 0 ? [] : [secretInLog(all, sources)];
}

/** `sources` are those of the secrets at these places. */
export function secretInLog(places: readonly string[], sources: readonly string[] = []): Diagnostic {
  const variables = [...new Set(variablesIn(sources))];
  const ifPublic = `If it is no secret, list ${variables.join(', ')} under public_env in config.yaml.`;
  const hint = `Rotate it: the old rows of the log keep the value. ${variables.length > 0 ? ifPublic : ''}`.trim();
  return diagnostic(
    'SECRET_IN_LOG',
    `An earlier apply recorded these fields, which are secret now: ${shortList(places)}.`,
    { hint },
  );
}

/** The texts that the plan shows for the step's hidden strings, by their places. */
export function shownSecrets(step: Step): Readonly<Record<string, string>> {
  const shown = placedSecrets(step).filter(({ secret }) => secret.isShown);
  return Object.fromEntries(shown.map(({ place, secret }) => [place, printedText(secret.publicText())]));
}

/** One note for all the unmarked variables that the plan writes. They may be settings that a review should see. */
export function uncoveredVariablesNote(runs: readonly PlannedStep[]): readonly Diagnostic[] {
  const written = runs.filter((run) => run.kind === 'ensure' && hasPendingWrite(run));
  const secrets = written.flatMap(({ item }) => [...(item.step.secrets?.values() ?? [])]);
  const names = [...new Set(secrets.flatMap(({ isShown, variables }) => (isShown ? variables : [])))].sort();
  if (names.length === 0) return [];
  const detail = `The digest does not cover the ${names.length === 1 ? 'value' : 'values'} of ${shortList(names.map((name) => `env.${name}`))}.`;
  return [diagnostic('VALUES_NOT_COVERED', detail, { hint: wayToPublicEnv(names.length === 1 ? names : ['one']) })];
}
