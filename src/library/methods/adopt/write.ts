// `adopt --write`: the edit of the playbook's files that goes with an adoption.

import { readFile } from 'node:fs/promises';
import { type DescribedDanger, dangersOfPastChange } from '../../../core/changes/dangers.ts';
import { differencesOf, isModifier } from '../../../core/changes/differences.ts';
import { DiagnosticError, failure, isError, messageOf } from '../../../core/diagnostics.ts';
import type { ApplyReport, Plan, PlanStep } from '../../../core/documents/plan.ts';
import type { EditedValue, PlaybookEdit } from '../../../core/documents/playbook-edit.ts';
import { UNSCOPED } from '../../../core/log/facts.ts';
import { hasSecretForm } from '../../../core/secrets/secret-forms.ts';
import type { ProviderCatalogue } from '../../../core/steps/catalogue.ts';
import type { Step } from '../../../core/steps/step.ts';
import { isRelated, withoutPositions } from '../../../core/value-paths.ts';
import { type Json, type JsonObject, mapAt, omit } from '../../../core/values/value.ts';
import { partialErrors } from '../../../plan/prepare/prepare.ts';
import { acceptLiveValues } from '../../../playbook/edit/accept-live-values.ts';
import { isSameValue, placeOfField, valueAtPath, withWholeBlocks } from '../../../playbook/edit/input-edits.ts';
import { editedPassages, splicedBytes } from '../../../playbook/edit/splice-yaml.ts';
import type { EditedFile } from '../../../playbook/edit/verify-edits.ts';
import type { PlanSource } from '../../../playbook/files/playbook-files.ts';
import { hasHiddenWord, planTexts } from '../../../playbook/files/storable-sets.ts';
import { type TokenOf, writtenTokens } from '../../../playbook/secrets/tokens.ts';
import { isAdopting } from '../../../verbs/adopt.ts';
import { knownTokens } from '../../playbooks/credential-names.ts';
import { loadPlaybook } from '../../playbooks/load-playbook.ts';
import { stackWorkloads } from '../../playbooks/resolve-stack-flag.ts';
import { otherStacksReading } from '../../playbooks/stacks-sharing-files.ts';
import type { PlaybookRun } from '../../run/playbook-run.ts';
import { checkReplaceable, checkWritable, replaceFile } from '../../system/output-files.ts';
import { additionFor } from './lines-to-add.ts';

/** Throws DiagnosticError if a file of the edit can't be replaced, so that the adoption does not start. */
export async function checkEditable(run: PlaybookRun, plan: Plan): Promise<void> {
  for (const { fullPath, path } of (await workOutEdit(run, plan)).files) await checkReplaceable(fullPath, path);
}

async function workOutEdit(run: PlaybookRun, shown: Plan | ApplyReport) {
  const { loaded, host, catalogues } = run;
  const steps = new Map(loaded.playbook.steps.map((step) => [step.address, step]));
  const adoptions = await adoptedSteps(run, shown);
  const appliedTo = await appliedValues(run, shown, adoptions);
  const differences = adoptions.flatMap((adopted) => {
    const [step, catalogue] = [steps.get(adopted.address), catalogues.get(adopted.provider)];
    if (step === undefined || catalogue === undefined) return [];
    const applied = appliedTo(adopted);
    const wasApplied = (path: string) =>
      applied.some((values) => isSameValue(valueAtPath(values, path), valueAtPath(adopted.desired, path)));
    return valuesToWrite(step, adopted, catalogue).map((value) => ({ ...value, isPending: !wasApplied(value.path) }));
  });
  const tokens = await knownTokens(run, loaded.config.credentials);
  const load = (source: PlanSource) => loadIfValid(run, source, tokens);
  const othersReading = (paths: readonly string[]) => otherStacksReading(run, paths, tokens);
  const editing = { playbook: loaded.playbook, source: loaded.fullSource, cwd: host.cwd, load, othersReading };
  return acceptLiveValues({ ...editing, environmentFiles: await environmentFiles(run) }, differences);
}

function environmentFiles({ host, loaded: { config } }: PlaybookRun): Promise<readonly string[]> {
  const { selected, project } = config;
  const workloads = project?.environments.get(selected?.environment ?? '')?.workloads ?? [];
  return stackWorkloads(host.cwd, { ...config, selected: selected && { ...selected, workloads } });
}

/** The adoption accepts these fields into the baseline. No edit declares them, since infra would then manage them. */
function undeclaredValues(run: PlaybookRun, { steps }: Plan | ApplyReport): readonly EditedValue[] {
  const written = new Map(run.loaded.playbook.steps.map((step) => [step.address, step]));
  return steps.filter(isAdopting).flatMap(({ address, source, unmanaged_fields: fields = [] }) => {
    const step = written.get(address);
    return fields.map(({ path, actual, danger, why, newKeys, of }) => ({
      address,
      path,
      source: step === undefined ? source : placeOfField(step, path),
      declared: null,
      accepted: actual,
      leftAlone: 'not_written',
      sharedWith: [],
      dangers: danger === null ? [] : [{ kind: danger, path, text: why ?? '' }],
      isUndeclared: true,
      // SSH keys and deployed code are only summed up.
      addition:
        step && (newKeys ?? of) === undefined && danger !== 'new-code' ? additionFor(run, step, path, actual) : null,
    }));
  });
}

/**
 * For each step, the values of its stack's last apply and of the adoptions since. An adoption without `--write`, or
 * with a value left alone, has recorded the live value, while the playbook still declares the applied one.
 */
async function appliedValues({ ports }: PlaybookRun, shown: Plan | ApplyReport, steps: readonly PlanStep[]) {
  const keyOf = (stack: string | null, urn: string | null | undefined) => `${stack ?? UNSCOPED} ${urn}`;
  const thisRun = 'execution_id' in shown ? shown.execution_id : null;
  const since = new Map<string, readonly Json[]>();
  const urns = new Set(steps.map(({ urn }) => urn));
  if (steps.length > 0)
    await ports.log.history(
      ({ entry: { item, target } }) => {
        if (item.kind !== 'fact' || (target ?? shown.target) !== shown.target) return;
        const { stack, urn, verb, outcome, desired, execution_id } = item.fact;
        if (!urns.has(urn) || outcome === 'planned' || (thisRun !== null && execution_id === thisRun)) return;
        const earlier = verb === 'adopt' ? (since.get(keyOf(stack, urn)) ?? []) : [];
        since.set(keyOf(stack, urn), verb === 'delete' ? [] : [...earlier, desired]);
      },
      (urn) => urns.has(urn),
    );
  return ({ stack, urn, recorded, hasOtherId }: PlanStep): readonly Json[] => {
    // The log's values were applied to an earlier resource of this name.
    if (hasOtherId) return [];
    return [...(recorded === null ? [] : [recorded]), ...(since.get(keyOf(stack, urn)) ?? [])];
  };
}

/** Works out the edit for the steps that are adopted, and makes it if the adoption is confirmed. */
export async function editPlaybook(run: PlaybookRun, shown: Plan | ApplyReport): Promise<PlaybookEdit> {
  const { flags } = run;
  const { values, files } = await workOutEdit(run, shown);
  const isConfirmed = flags.confirm !== null;
  if (isConfirmed) await writeFiles(files);
  else for (const file of files) await checkWritable(file.fullPath, file.path);
  const ofSteps = values.map((value) => {
    const { step, path, source, desired, actual, obstacle, sharedWith, lacksOwnFile, isOfFile, dangers } = value;
    const [declared, accepted] = obstacle === 'secret' ? [null, null] : [desired, actual];
    // An id may come from another input, which names a step.
    const isDefault = obstacle === 'not_written' && desired !== null && !isOfFile && !/_ids?$/.test(path);
    return {
      address: step.address,
      path,
      source,
      declared,
      accepted,
      leftAlone: obstacle,
      sharedWith,
      lacksOwnFile,
      isOfFile,
      dangers,
      addition: isDefault ? additionFor(run, step, path, actual) : null,
    };
  });
  const listed = new Set(ofSteps.map(({ address, path }) => `${address} ${path}`));
  return {
    values: [
      ...ofSteps,
      ...undeclaredValues(run, shown).filter(({ address, path }) => !listed.has(`${address} ${path}`)),
    ],
    files: await shownFiles(run, files),
    isWritten: isConfirmed,
  };
}

/** An edited line may also have a secret, in another member of a flow map or in a comment. */
async function shownFiles(run: PlaybookRun, files: readonly EditedFile[]): Promise<PlaybookEdit['files']> {
  const { playbook, config } = run.loaded;
  const texts = planTexts(playbook, writtenTokens(playbook.steps, await knownTokens(run, config.credentials)));
  const isRisky = (line: string) => hasSecretForm(line, false) || hasHiddenWord(line, texts);
  return files.map(({ path, text, splices }) => {
    const passages = editedPassages(text, splices);
    return { path, passages: passages.some(({ before }) => before.some(isRisky)) ? null : passages };
  });
}

/**
 * The steps of this adoption, and those of an earlier one that left the playbook as it was. Any other step that differs
 * has an edit that waits for an apply, and that edit must stay.
 */
async function adoptedSteps(
  { ports }: PlaybookRun,
  { steps, target }: Plan | ApplyReport,
): Promise<readonly PlanStep[]> {
  const differing = steps.filter(({ diff, held }) => held === null && Object.keys(diff).length > 0);
  const owned = differing.some(({ change }) => change === 'none') ? (await ports.log.read(target)).model.owned : null;
  return differing.filter((step) => {
    if (step.change === 'none') return owned?.get(step.urn ?? '')?.isAdoption === true;
    return isAdopting(step);
  });
}

/** The differences that a line of the playbook may declare, each with the dangers of accepting it. */
function valuesToWrite(step: Step, adopted: PlanStep, catalogue: ProviderCatalogue) {
  const { action, desired: declared, diff } = adopted;
  const live = Object.fromEntries(Object.entries(diff).map(([field, { actual }]) => [field, actual]));
  const { resourceType: type = '', filePins = [], fileField } = catalogue.findAction(action, null) ?? {};
  const dangersWith = (fields: JsonObject) =>
    dangersOfPastChange(catalogue, type, [declared ?? {}, { ...declared, ...fields }]);
  return Object.entries(diff).flatMap(([field, sides]) => {
    const all = withWholeBlocks(differencesOf({ diff: { [field]: sides }, leaves: adopted.leaves }), declared);
    const differences = all.filter(({ path }) => !isModifier(path) && !isMark(path, step, catalogue));
    const isOfFile = filePins.includes(field) || (field === fileField && step.file !== undefined);
    const caused = causedBy(field, live, dangersWith);
    // A danger may name another field than its cause: a port that is added to an open rule is one of `sourceRanges`.
    const namesNone = (danger: DescribedDanger) => !differences.some(({ path }) => overlap(danger.path, path));
    return differences.map(({ path, desired, actual, unsetPath }) => {
      const dangers = caused.filter((danger) => overlap(danger.path, path) || namesNone(danger));
      const spelled = (value: Json) => catalogue.shortForm?.spelledFor(step, path, value)?.written ?? value;
      return { step, path, desired: spelled(desired), actual: spelled(actual), unsetPath, isOfFile, dangers };
    });
  });
}

/** The dangers of the live values that this field brings by itself, or that would not be there without it. */
function causedBy(field: string, live: JsonObject, dangersWith: (fields: JsonObject) => readonly DescribedDanger[]) {
  const textsWith = (fields: JsonObject) => dangersWith(fields).map(({ text }) => text);
  const [alone, without] = [textsWith({ [field]: live[field] ?? null }), textsWith(omit(live, [field]))];
  return dangersWith(live).filter(({ text }) => alone.includes(text) || !without.includes(text));
}

/** A provider's ownership marks share their map with the step's own labels. */
function isMark(path: string, { input, commonKeys }: Step, { labels }: ProviderCatalogue): boolean {
  const [field = '', ...key] = path.split('.');
  return (
    Object.hasOwn(labels?.marks ?? {}, field) &&
    !Object.hasOwn({ ...commonKeys?.labels, ...mapAt(input, field) }, key.join('.'))
  );
}

/** A danger's path names no elements of lists. That of a grant is null. */
function overlap(dangerPath: string | null, leafPath: string): boolean {
  return dangerPath !== null && isRelated(dangerPath, withoutPositions(leafPath));
}

async function loadIfValid(run: PlaybookRun, source: PlanSource, tokens: TokenOf) {
  const { loaded, catalogues } = run;
  const { config, options } = loaded;
  try {
    const { playbook } = await loadPlaybook(run, { config, source, options }, tokens);
    const steps = playbook.steps.filter(({ skip }) => skip === null);
    const sound = new Set(steps.map(({ address }) => address));
    return partialErrors({ catalogues, options, verb: 'plan' }, { steps, sound }).some(isError) ? null : playbook;
  } catch (error) {
    if (error instanceof DiagnosticError) return null;
    throw error;
  }
}

/** No file is written unless all are still as they were read. */
async function writeFiles(files: readonly EditedFile[]): Promise<void> {
  const hint = 'the adoption is recorded; run adopt --write again to edit the playbook';
  try {
    const contents = [];
    for (const { path, fullPath, text, splices } of files) {
      const bytes = splicedBytes(await readFile(fullPath), text, splices);
      if (bytes === null) throw new Error(`${path} changed while adopt ran`);
      contents.push({ fullPath, bytes });
    }
    for (const { fullPath, bytes } of contents) await replaceFile(fullPath, bytes);
  } catch (error) {
    throw failure('OUTPUT_WRITE', `The playbook can't be edited: ${messageOf(error)}.`, hint);
  }
}
