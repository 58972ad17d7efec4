// Who runs a command, and what that account's roles on a folder or cloud allow. Roles on single resources don't count.
import { ownEntry } from '../../json.ts';
import { RECORDED } from '../cli/failures.ts';
import type { FakeYcState } from './state.ts';

export interface Caller {
  readonly id: string;
  /** Whether the running command is allowed in this folder or cloud. */
  mayUse(placeId: string): boolean;
}

/** Every profile is this account, which may do everything. */
export const PERSON: Caller = { id: 'ajefakeuser000000001', mayUse: () => true };

/** Each includes the earlier ones. */
const LEVELS = ['auditor', 'viewer', 'editor', 'admin'];

/** By the start of a command, where that is not the start of its roles. */
const SERVICES = {
  'serverless container': 'serverless-containers',
  'serverless function': 'functions',
  'serverless api-gateway': 'api-gateway',
};

const HIDDEN_FROM_AUDITORS =
  /^(dns zone list-records|managed-postgresql (user|database) |serverless api-gateway get-spec)/;

interface Request {
  readonly words: string;
  readonly isChange: boolean;
  /** It has `--full`. */
  readonly isFull: boolean;
  readonly administersBucket?: boolean;
}

/** `token` is YC_IAM_TOKEN, which overrides the profile. */
export function callerOf(state: FakeYcState, token: string | undefined, request: Request): Caller {
  if (!token) return PERSON;
  const id = accountOfToken(state, token);
  if (id === undefined) throw RECORDED.token_invalid();
  const sufficient = sufficientRoles(request);
  return { id, mayUse: (placeId) => rolesOn(state, id, placeId).some((role) => sufficient.includes(role)) };
}

/** Undefined for an unknown or expired token. */
export function accountOfToken({ tokens = {} }: FakeYcState, token: string): string | undefined {
  const issued = ownEntry(tokens, token);
  return issued !== undefined && issued.expiresAtMs > Date.now() ? issued.accountId : undefined;
}

/** A folder inherits the roles on its cloud. */
export function rolesOn({ folders, grants }: FakeYcState, accountId: string, placeId: string): readonly string[] {
  return [placeId, folders[placeId]?.cloudId ?? '']
    .flatMap((id) => grants[id] ?? [])
    .filter(({ subject }) => subject === `serviceAccount:${accountId}`)
    .map(({ role }) => role);
}

function sufficientRoles(request: Request): readonly string[] {
  const { words } = request;
  if (words === 'lockbox payload get') return ['lockbox.payloadViewer', 'lockbox.admin', 'admin'];
  if (words === 'iam workload-identity federated-credential list')
    return ['iam.serviceAccounts.federatedCredentialViewer', 'viewer', 'editor', 'admin'];
  const service = Object.entries(SERVICES).find(([start]) => words.startsWith(start))?.[1] ?? words.split(' ')[0];
  return LEVELS.slice(LEVELS.indexOf(levelOf(request))).flatMap((level) => [level, `${service}.${level}`]);
}

function levelOf({ words, isChange, isFull, administersBucket }: Request): string {
  if (words.endsWith('-access-binding') || words === 'kms symmetric-key delete' || administersBucket) return 'admin';
  if (isChange) return 'editor';
  return HIDDEN_FROM_AUDITORS.test(words) || (words === 'compute instance get' && isFull) ? 'viewer' : 'auditor';
}
