import { blockedFailure, type Diagnostic, failure } from '../../../core/diagnostics.ts';
import { displayObject, mapAt, textAt } from '../../../core/values/value.ts';
import { together } from '../../kit/reader-support.ts';
import type { WriteResult } from '../../write-records.ts';
import { livesThrough } from '../define-kind.ts';
import type { CreateExtras, KindDefinition, Words } from '../kind-types.ts';
import { type Live, SPEC_LABEL } from '../live-resource.ts';
import { hasLabels, NONCE_LABEL, ownershipLabels, standingOf } from '../ownership-labels.ts';
import { compare, undeclaredOf } from '../read/compare.ts';
import { isInOtherZone, Search } from '../read/find-resource.ts';
import { versionMemory } from '../read/hidden-variables.ts';
import { readinessOf } from '../read/readiness.ts';
import { folderOfField } from '../read/related-folders.ts';
import { specOf } from '../read/spec.ts';
import { resourceOf } from '../step-results.ts';
import { createWords } from '../yc/commands.ts';
import { inFolder, openReads, readOne } from '../yc/reads.ts';
import { complete, notKept } from './update.ts';
import type { YcWrite } from './write.ts';

export async function create(write: YcWrite): Promise<WriteResult> {
  return await finishCreate(write, await createOnce(write));
}

/** Sends the commands that complete a new resource. `unshown` has what the create has sent and no response shows. */
export async function finishCreate(
  write: YcWrite,
  created: Live,
  unshown: Partial<Live> = {},
  warnings: readonly Diagnostic[] = [],
): Promise<WriteResult> {
  write.hasCreated = true;
  const live = await complete(write, created);
  const { declaration, desired } = write.operation;
  const { diff } = compare(live, { declaration, desired, recorded: displayObject(desired), interrupted: null }).change;
  // A create's response lacks the fields that take a further read.
  const misread = Object.keys(diff).filter((field) => field in live.fields);
  return {
    kind: 'done',
    id: live.id,
    resource: resourceOf(live),
    readiness: readinessOf(live),
    warnings: [...warnings, ...notKept(misread)],
    undeclared: undeclaredOf({ ...live, ...unshown }),
    memory: versionMemory(live, desired),
    creationMark: live.creationMark,
  };
}

/** Re-reads the dependencies and the name, then sends at most one create command. */
export async function createOnce(write: YcWrite, paths: CreateExtras['paths'] = {}): Promise<Live> {
  const { definition, owner } = write;
  const { declaration, desired, nonce } = write.operation;
  const publicAddress = await checkDependencies(write);
  const find = () => new Search(openReads(write.yc), { declaration, desired, resourceId: null, plan: null }).find();
  const existing = await find();
  if (existing !== null) {
    // The resource appeared after the plan, and is ours only if it carries this write's nonce.
    if (existing.labels[NONCE_LABEL] === nonce) return existing;
    const detail = `The ${existing.kind} ${existing.name} (${existing.id}) appeared after the plan was made; nothing was created.`;
    throw failure('STALE', detail, 'Plan again, or adopt it.');
  }
  if (write.isResumed) throw write.uncertain('its operation has ended, but a read does not show the resource.');
  const labels = { ...ownershipLabels(owner), [SPEC_LABEL]: specOf(desired), [NONCE_LABEL]: nonce };
  const words = createWords(definition, displayObject(desired), { labels, publicAddress, paths });
  const live = definition.answersWithResource
    ? await write.sendForResource(words, 'a create')
    : await sendAndRead(write, words, find);
  const isInZone =
    !definition.answersWithResource || desired['zone_id'] === undefined || live.zoneId === desired['zone_id'];
  if (live.name === desired['name'] && isInZone && hasLabels(live.labels, labels)) return live;
  throw write.uncertain('the response describes another resource (SCOPE_MISMATCH).');
}

/** The response may lack the labels or be no resource at all, so a read confirms the create. */
async function sendAndRead(write: YcWrite, words: Words, find: () => Promise<Live | null>): Promise<Live> {
  const id = write.definition.parse(await write.send(words))?.id;
  const read = id === undefined ? find() : readOne(write.yc, write.definition, id);
  const live = await write.confirm(read, 'yc reported success, but the resource cannot be read now.');
  if (live === null) throw write.uncertain('a read does not show it yet.');
  return live;
}

/** Each dependency that a step makes must be ours, in its step's folder, in the same zone, and ready. Returns the reserved IP address, if any. */
export async function checkDependencies(write: YcWrite): Promise<string> {
  const { declaration, desired } = write.operation;
  const needed = write.definition.dependencies.flatMap(({ kind, field, required, takesId }): Needed | [] => {
    const id = textAt(desired, field);
    const logicalId = textAt(mapAt(declaration.options, 'dependencies'), field);
    const subject = `The ${kind.noun} ${id} that it needs`;
    if (takesId && logicalId === '')
      return livesThrough(write.definition, field)
        ? { kind, subject, logicalId: null, read: () => readOne(write.yc, kind, id) }
        : [];
    const yc = inFolder(write.yc, folderOfField(declaration, field));
    return id === '' && !required ? [] : { kind, subject, logicalId, read: () => readOne(yc, kind, id, { subject }) };
  });
  const seen = await together(needed.map(({ read }) => read()));
  let publicAddress = '';
  for (const [index, { logicalId, ...one }] of needed.entries()) {
    if (logicalId === null) continue;
    // A wait for this or an earlier dependency outdates the first read.
    const read = async () => (write.hasWaited ? undefined : seen[index]) ?? (await one.read());
    const live = await readUsable(write, { ...one, read }, logicalId);
    if (one.kind.links.isUsedByIp) publicAddress = onlyAddressOf(live);
  }
  return publicAddress;
}

/** A dependency of a new resource. */
interface Needed {
  readonly kind: KindDefinition;
  readonly subject: string;
  /** Null if it is given by its id, and only has to exist. */
  readonly logicalId: string | null;
  read(): Promise<Live>;
}

async function readUsable(
  write: YcWrite,
  { kind, subject, read }: Omit<Needed, 'logicalId'>,
  logicalId: string,
): Promise<Live> {
  const { owner } = write;
  const { desired } = write.operation;
  // A read may still show a status in progress after the operation has returned a ready resource.
  const live = await (kind.health.readyStatus === undefined ? read() : write.whenIdle(read));
  if (standingOf(live.labels, { ...owner, logicalId }) !== 'ours')
    throw failure(
      'NOT_OURS',
      `${subject} lacks the labels of ${logicalId}.`,
      'Apply its own step under enforce first.',
    );
  if (isInOtherZone(live, desired))
    throw failure('CONFLICT', `${subject} is in ${live.zoneId}, not in ${desired['zone_id']}.`);
  if (kind.health.readyStatus === undefined || live.status === kind.health.readyStatus) return live;
  const hint =
    live.status === 'ERROR'
      ? 'This status is final. Delete the resource, then apply again.'
      : 'Apply again when it is ready.';
  throw blockedFailure('not_ready', `${subject} is not ready: its status is ${live.status}.`, hint);
}

function onlyAddressOf({ id, publicAddresses: [ip, ...more] }: Live): string {
  if (ip === undefined || more.length > 0)
    throw failure('CONFLICT', `The address ${id} does not have exactly one public IPv4 address.`);
  return ip;
}
