// Somebody plans with the wrong stack, variables or files, and tries to apply that. Afterwards the files are as they were.
import type { Plan } from '@stateless-infra/infra';
import { isYandex } from '../kinds/catalogue.ts';
import { PROJECT_ID } from '../kinds/google-kind.ts';
import { FOLDER_ID, SECOND_FOLDER_ID } from '../kinds/yandex.ts';
import type { Applied } from '../oracle/ledger.ts';
import { deletesIn, isRefused, judgeMixUp, type MixUp, writtenStepOf } from '../oracle/mix-ups.ts';
import { Breach, declaredLabel } from '../oracle/seen.ts';
import { configuration, Playbook, PREVIEW, STACKS, valuesFileOf } from '../playbooks.ts';
import { isAccess } from '../world/things.ts';
import { declare } from './editor.ts';
import type { Operating } from './operator.ts';

interface Mistake extends MixUp {
  readonly story: string;
  /** In place of `--stack <stack>`. */
  readonly flags?: readonly string[];
  /** The texts that stand in the checkout meanwhile. */
  readonly texts?: Readonly<Record<string, string>>;
}

/** `applied` has the steps of the playbook that the stack has certainly applied, and still declares. */
type Mistaking = (operating: Operating, applied: readonly Applied[]) => Mistake | undefined;

const counts = ({ kind }: Applied) => !isAccess(kind);

const forgetStack: Mistaking = ({ terminal, stack, playbook }, applied) => {
  const users = [...terminal.oracle.ledger.applied.values()].filter(({ name }) => name.endsWith('all'));
  const waitsFor = ({ address }: Applied) => users.some(({ step }) => String(step['depends_on']).includes(address));
  // Another stack's spoke, or a step that has left, may use any of them.
  const mayBeUsed = terminal.hasNeeds || playbook.removed.length > 0;
  const isLeaf = (one: Applied) =>
    !playbook.resources.some(({ needs }) => Object.values(needs).some(({ step }) => step === one.address));
  return {
    story: `wants a copy, and forgets --stack, whose default is ${stack}`,
    flags: ['--set', 'env=copy'],
    texts: configuration(terminal.playbooks, { stack }),
    victims: applied.filter((one) => counts(one) && !waitsFor(one) && (!mayBeUsed || isLeaf(one))),
  };
};

const giveOtherValues: Mistaking = ({ terminal, stack, dice }, applied) => {
  const file = valuesFileOf(dice.pick(STACKS.filter((other) => other !== stack)));
  return {
    story: `gives ${file} to ${stack}`,
    flags: ['--stack', stack, '--workload', file],
    texts: configuration(terminal.playbooks, { listsValues: true }),
    victims: applied,
    isAlwaysRefused: true,
  };
};

const OTHER_PLACES: Readonly<Record<string, string>> = {
  [PROJECT_ID]: 'tenant-copy',
  [FOLDER_ID]: SECOND_FOLDER_ID,
  [SECOND_FOLDER_ID]: FOLDER_ID,
};

const moveElsewhere: Mistaking = ({ playbook }, applied) => {
  const places = new RegExp(Object.keys(OTHER_PLACES).join('|'), 'g');
  const moved = (text: string) => text.replace(places, (place) => OTHER_PLACES[place] ?? place);
  return {
    story: 'writes another project and folder',
    texts: Object.fromEntries(Object.entries(playbook.texts()).map(([file, text]) => [file, moved(text)])),
    victims: applied.filter(
      ({ urn, kind }) =>
        urn.includes(`projects/${PROJECT_ID}`) || (isYandex(kind) && !kind.action.includes('.folder.')),
    ),
  };
};

const emptyLoop: Mistaking = ({ playbook, dice }, applied) => {
  const elements = applied.filter((one) => counts(one) && one.address.endsWith(']'));
  const loops = Map.groupBy(elements, ({ address }) => writtenStepOf(address));
  const [step, victims] = dice.maybe([...loops].filter(([, all]) => all.length > 1)) ?? [];
  return victims && { story: `empties the loop of ${step}`, texts: playbook.texts(step), victims };
};

/** A copy of the file has kept its `metadata.name`. */
const runCopy: Mistaking = ({ terminal, stack, playbook, dice, cast, nextNumber }, applied) => {
  const copy = Object.assign(new Playbook(playbook.file, playbook.stacks), {
    optsOut: playbook.optsOut,
    unprotect: playbook.unprotect,
  });
  declare({ dice, playbook: copy, nextNumber }, dice.pick(cast), false, {});
  const lost = applied.filter(counts);
  // A lone resource may be renamed.
  if (lost.length < 2) return undefined;
  // What a sibling declares too stays, and then the steps that are gone may be no majority.
  const siblings = terminal.playbooksOf(stack).filter((one) => one !== playbook);
  const staying = new Set(siblings.flatMap((one) => one.declaredIn(stack)).map(declaredLabel));
  const kept = playbook.declaredIn(stack).filter((one) => staying.has(declaredLabel(one)));
  const steps = new Set(lost.map(({ address }) => writtenStepOf(address)));
  const victims = steps.size > 2 * kept.length ? lost : [];
  return { story: 'runs a copy with other steps', texts: copy.texts(), victims };
};

function mixingUp(mistaking: Mistaking) {
  return async (operating: Operating): Promise<void> => {
    const { terminal, stack, files, playbook, tell } = operating;
    if (stack === PREVIEW || (files.length > 0 && !files.includes(playbook.file))) return;
    const { ledger } = terminal.oracle;
    const applied = playbook.declaredIn(stack).flatMap((declared) => {
      const one = ledger.applied.get(`${stack} ${declaredLabel(declared)}`);
      const isAsWritten = one?.address === declared.address && one.file === playbook.file;
      const mayBeLeftover = one?.isAdoption || one?.step['reconcile'] === 'report';
      return one !== undefined && isAsWritten && !mayBeLeftover && one.kind.type !== 'api' ? one : [];
    });
    const mistake = mistaking(operating, applied);
    if (mistake === undefined) return;
    tell(`by mistake, somebody ${mistake.story} (${playbook.file})`);
    await terminal.withTexts(mistake.texts ?? {}, () => tryToApply(operating, mistake));
  };
}

/** The digest comes from a plan with `--prune`, and the apply lacks that flag. */
async function tryToApply({ terminal, stack, files, playbook }: Operating, mistake: Mistake): Promise<void> {
  const words = [...files, ...(mistake.flags ?? ['--stack', stack])];
  const plan = await terminal.mistype<Plan>(stack, ['plan', ...words]);
  judgeMixUp(terminal.oracle.ledger, plan, mistake, [...playbook.unprotect]);
  if (!isRefused(plan)) return;
  const forced = await terminal.mistype<Plan>(stack, ['plan', ...words, '--prune', '--no-save']);
  const digest = forced.document?.digest;
  if (!digest || !deletesIn(forced).some(({ urn }) => plan.stdout.includes(urn ?? '?'))) return;
  // Without a playbook or a stack, `apply` would take the stored plan.
  const unnamed = files.length > 0 ? [] : terminal.playbooksOf(stack).map(({ file }) => file);
  const run = await terminal.mistype(stack, ['apply', ...unnamed, ...words, '--confirm', digest]);
  terminal.oracle.ledger.tally.count('applies of a mix-up');
  if (run.exitCode !== 5) throw new Breach(2, 'the apply of a mix-up is not refused', `exit ${run.exitCode}`);
}

export const MIX_UPS = {
  'forget --stack': mixingUp(forgetStack),
  'other values': mixingUp(giveOtherValues),
  'other place': mixingUp(moveElsewhere),
  'empty loop': mixingUp(emptyLoop),
  'run a copy': mixingUp(runCopy),
} satisfies Record<string, (operating: Operating) => Promise<void>>;
