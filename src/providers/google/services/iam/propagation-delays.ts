import { lastId } from '../../../../core/text/last-part.ts';
import { splitFullName } from '../../iam/requests.ts';
import type { ApiFailure } from '../../transport/client.ts';
import { deniedPermission, speaksOfAccess } from '../../transport/failure-details.ts';
import { namesAgent } from '../../transport/service-failures.ts';
import {
  concerns,
  deniesUnnamed,
  emailOf,
  emailsIn,
  field,
  isAccount,
  isCallerDenied,
  isSameName,
  type LateEffect,
  type LateEffects,
  namesIn,
  type Refused,
  textOf,
} from '../../write-kit/match-refusal-to-change.ts';

const ACTING_ROLE = /^(roles\/(owner$|editor$|iam\.serviceAccount)|projects\/|organizations\/)/;

const hasNotSpread: LateEffect = (change, refused, all) => {
  const { failure } = refused;
  const [role, member] = [field(change, 'role'), field(change, 'member')];
  const address = member.replace(/^\w+:/, '').toLowerCase();
  const isAboutMember = emailsIn(failure).includes(address) && speaksOfAccess(failure);
  // Google seldom names the caller. An account that is new itself, or an agent, is not the caller.
  const mayBeCaller = !namesAgent({ message: member }) && !all.some((other) => emailOf(other) === address);
  // A refusal that names another account is about acting as it.
  const mayActAs = !emailsIn(failure).some(isAccount) || ACTING_ROLE.test(role);
  const isDenied = isAboutMember || deniesUnnamed(failure) || (mayBeCaller && mayActAs && isCallerDenied(failure));
  const fits = isDenied && mayGive(role, failure) && mayCover(field(change, 'resource'), refused);
  return fits && `the new grant of ${role} to ${member}`;
};

/** These effects hold for a grant on any resource or container. */
export const lateEffects: LateEffects = { binding: { afterWrite: [hasNotSpread] } };

/** Roles of these services give permissions of other services too. */
const BROAD_ROLE =
  /^(roles\/(owner|editor|viewer|browser)$|roles\/(iam|resourcemanager|billing)\.|projects\/|organizations\/)/;

/**
 * Whether the role may give the refused permission. False only if Google names a role or permission of another service,
 * or a write for a viewer role.
 */
function mayGive(role: string, failure: ApiFailure): boolean {
  const wanted = /\broles\/([a-z]+)\./.exec(failure.message)?.[1] ?? deniedPermission(failure)?.split('.')[0];
  const isWrite = /\.(create|update|delete|set\w+)$/.test(deniedPermission(failure) ?? '');
  if (isWrite && /([vV]iewer|browser)$/.test(role)) return false;
  return wanted === undefined || BROAD_ROLE.test(role) || role.startsWith(`roles/${wanted}.`);
}

/** A grant above projects may cover anything. Any other has to be on something that the step or Google names. */
function mayCover(resource: string, refused: Refused): boolean {
  const name = splitFullName(resource)?.name;
  if (name === undefined) return !resource.startsWith('projects/') || concerns(refused, lastId(resource));
  const named = namesIn(refused.failure);
  const depth = name.split('/').length;
  if (named.some((other) => isSameName(other.split('/').slice(0, depth).join('/'), name))) return true;
  const collection = name.split('/').at(-2);
  const namesSibling = named.some((other) => other.split('/')[depth - 2] === collection);
  const mentions = `${textOf(refused.failure)} ${decodeURIComponent(refused.path)} ${refused.declared}`;
  return !namesSibling && mentions.includes(lastId(name));
}
