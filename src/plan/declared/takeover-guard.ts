// Keeps a step from renaming or taking over a resource that another playbook of its stack declares.

import { UNIQUE_LOGICAL_ID } from '../../core/advised-edits.ts';
import { FIX_OR_UNLIST, listingWords, NO_LISTING } from '../../core/advised-listings.ts';
import { advice, type Hint, hintText, mention, quoteArgument, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { Owned } from '../../core/log/fold.ts';
import { localAddress, playbooksIn } from '../../core/steps/step.ts';
import { displayObject, type JsonObject, jsonEquals, objectOf } from '../../core/values/value.ts';
import { isRenamable, placeOf } from '../../ownership/identity/resource-index.ts';
import type { LinkedStep } from '../../ownership/identity/step-resources.ts';
import { entriesOfStep } from '../facts/log-entries.ts';
import type { DecidedStep } from '../step-run.ts';
import { type StackRun, stackOf } from './in-own-stack.ts';
import type { Declarer } from './in-playbook.ts';

/** A resource that a step would give another name or another URN. */
interface Renamed {
  readonly urn: string;
  /** Undefined if the log does not have the resource. */
  readonly claim: Owned | undefined;
  /** Only the step's address ties the step to it, so the two may have nothing to do with each other. */
  readonly isByAddress: boolean;
}

/**
 * The errors that forbid an ensure step's rename or take-over, or a warning. The other playbooks are loaded only for a
 * step that does one of these.
 */
export async function judgeByOtherPlaybooks(context: StackRun, run: DecidedStep): Promise<readonly Diagnostic[]> {
  if (run.kind !== 'ensure' || run.urn === null) return [];
  const renames = await Promise.all(renamedBy(run).map((renamed) => judgeRename(context, run, renamed)));
  return [...renames.flat(), ...(run.takenClaims.length === 0 ? [] : await judgeTakeOver(context, run))];
}

/** The resources that the step would give another name or another URN. Ordinarily none. */
function renamedBy(run: DecidedStep): readonly Renamed[] {
  const { catalogue, declaration, spec } = run.item;
  const formerClaims = () => entriesOfStep(run).filter(({ urn, stack }) => urn !== run.urn && stack === run.stack);
  const byClaim = (claim: Owned): Renamed => ({ urn: claim.urn, claim, isByAddress: false });
  const { labels } = catalogue;
  if (labels !== null) {
    const identityOf = (values: JsonObject) => labels.identityOf(spec.resourceType, values);
    const before = run.owned === undefined ? valuesBefore(run) : objectOf(run.owned.lastDesired);
    const declared = identityOf(displayObject(run.desired));
    const isOther = identityOf(before) !== declared;
    const same = isOther ? [{ urn: run.urn ?? '', claim: run.owned, isByAddress: true }] : [];
    return [...same, ...formerClaims().map(byClaim)];
  }
  if (!isRenamable(declaration) || !['update', 'move', 'replace'].includes(run.change)) return [];
  const former = formerClaims();
  if (former.length > 0 || run.owned !== undefined) return former.map(byClaim);
  const urn = placeOf(catalogue, declaration, valuesBefore(run));
  return urn === null || urn === run.urn ? [] : [{ urn, claim: undefined, isByAddress: false }];
}

/** The step's values, with the live value of each field that it would change. */
function valuesBefore({ desired, diff }: DecidedStep): JsonObject {
  const live = Object.entries(diff).map(([field, { actual }]) => [field, actual]);
  return { ...displayObject(desired), ...Object.fromEntries(live) };
}

/** Refuses a rename if another playbook of the stack declares the resource, or may. Warns if one applied it last. */
async function judgeRename(context: StackRun, run: DecidedStep, renamed: Renamed): Promise<readonly Diagnostic[]> {
  const stack = stackOf(context);
  const hasOwnAddress = ({ urn }: Declarer) => renamed.isByAddress && urn !== null && urn !== renamed.urn;
  // A step with another logical id could only have meant the live resource.
  const ensurers = (await stack.ensurers())(renamed.urn)
    .filter((one) => run.live !== null || !hasOwnAddress(one))
    // A step that has nothing but the resource's name waits for this rename to free it.
    .filter(({ basis }) => basis !== 'name');
  const other = ensurers.find(({ item }) => item === null || !agree(item, run.item));
  if (other !== undefined)
    return [
      renamed.isByAddress && !hasOwnAddress(other) ? sameAddress(run, other, renamed) : declaredBy(other, renamed.urn),
    ];

  const author = renamed.claim?.playbook ?? null;
  if (author === null || author === run.item.playbook || ensurers.length > 0) return [];
  const { names, errors } = await stack.others();
  const isKnown = names.has(author) || playbooksIn(context.prepared.playbook).some(({ name }) => name === author);
  const applied = sentence`The playbook ${JSON.stringify(author)} applied ${mention(renamed.urn)} last`;
  const [error] = errors;
  if (!isKnown && error !== undefined) {
    const detail = sentence`${applied}, and may still declare it. A playbook of infra.yaml does not load: ${error.detail}`;
    return [refusal(detail, FIX_OR_UNLIST)];
  }
  if (!renamed.isByAddress) return [];
  const detail = sentence`${applied}, with a step of the same logical id. This step would make another resource of it.`;
  if (isKnown || context.ports.otherPlaybooks !== undefined) {
    const hint = isKnown
      ? advice`That playbook no longer declares it. Unless the step has moved here, ${OWN_ID}.`
      : advice`infra.yaml does not list that playbook. If it is still in use, ${OWN_ID}.`;
    return [{ ...refusal(detail, hint), severity: 'warning' }];
  }
  const listing = listingWords(context.ports.listings?.of(run.stack) ?? NO_LISTING);
  const moved = sentence`If the step has moved here, or its playbook was renamed, list all of the stack's playbooks: ${listing}, and add any others.`;
  return [refusal(detail, sentence`For a resource of its own, ${OWN_ID}. ${moved}`)];
}

/** Whether two steps that share a resource ask for the same name and parent. */
function agree(theirs: LinkedStep, ours: LinkedStep): boolean {
  const wish = ({ catalogue, spec, declaration: { urn, desired, options } }: LinkedStep) => {
    const identity = catalogue.labels?.identityOf(spec.resourceType, displayObject(desired));
    // Steps of one address may refer to parents with different logical ids.
    return identity === undefined ? displayObject(desired) : [urn, identity, options['dependencies']];
  };
  return jsonEquals(wish(theirs), wish(ours));
}

/** Refuses a take-over if another playbook of this stack declares the resource. Warns if its old stack still does. */
async function judgeTakeOver(context: StackRun, run: DecidedStep): Promise<readonly Diagnostic[]> {
  const stack = stackOf(context);
  const ensurersOf = await stack.ensurers();
  const [other] = [run, ...run.takenClaims].flatMap(({ urn }) => ensurersOf(urn ?? ''));
  if (other !== undefined) {
    const hint = `Remove it from ${other.playbook.path} first. You can declare it there again afterwards.`;
    return [refusal(`${stepWords(other)} declares it too, so this playbook does not take it over.`, hint)];
  }
  const { declarations } = await stack.others();
  return run.takenClaims.flatMap((claim) => {
    const owner = declarations
      .declarersOf(claim.urn)
      .find(({ item }) => item?.spec.kind === 'ensure' && item.stack === claim.stack);
    if (owner === undefined) return [];
    const detail = `${stepWords(owner)} still declares it in stack ${JSON.stringify(claim.stack)}, and takes ownership again at its next apply.`;
    return diagnostic('OTHER_STACK', detail, { hint: `Remove it from ${owner.playbook.path}.` });
  });
}

const OWN_ID = advice`give this step ${UNIQUE_LOGICAL_ID}`;

function sameAddress(run: DecidedStep, other: Declarer, { urn, claim }: Renamed): Diagnostic {
  const detail = sentence`${stepWords(other)} has the same logical id, so both steps mean ${mention(urn)}. They declare different resources.`;
  const remedy =
    claim?.playbook === run.item.playbook
      ? `This playbook applied it last. Give the step in ${other.playbook.path} ${hintText(UNIQUE_LOGICAL_ID)}.`
      : advice`For a resource of its own, ${OWN_ID}.`;
  return refusal(detail, sentence`${remedy} To share one resource, declare it alike in both.`);
}

function declaredBy(other: Declarer, urn: string): Diagnostic {
  const hint = `Make the same change in ${other.playbook.path}, or remove the step there.`;
  return refusal(
    sentence`${stepWords(other)} declares ${mention(urn)}, so this playbook does not rename, move or take it.`,
    hint,
  );
}

function stepWords({ playbook, step }: Declarer): string {
  return `The step ${quoteArgument(localAddress(step))} of ${playbook.path}`;
}

function refusal(detail: Hint, hint: Hint): Diagnostic {
  return diagnostic('OTHER_PLAYBOOK', detail, { hint });
}
