// Lists the claims that no playbook covers. No `--prune` deletes them, because a playbook that infra.yaml does not
// list may still declare them.

import { editWords, RELEASE } from '../../core/advised-edits.ts';
import { ITS_FILE, listingWords, NO_LISTING } from '../../core/advised-listings.ts';
import {
  advice,
  type Hint,
  infra,
  joinHints,
  mention,
  mentionAll,
  PLAYBOOK,
  sentence,
} from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { allClaims, claimsOn, isMade, type Owned } from '../../core/log/fold.ts';
import { withoutKeys } from '../../core/steps/address.ts';
import { isGeneratedName } from '../../core/steps/generated-names.ts';
import { localAddress, type Playbook, playbooksIn } from '../../core/steps/step.ts';
import type { Ownership } from '../../ownership/identity/resource-index.ts';
import { isNameOf, isSelected } from '../../ownership/identity/target-selection.ts';
import { byUrn } from '../../ownership/orphans.ts';
import { isProtected, protectionOf } from '../../ownership/protection/protection.ts';
import type { VerbOptions } from '../engine-ports.ts';
import { usualStackOf } from '../prepare/prepare.ts';
import { type GivenPlaybooks, invalidPlaybook, StackDeclarations, type StackPorts } from './in-own-stack.ts';
import { type Declarations, stacksOfPlaybooks } from './in-playbook.ts';
import { recordedBy } from './undeclared-resources.ts';

/** The most URNs that one message spells out. */
const MAX_NAMED = 20;

const OF_OTHER_REPOSITORY =
  "If another repository has that playbook, leave them alone, and give this repository's stacks other names.";
const RETIRED = 'If you have retired it, see "Resources that no playbook covers" in docs/reference/stacks.md of infra.';

/**
 * A `NO_PLAYBOOK` diagnostic for each stack and playbook with such claims, and a warning of a playbook that might
 * declare them but does not load. The other playbooks are loaded only if none of them has the name in a claim.
 */
export async function unansweredClaims(
  ports: StackPorts,
  ownership: Ownership,
  run: GivenPlaybooks,
): Promise<readonly Diagnostic[]> {
  const { options } = run;
  const playbooks = run.playbooks.flatMap(playbooksIn);
  const stacks = stacksOfPlaybooks(playbooks, options);
  const isGiven = recordedBy(playbooks, options);
  const claims = allClaims(ownership.model);
  const ofOthers = claims.filter((claim) => stacks.has(claim.stack) && !isGiven(claim));
  const ofLeftStacks = playbooks
    .flatMap((playbook) => inLeftStacks(playbook, claims, stacks, options))
    .filter(({ stack }) => ports.otherPlaybooks?.listsStack(stack) !== true);
  if (ofOthers.length + ofLeftStacks.length === 0) return [];

  const listed = (await ports.otherPlaybooks?.list()) ?? [];
  const names = new Set(listed.map(({ name }) => name));
  const suspects = [...ofOthers.filter(({ playbook }) => !names.has(playbook)), ...ofLeftStacks].filter((claim) =>
    isSelected(options, (word) => isNameOf(ownership, claim, word, options)),
  );
  const declarations = new StackDeclarations(ports, ownership, run);
  const { undeclared, errors } = await declarations.partition(suspects);
  const groups = Map.groupBy(undeclared.toSorted(byUrn), ({ stack, playbook }) => `${stack} ${playbook}`);
  const pending = [...groups.values()].map(async (group, index) => {
    const [{ stack, playbook }] = group as [Owned];
    const isOfGiven = !stacks.has(stack);
    const why = isOfGiven ? 'which has no step in that stack any more' : 'which infra.yaml does not list';
    const more = group.length > MAX_NAMED ? ` and ${group.length - MAX_NAMED} more` : '';
    const urns = group.slice(0, MAX_NAMED).map(({ urn }) => urn);
    const ofStack = claims.filter((claim) => claim.stack === stack);
    const isOurs = isOfGiven || wasRenamed(playbook, ofStack, ownership, declarations.given());
    const detail = sentence`${isOurs ? '' : 'Another repository on this log may own these. '}Stack ${JSON.stringify(stack)} owns resources from the playbook ${JSON.stringify(playbook)}, ${why}: ${mentionAll(urns)}${more}.`;
    const file = index === 0 ? 'clean-up.yaml' : `clean-up-${index + 1}.yaml`;
    const hint = joinHints(
      [
        ...(isOfGiven ? [] : [OF_OTHER_REPOSITORY, await hintToList(ports, stack, playbook)]),
        ...(isOurs ? waysOut(ownership, group, { stack, file, paths: listed.map(({ path }) => path) }) : [RETIRED]),
      ],
      ' ',
    );
    // Without a list, a stack of several playbooks is the likelier cause.
    const severity = isOfGiven || ports.otherPlaybooks !== undefined ? 'warning' : 'note';
    return diagnostic('NO_PLAYBOOK', detail, { severity, hint, ...(urns.length === 1 && { urn: urns[0] ?? null }) });
  });
  const found = await Promise.all(pending);
  return found.length === 0 ? [] : [...errors.slice(0, 1).map(invalidPlaybook), ...found];
}

async function hintToList({ listings }: StackPorts, stack: string, playbook: string | null): Promise<Hint> {
  const file = (await listings?.fileOf(playbook)) ?? ITS_FILE;
  return advice`If it is in use here, list it: ${listingWords(listings?.of(stack) ?? NO_LISTING, file)}.`;
}

/**
 * Whether `name` is the former name of one of the run's playbooks, which then has one of its steps with the same
 * resource. A project or an API proves nothing, because repositories share those. Nor does the example of `init`.
 */
function wasRenamed(name: string | null, claims: readonly Owned[], ownership: Ownership, given: Declarations): boolean {
  const common = ['isProjectWide', 'isUpkeep', 'isContainer'] as const;
  return claims
    .filter(({ playbook, formerPlaybooks = [] }) => [playbook, ...formerPlaybooks].includes(name))
    .filter((claim) => !common.some((trait) => ownership.hasTrait(claim, trait)))
    .some((claim) =>
      given
        .declarersOf(claim.urn)
        .some(
          ({ step, playbook, urn }) =>
            urn !== null && localAddress(step) === claim.step && !isGeneratedName(playbook.name),
        ),
    );
}

/** Appends `more`, without a second warning of a playbook that does not load. */
export function withUnanswered(diagnostics: readonly Diagnostic[], more: readonly Diagnostic[]): readonly Diagnostic[] {
  const isUnloaded = ({ code }: Diagnostic) => code === 'OTHER_PLAYBOOK_INVALID';
  return [...diagnostics, ...(diagnostics.some(isUnloaded) ? more.filter((one) => !isUnloaded(one)) : more)];
}

/**
 * The playbook's claims in stacks that it has left, because the step or loop element with that `stack` is gone. The same
 * playbook may also be applied to other stacks, with `--stack` or other values. Each has its own check, so
 * a stack counts only if it has none of today's steps, and something shows that its step chose it.
 */
function inLeftStacks(
  playbook: Playbook,
  claims: readonly Owned[],
  stacks: ReadonlySet<string>,
  options: VerbOptions,
): readonly Owned[] {
  const own = claims.filter((claim) => claim.playbook === playbook.name);
  const elsewhere = own.filter(({ stack }) => !stacks.has(stack));
  if (elsewhere.length === 0) return [];
  const addresses = new Set<string | null>(playbook.steps.map(localAddress));
  const usual = usualStackOf(playbook, options);
  const withOwnStack = new Set(
    playbook.steps.flatMap(({ name, stack }) => (stack === null || stack === usual ? [] : name)),
  );
  const runs = new Set(own.flatMap(({ stack, lastExecutionId }) => (stacks.has(stack) ? [lastExecutionId] : [])));
  // A stored fact may lack `playbook_stack`, and then leaves only the other signs.
  const choseItsStack = ({ step, stack, lastExecutionId, playbookStack }: Owned) =>
    playbookStack === usual ||
    withOwnStack.has(withoutKeys(step ?? '')) ||
    isNamedAfterKey(stack, step ?? '') ||
    runs.has(lastExecutionId);
  return [...Map.groupBy(elsewhere, ({ stack }) => stack).values()]
    .filter((group) => !group.some(({ step }) => addresses.has(step)) && group.some(choseItsStack))
    .flat();
}

/** Whether a key of the address is among the words of the stack's name, as `teams[web]/access` is for `team-web`. */
function isNamedAfterKey(stack: string, address: string): boolean {
  const words = (text: string) => `-${text.replaceAll(/[_.]/g, '-')}-`;
  return [...address.matchAll(/\[([^\]]*[^\]\d][^\]]*)\]/g)].some(([, key = '']) => words(stack).includes(words(key)));
}

interface CleanUp {
  readonly stack: string;
  readonly file: string;
  /** The listed playbooks that the run was not given. */
  readonly paths: readonly string[];
}

/** A sentence for the claims that a clean-up deletes, and one for each sort of claim that it would leave. */
function waysOut(ownership: Ownership, claims: readonly Owned[], { stack, file, paths }: CleanUp): readonly Hint[] {
  const sortOf = (claim: Owned) => {
    if (
      ownership
        .ownedAs(claim.urn)
        .flatMap(claimsOn)
        .some((other) => other.stack !== stack)
    )
      return 'shared';
    return isProtected(protectionOf(ownership, claim)) ? 'protected' : 'deletable';
  };
  const sorts = Map.groupBy(claims, sortOf);
  const [deletable = [], shared = [], kept = []] = (['deletable', 'shared', 'protected'] as const).map((sort) =>
    sorts.get(sort),
  );
  const cleanUp = (some: readonly Owned[]) => {
    const names = some.map(({ urn, playbook, step }) =>
      some.length > MAX_NAMED && step ? `${playbook}/${withoutKeys(step)}` : urn,
    );
    const targets = [...new Set(names)].flatMap((name) => ['--target', name]);
    const found = some.every(isMade) ? [] : ['--include-found'];
    return infra('orphans', PLAYBOOK, ...paths, '--stack', stack, ...targets, ...found, '--plan-destroy', file);
  };
  const hints: Hint[] = [];
  if (deletable.length > 0) {
    const found = deletable.every(isMade) ? '' : ', also those that the stack only found';
    hints.push(advice`To delete them${found}, run \`${cleanUp(deletable)}\`, and apply that file.`);
  }
  if (kept[0] !== undefined)
    hints.push(
      sentence`Protection keeps ${firstOf(kept)}. To delete such a resource, declare it with ${editWords(RELEASE)} in a playbook of only that stack, apply that, and destroy it with its data.`,
    );
  if (shared.length > 0)
    hints.push(
      advice`Another stack owns ${firstOf(shared)} too. To stop managing it in this stack: \`${infra('forget', ...shared.map(({ urn }) => urn), '--stack', stack)}\``,
    );
  return hints;
}

function firstOf([first, ...others]: readonly Owned[]): Hint {
  return sentence`${mention(first?.urn ?? '')}${others.length === 0 ? '' : ` and ${others.length} more`}`;
}
