import { baselineOf } from '../../../core/changes/baseline.ts';
import { furtherParts, staleBecause } from '../../../core/changes/changed-since-plan.ts';
import { sentence } from '../../../core/command-hints.ts';
import { causeOf, type Diagnostic, DiagnosticError, diagnostic, failure, withLead } from '../../../core/diagnostics.ts';
import { listAt, objectOf, textAt } from '../../../core/values/value.ts';
import { PLACEHOLDERS } from '../../kit/placeholders.ts';
import type { WriteResult } from '../../write-records.ts';
import { COMPOSE_FLAG, SWITCHES } from '../inputs/machine-settings.ts';
import type { Live } from '../live-resource.ts';
import { type PrivateCopy, privateCopy } from '../private-copy.ts';
import { createOnce, finishCreate } from '../writes/create.ts';
import { readBeforeUpdate, sendAndRead, sendOne, updateFrom } from '../writes/update.ts';
import type { YcWrite } from '../writes/write.ts';
import { readOne } from '../yc/reads.ts';
import { readNewAddress, withRemovedAddress } from './address-reads.ts';
import { COMPOSE, contentToSend, FILES, type MachineFile } from './machine-files.ts';
import { rememberedMetadata, sentMetadata } from './metadata.ts';
import { withDeclaredItems } from './metadata-reads.ts';
import { ADD_ADDRESS, ADDRESS_FIELDS, lostAddressParts, REMOVE_ADDRESS } from './public-address.ts';

/** The private copies of the user data and the Compose file last as long as the command `create`. */
export async function createMachine(write: YcWrite): Promise<WriteResult> {
  const { operation, yc } = write;
  const copies = new Map<MachineFile, PrivateCopy>();
  const warnings: Diagnostic[] = [];
  let created: Live;
  try {
    for (const file of FILES.filter(({ isSent }) => isSent(operation.desired)))
      copies.set(file, await privateCopy(await contentToSend(file, operation, yc.files), yc.files, file.noun));
    created = await createOnce(write, Object.fromEntries([...copies].map(([{ input }, { path }]) => [input, path])));
  } finally {
    for (const [{ noun }, copy] of copies) {
      const detail = `The private copy of the ${noun} could not be removed.`;
      if (!(await copy.remove())) warnings.push(diagnostic('UNSAFE_PATH', detail, { severity: 'warning' }));
    }
  }
  return await finishCreate(write, created, { metadata: sentMetadata(operation.desired) }, warnings);
}

/** The output of these verbs is undocumented, so a read confirms them. */
const READ_BACK = ['add-metadata', 'update-container', 'update-network-interface', REMOVE_ADDRESS, ADD_ADDRESS];

export async function updateMachine(write: YcWrite): Promise<WriteResult> {
  const { yc, definition, operation } = write;
  const { desired, observation: planned } = operation;
  const [flag, placeholder] = COMPOSE_FLAG;
  const compose = { flag, placeholder, noun: COMPOSE.noun, content: () => contentToSend(COMPOSE, operation, yc.files) };
  // A late variable may spoil the file, and that must show before the first command.
  if (COMPOSE.digest in (planned?.change.diff ?? {})) await compose.content();
  // An update changes only declared items, which no baseline has, and a serial console that has left the step.
  const metadata = {
    ...rememberedMetadata(planned?.undeclared ? baselineOf(planned.undeclared({})) : {}),
    ...(planned?.change.clears?.['serial_port'] === false && { [SWITCHES.serial_port.item]: false }),
  };
  const amend = (live: Live) => withDeclaredItems({ ...live, metadata }, desired, planned?.actual ?? {}, yc);
  const before = await readBeforeUpdate(write, amend);
  const ip = await ipToAdd(write, before);
  const ipPlaceholder = PLACEHOLDERS.publicAddress(textAt(desired, 'address_id'));
  return await updateFrom(write, before, {
    amend,
    unshownFields: (live) =>
      'address_id' in (planned?.actual ?? {}) ? { address_id: addressIdNow(write, live, ip) } : {},
    // A machine loses its address before it gets another one.
    movedBefore: (next) => (next.includes(ADD_ADDRESS) ? ['nat'] : []),
    send: (words, id) => {
      if (!READ_BACK.includes(words[definition.command.length] ?? '')) return sendOne(write, words, id);
      const filled = words.map((word) => (word === ipPlaceholder ? (ip ?? word) : word));
      return sendAndRead(write, filled, id, compose);
    },
    aroundCommands: async (commands, sendThem) => {
      const sends = (verb: string) => commands.some((words) => words.includes(verb));
      if (sends(REMOVE_ADDRESS)) await checkRemovedAddress(write, before);
      const sent = sendThem();
      return await (sends(ADD_ADDRESS) ? sent.catch((error) => sayIfWithoutAddress(write, before.id, error)) : sent);
    },
  });
}

/** The IP of the reserved address that the update adds, if any. Throws STALE unless the machine can still have it. */
async function ipToAdd(write: YcWrite, machine: Live): Promise<string | undefined> {
  const { operation } = write;
  if (operation.observation?.change.diff['address_id'] === undefined) return undefined;
  const found = await readNewAddress(machine, operation, write.openReads());
  if (found === null || 'ip' in found) return found?.ip;
  throw failure('STALE', sentence`${found.why.detail} Nothing was changed.`, found.why.hint);
}

/** Throws STALE if the address that the update is about to remove is not the one that the plan has shown. */
async function checkRemovedAddress(write: YcWrite, machine: Live): Promise<void> {
  const { operation } = write;
  const plannedId = textAt(operation.observation?.change.before ?? {}, 'address_id');
  const now = await withRemovedAddress(machine, plannedId, operation, write.openReads());
  const departure = furtherParts(
    operation.assessment?.lostParts,
    lostAddressParts(now, operation.desired, ADDRESS_FIELDS),
  );
  if (departure !== null) throw new DiagnosticError([staleBecause(departure)]);
}

/**
 * The `address_id` of a machine during its update, which no response shows. The IP stands for an address that the plan
 * does not know.
 */
function addressIdNow({ operation: { desired, observation } }: YcWrite, { nat }: Live, addedIp?: string): string {
  const ip = nat?.ip ?? '';
  if (ip === addedIp) return textAt(desired, 'address_id');
  const isAsPlanned = addedIp === undefined || listAt(objectOf(observation?.resource), 'public_addresses').includes(ip);
  return isAsPlanned ? textAt(observation?.actual ?? {}, 'address_id') : ip;
}

/** Rethrows the error of an update that was to add an address, and says so if the machine is left without one. */
async function sayIfWithoutAddress({ yc, definition }: YcWrite, id: string, error: unknown): Promise<never> {
  const why = causeOf(error);
  const now = await readOne(yc, definition, id).catch(() => null);
  if (now?.nat !== undefined) throw error;
  const lead = `The machine ${now === null ? 'may have' : 'has'} no public address now.`;
  throw new DiagnosticError([withLead(lead, why)]);
}
