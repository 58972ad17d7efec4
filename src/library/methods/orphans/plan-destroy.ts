import { dirname, resolve, sep } from 'node:path';
import { hintText } from '../../../core/command-hints.ts';
import type { OrphansReport } from '../../../core/documents/reports.ts';
import { accessLines, UNSEEN_USERS, unmanagedLine } from '../../../core/documents/unmanaged-line.ts';
import { UNSCOPED } from '../../../core/log/facts.ts';
import type { JsonObject } from '../../../core/values/value.ts';
import { writePlaybook } from '../../../playbook/syntax/write-playbook.ts';
import type { NamedDelete } from '../../../verbs/orphans/named-deletes.ts';
import type { Removal } from '../../../verbs/orphans/removal.ts';
import { withoutStateSecrets } from '../../../verbs/watching/state-secrets.ts';
import type { WrittenRemoval } from '../../../views/model/verbs/orphans.ts';
import { shellCommand } from '../../../views/shell.ts';
import { escapeText } from '../../../views/text.ts';
import { contextWords, type HintContext, pathWord } from '../../hints/next-command.ts';
import type { Call } from '../../run/call.ts';
import { writeNew } from '../../system/output-files.ts';
import { type Authority, authText, endpointText } from '../../workspace/built-in-credentials.ts';

interface RemovalToWrite extends Removal, Pick<Authority, 'authOf'> {
  /** The path given with `--plan-destroy`. */
  readonly file: string;
  readonly stack: string;
}

/** Writes no file if there is nothing to delete. */
export async function writeRemoval(call: Call & HintContext, removal: RemovalToWrite): Promise<WrittenRemoval> {
  const { file, stack, steps, kept, cautions, named, secrets } = removal;
  // The new file may lie outside the folder of infra.yaml.
  const config = call.flags.config ?? call.loaded?.config.file ?? null;
  const isBelow = config === null || resolve(call.host.cwd, file).startsWith(dirname(config) + sep);
  const words = shellCommand([
    pathWord(file),
    ...contextWords(isBelow ? call : { ...call, flags: { ...call.flags, config } }, 'plan'),
  ]);
  const urns = named?.map(({ urn }) => urn);
  const written = {
    file,
    command: `infra plan ${words}`,
    steps: steps.length,
    kept,
    cautions,
    ...(urns && { named: withoutStateSecrets(urns, secrets) }),
  };
  if (steps.length === 0) return written;
  const text = writePlaybook({
    comment: [...commentOf(removal, words), ...cautions, ...credentialLines(removal)],
    name: `remove-orphans-of-${stack.replaceAll(/[^A-Za-z0-9]+/g, '-').replaceAll(/^-|-$/g, '')}`,
    defaults: defaultsOf(removal),
    sections: [{ comment: [], steps: steps.map((step) => ({ ...step, step: step.name, comment: [step.owned.urn] })) }],
  });
  await writeNew(call.host.cwd, file, '--plan-destroy', text);
  return written;
}

function commentOf({ stack, report, secrets, steps, kept, named = [] }: RemovalToWrite, words: string) {
  const owned = steps.length - named.length;
  const deleted = [
    ...(owned === 0 ? [] : [`the resources that stack ${stack} owns and no playbook declares (${owned})`]),
    ...(named.length === 0 ? [] : [`the unmanaged resources that --target named (${named.length})`]),
  ];
  return [
    `Deletes ${deleted.join(', and ')}. Written by infra orphans.`,
    '',
    'Review and apply it like any other playbook:',
    `  infra plan ${words}`,
    `  infra apply ${words} --confirm <digest>`,
    ...withoutStateSecrets(namedDeleteLines(report, named), secrets),
    ...(kept.length === 0
      ? []
      : ['', `Left out (${kept.length}):`, ...kept.map(({ urn, why }) => `  ${urn}: ${hintText(why)}`)]),
  ];
}

/** All that the file's reviewer must know of the unmanaged resources. */
function namedDeleteLines({ unmanaged, states }: OrphansReport, deletes: readonly NamedDelete[]): readonly string[] {
  if (unmanaged === undefined || deletes.length === 0) return [];
  const { resources, notSearched } = unmanaged;
  const entries = new Map(resources.map((one) => [one.urn, one]));
  const linesOf = ({ urn, losesData, mustBeEmpty, along }: NamedDelete) => {
    const entry = entries.get(urn);
    const details = [
      entry && escapeText(unmanagedLine(entry)),
      ...(entry ? accessLines(entry).map(escapeText) : []),
      losesData && 'Its data is deleted with it.',
      mustBeEmpty && 'The cloud refuses the delete while it has contents.',
      ...along.map((name) => `Goes along: ${name}`),
    ];
    return [`  ${urn}`, ...details.flatMap((line) => (line ? `      ${line}` : []))];
  };
  return [
    '',
    `Unmanaged (${deletes.length}):`,
    ...deletes.flatMap(linesOf),
    '',
    UNSEEN_USERS,
    ...(states === undefined ? ['No Terraform state was read.'] : []),
    ...(notSearched.length === 0 ? [] : ['Not searched:', ...notSearched.map((kind) => `  ${kind}`)]),
  ];
}

/** Auth and endpoint come from the caller or the playbooks, never from the log, which others can write to. */
function defaultsOf({ stack, authOf, steps, named = [] }: RemovalToWrite): JsonObject {
  const providers = new Set(steps.map(({ owned }) => owned.provider));
  const [only] = providers;
  const { auth, endpoint } = authOf(stack, providers.size === 1 ? only : undefined);
  const isGoogle = only === 'google' && providers.size === 1;
  return {
    ...(stack === UNSCOPED ? {} : { stack }),
    ...(named.length > 0 && { prune: false }),
    ...(endpoint === null ? {} : { endpoint: endpointText(endpoint) }),
    ...(auth === null && !isGoogle ? {} : { auth: authText(auth) }),
  };
}

const MAX_NAMED = 10;

/** A comment that names the credentials in the orphans' facts. */
function credentialLines({ steps }: Removal): readonly string[] {
  const recorded = steps.map(({ owned }) => (owned.credential ?? '').replaceAll(/[^A-Za-z0-9._-]+/g, '').slice(0, 64));
  const names = new Set(recorded.filter((name) => name !== ''));
  if (names.size === 0) return [];
  return ['', `The log says they were made with: ${[...names].sort().slice(0, MAX_NAMED).join(', ')}`];
}
