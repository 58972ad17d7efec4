import type { JsonObject } from '../../json.ts';
import { precondition } from '../cli/failures.ts';
import type { FakeYcState, Row, Stored } from './state.ts';

export function storedOf(state: FakeYcState, kind: string): readonly Stored[] {
  return Object.values(state.services[kind] ?? {});
}

export function partOf({ parts }: Stored, name: string): Row[] {
  parts[name] ??= [];
  return parts[name];
}

/** Refuses to delete a resource that another one names. An ACL's grant holds its account no more than a binding does. */
export function checkUnused(state: FakeYcState, id: string): void {
  const mentions = (value: JsonObject | object) => JSON.stringify(value).includes(`"${id}"`);
  const isLive = ({ status }: Row) => status !== 'OBSOLETE';
  const services = Object.values(state.services).flatMap((table) => Object.values(table));
  const user = services.find(
    (other) =>
      other.id !== id &&
      other.madeFor !== id &&
      mentions([{ ...other.row, acl: null }, other.parts['hosts'], other.parts['deployments']?.filter(isLive)]),
  );
  const { subnet, instance } = state.resources;
  const older = [
    ...Object.values(subnet).filter(({ routeTableId }) => routeTableId === id),
    ...Object.values(instance).filter(({ serviceAccountId }) => serviceAccountId === id),
  ].find(({ deletedReads }) => deletedReads === undefined);
  if (user !== undefined || older !== undefined) throw precondition(`${id} is used by ${(user ?? older)?.id}`);
}
