// Rule 5, judged by a report of `drift --strict`.
import type { DriftEntry, DriftReport } from '@stateless-infra/infra';
import type { MutableField } from '../kinds/kind.ts';
import { NO_TIER, TIER } from '../outputs.ts';
import { isSame, valueAt } from '../values.ts';
import { isAccess, labelOf, type Thing, type Things } from '../world/things.ts';
import { isUnacceptable } from './adoptions.ts';
import { differsFromNamesakes } from './deletes.ts';
import { judgeRecordedEdits } from './edits.ts';
import type { Applied, Ledger } from './ledger.ts';
import { hasFailed } from './readiness.ts';
import {
  Breach,
  type Command,
  declaredLabel,
  declaredValue,
  isCreateOnly,
  liveValueOf,
  namesField,
  openEditsIn,
  thingsLabelled,
} from './seen.ts';

export function judgeDrift(ledger: Ledger, drift: Command<DriftReport>): void {
  const { document, stack, files, things, exitCode } = drift;
  if (!document?.resources) return;
  judgeFailures(document);
  const openEdits = openEditsIn(document.diagnostics);
  const untouched = new Set<DriftEntry>();
  for (const applied of [...ledger.applied.values()].filter((one) => one.stack === stack)) {
    const label = labelOf(applied.thing);
    const entry = document.resources.find(({ urn }) => urn === applied.urn);
    if (entry === undefined && files.length > 0 && !drift.declared.some((one) => declaredLabel(one) === label))
      continue;
    if (entry === undefined) throw new Breach(5, 'drift leaves out an owned resource', label);
    if (entry.drift === 'unchecked') continue;
    const present = thingsLabelled(things, label);
    const thing = present.find((one) => ledger.biographyOf(one) === applied.biography);
    if (thing === undefined) {
      judgeDeleted(ledger, applied, entry, drift);
      continue;
    }
    for (const field of applied.kind.mutableFields) judgeField(ledger, { applied, thing, entry }, field);
    const said = openEdits.filter(({ urn }) => urn === entry.urn);
    judgeRecordedEdits(ledger, applied, thing, said);
    if (entry.why?.includes('of the stack') && hasOutdatedOutput(applied, drift)) continue;
    if (entry.why?.includes('was published with') && hasOutdatedTier(entry.why, thing, drift)) continue;
    // A stack can adopt a resource that has failed, and a failure is drift.
    if (entry.why !== null && hasFailed(applied, thing, things)) continue;
    if (isUntouched(applied) && !hasUnownedElement(ledger, thing, things)) untouched.add(entry);
  }
  const noisy = [...untouched].find((entry) => !isAsApplied(entry));
  if (noisy !== undefined) throw new Breach(5, 'an untouched resource has drift', JSON.stringify(noisy).slice(0, 700));
  const hasDrift = document.resources.some(
    (entry) => ['missing', 'modified'].includes(entry.drift) || entry.unmanaged_fields.length > 0,
  );
  if ((hasDrift || openEdits.length > 0) && exitCode === 0)
    throw new Breach(5, 'drift is found, and the exit code is 0', '');
  const isQuiet =
    document.resources.every((entry) => untouched.has(entry)) &&
    openEdits.length === 0 &&
    !document.grants?.length &&
    !document.violations?.length;
  if (isQuiet && exitCode !== 0) throw new Breach(5, 'an untouched stack is not quiet', `exit ${exitCode}`);
  if (drift.argv.includes('--grants')) judgeGrants(ledger, drift);
}

/** An open edit makes a resource `modified`, although nobody has changed it. */
function isAsApplied({ drift, fields, why, unmanaged_fields, open_edits = [] }: DriftEntry): boolean {
  const hasOnlyOpenEdits = drift === 'modified' && open_edits.length > 0 && fields.length === 0 && why === null;
  return (drift === 'in_sync' || hasOnlyOpenEdits) && unmanaged_fields.length === 0;
}

/** Without a gap that is `failed`, a report without findings says "No drift". */
function judgeFailures({ resources, diagnostics, not_checked = [] }: DriftReport): void {
  const unread = [
    ...resources.filter((entry) => entry.drift === 'unchecked' && entry.ignored === null).map(({ urn }) => urn),
    ...diagnostics.filter(({ code }) => /^(GRANTS|METADATA)_UNCHECKED$/.test(code)).map(({ detail }) => detail),
  ];
  if (unread.length > 0 && !not_checked.some(({ failed }) => failed))
    throw new Breach(5, 'a read has failed, and drift is not incomplete', unread.join(', '));
}

/** Another stack's record of a deleted thing stays in the log, and its successor differs from that record. */
function isUntouched({ biography: { wasTouched, writers, predecessor }, stack }: Applied): boolean {
  return !wasTouched && [...writers, ...(predecessor?.claims ?? [])].every((other) => other === stack);
}

/** The step reads an output of the needed stack, and was last applied with another value than the published one. */
function hasOutdatedOutput(applied: Applied, { declared }: Command): boolean {
  const byLabel = declared.find((one) => declaredLabel(one) === labelOf(applied.thing));
  // The step may have given its resource another name since.
  const { reads = [], step } = byLabel ?? declared.find(({ address }) => address === applied.address) ?? {};
  return reads.some((path) => !isSame(valueAt(step, `input.${path}`), valueAt(applied.step, `input.${path}`)));
}

/** Another playbook of the stack may have changed the label since the output was published. */
function hasOutdatedTier(why: string, { fields }: Thing, { published }: Command): boolean {
  const [name = ''] = /(?<=output )tier\w*/.exec(why) ?? [];
  return name in published && published[name] !== (valueAt(fields, TIER) ?? NO_TIER);
}

/** An element that its stack has forgotten is an undeclared field of its perimeter. */
function hasUnownedElement(ledger: Ledger, { type, key }: Thing, things: Things): boolean {
  if (type !== 'accesscontextmanager.servicePerimeters') return false;
  return [...things.values()].some((one) => one.parent === key && ledger.biographyOf(one).claims.size === 0);
}

/** A deleted folder or project keeps its grants and tags for an undelete, and Google still answers them. */
function waitsInDeletedHolder({ type, parent }: Thing, things: Things): boolean {
  const isKept = type === 'grant' || type === 'cloudresourcemanager.tagBindings';
  return isKept && parent !== null && /^(folders|projects)\/[^/]+$/.test(parent) && !things.has(parent);
}

/** For a resource that is gone, though another may have its name. */
function judgeDeleted(
  ledger: Ledger,
  { thing, kind }: Applied,
  entry: DriftEntry,
  { things, document }: Command<DriftReport>,
): void {
  const subject = 'deletions that drift must show';
  const [namesake] = thingsLabelled(things, labelOf(thing));
  // A key or a grant has the name of its account, so a rename of the account changes its label.
  const isRenamed = namesake === undefined && things.has(thing.key);
  const successor = namesake && ledger.biographyOf(namesake);
  if (isRenamed || successor?.isOwn) return;
  ledger.tally.count(subject);
  const isNoted = document?.diagnostics.some(({ code, urn }) => code === 'NAMESAKE' && urn === entry.urn);
  if (entry.drift !== 'in_sync' || isNoted) return;
  // Each upload gives an object a new time of creation.
  if (namesake !== undefined && (kind.id === 'object' || !differsFromNamesakes(namesake, kind)))
    ledger.tally.excuse(subject, 'a recreated resource without a uid');
  else if (successor?.meetsUnansweredCreate)
    ledger.tally.excuse(subject, 'a resource that somebody else made after a create without a response');
  else if (waitsInDeletedHolder(thing, things)) ledger.tally.excuse(subject, 'the contents of a deleted container');
  else throw new Breach(5, `drift does not see a ${namesake ? 'recreated' : 'deleted'} resource`, labelOf(thing));
}

interface Reported {
  readonly applied: Applied;
  readonly thing: Thing;
  readonly entry: DriftEntry;
}

function judgeField({ tally }: Ledger, { applied, thing, entry }: Reported, field: MutableField): void {
  if (isCreateOnly(applied.step, field.input)) return;
  const place = `${labelOf(thing)} ${field.input}`;
  const [was, is] = [applied.thing, thing].map((one) => liveValueOf(one, field));
  const declared = declaredValue(applied, field);
  if (declared !== undefined && String(valueAt(entry.desired, field.input)).startsWith('***redacted***'))
    throw new Breach(5, 'the log has a placeholder for a declared value', place);
  const wasLeft = applied.isAdoption && isUnacceptable(applied, applied.thing, field);
  const lastApply = applied.biography.lastApplies.get(applied.stack);
  if (isSame(wasLeft ? lastApply && declaredValue(lastApply, field) : was, is)) return;
  const subject = applied.isAdoption ? 'fields that changed after an adoption' : 'fields that drift must show';
  tally.count(subject);
  if (namesField([...entry.fields, ...entry.unmanaged_fields.map(({ path }) => path)], field.input)) return;
  if (wasLeft && lastApply === undefined && field.values.includes(is)) tally.excuse(subject, 'an unknown last apply');
  else if (declared === undefined && applied.biography.valuesSeen.has(`${field.input}=${is}`))
    tally.excuse(subject, 'a baseline that may be older');
  else throw new Breach(5, `drift does not see a changed ${declared === undefined ? 'undeclared ' : ''}field`, place);
}

function judgeGrants(ledger: Ledger, { document, things, stack }: Command<DriftReport>): void {
  const isUnchecked = document?.not_checked?.some(
    ({ reason, failed }) => /grants$/.test(reason) || (failed && /policies|unread$/.test(reason)),
  );
  for (const grant of [...things.values()].filter((one) => isAccess(one) && one.name.endsWith('hand'))) {
    const holder = things.get(grant.parent ?? '');
    const applied = holder && ledger.applied.get(`${stack} ${labelOf(holder)}`);
    if (holder === undefined || applied?.biography !== ledger.biographyOf(holder) || isUnchecked) continue;
    if (!JSON.stringify([document?.grants, document?.resources]).includes(grant.name))
      throw new Breach(5, "drift --grants does not see a stranger's grant", `${grant.name} on ${labelOf(holder)}`);
  }
}
