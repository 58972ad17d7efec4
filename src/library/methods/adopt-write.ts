// `adopt --write`: the edit of the playbook's files that goes with an adoption.
import { readFile } from 'node:fs/promises';
import { DiagnosticError, failure, isError, messageOf } from '../../core/diagnostics.ts';
import { type ApplyReport, isPending, type Plan, type PlanStep } from '../../core/documents/plan.ts';
import type { PlaybookEdit } from '../../core/documents/playbook-edit.ts';
import { partialErrors } from '../../plan/prepare/prepare.ts';
import { acceptLiveValues, type EditedFile } from '../../playbook/edit/accept.ts';
import type { Difference } from '../../playbook/edit/input-edits.ts';
import { spliced, splicedBytes } from '../../playbook/edit/splices.ts';
import { hasTexts, type PlanSource } from '../../playbook/files/playbook-files.ts';
import { playbookEditDocument, withPlaybookEdit } from '../../views/model/playbook-edit.ts';
import { EXIT, strongest } from '../exit-codes.ts';
import { applyCommandFor } from '../hints/next-command.ts';
import { knownTokens } from '../playbooks/credentials.ts';
import { loadPlaybook } from '../playbooks/load-playbook.ts';
import type { Appendix, PlaybookRun } from '../run/playbook-run.ts';
import { checkWritable, replaceFile } from '../system/new-files.ts';

export function editAppendix(run: PlaybookRun, others: Appendix): Appendix {
  return async (shown) => {
    const [edit, { keys, exit }] = [await editPlaybook(run, shown), await others(shown)];
    const needsCommand = !edit.isWritten && shown.digest !== null && !shown.steps.some(isPending);
    const confirmation = needsCommand ? `${applyCommandFor('adopt', run, false)} --confirm ${shown.digest}` : null;
    const isPendingEdit = run.flags.detailedExitcode && !edit.isWritten && edit.files.length > 0;
    return {
      addTo: (view) => withPlaybookEdit(view, edit, confirmation),
      keys: { ...keys, write: playbookEditDocument(edit) },
      exit: strongest([exit, isPendingEdit ? EXIT.pending : EXIT.done]),
    };
  };
}

/** Works out the edit for the steps that are adopted, and makes it if the adoption is confirmed. */
async function editPlaybook(run: PlaybookRun, shown: Plan | ApplyReport): Promise<PlaybookEdit> {
  const { loaded, host, flags } = run;
  const editing = { playbook: loaded.playbook, source: loaded.fullSource, cwd: host.cwd };
  const load = (source: PlanSource) => loadIfValid(run, source);
  const differences = (await adoptedSteps(run, shown)).flatMap((step) => differencesOf(run, step));
  const { values, files } = await acceptLiveValues({ ...editing, load }, differences);
  const isConfirmed = flags.confirm !== null;
  if (isConfirmed) await writeFiles(files);
  else for (const file of files) await checkWritable(file.fullPath, file.path);
  return {
    values: values.map(({ step, path, source, desired, actual, obstacle, dangers }) => {
      const [declared, accepted] = obstacle === 'secret' ? [null, null] : [desired, actual];
      return { address: step.address, path, source, declared, accepted, leftAlone: obstacle, dangers };
    }),
    files: files.map(({ path, text, splices }) => ({
      path,
      texts: hasTexts(loaded.source) ? { before: text, after: spliced(text, splices) } : null,
    })),
    isWritten: isConfirmed,
  };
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
    return 'outcome' in step ? step.outcome === 'adopted' : step.change === 'adopt';
  });
}

function differencesOf(
  { loaded, catalogues }: PlaybookRun,
  { address, provider, action, desired: declared, diff, leaves = [] }: PlanStep,
) {
  const step = loaded.playbook.steps.find((one) => one.address === address);
  const catalogue = catalogues.get(provider);
  if (step === undefined || catalogue === undefined) return [];
  const fields = Object.entries(diff).map(([path, sides]) => ({ ...sides, path }));
  const accepted = { ...declared, ...Object.fromEntries(fields.map(({ path, actual }) => [path, actual])) };
  const type = catalogue.findAction(action, null)?.resourceType ?? '';
  const dangers = catalogue.dangersOf(type, declared ?? {}, accepted);
  // No line of a playbook declares a provider's marks, or the keys that begin with `@`.
  const isDeclared = ({ path }: Difference) => !catalogue.marks?.includes(path) && !path.startsWith('@');
  return (leaves.length > 0 ? leaves : fields).filter(isDeclared).map(({ path, desired, actual }) => {
    return { step, path, desired, actual, dangers: dangers.filter((danger) => overlap(danger.path, path)) };
  });
}

/** A danger's path names no elements of lists. */
function overlap(dangerPath: string, leafPath: string): boolean {
  const [one, other] = [`${dangerPath}.`, `${leafPath.replace(/\[.*?\]/g, '')}.`];
  return one.startsWith(other) || other.startsWith(one);
}

async function loadIfValid(run: PlaybookRun, source: PlanSource) {
  const { loaded, catalogues } = run;
  const { config, options } = loaded;
  try {
    const { playbook } = await loadPlaybook(
      run,
      { config, source, options },
      await knownTokens(run, config.credentials),
    );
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
