import type { PlannedWrite, PreflightFinding, WriteCheck } from '../../preflight.ts';
import { kindOf } from '../actions.ts';
import { Services } from './api-and-billing.ts';
import { Access, type Preflight } from './missing-permissions.ts';
import { smallestRoles } from './roles.ts';
import { validate } from './validate-only.ts';

/** Asks Google whether it would accept each write. Changes nothing. docs/reference/preflight.md has the rules. */
export async function checkWrites(preflight: Preflight): Promise<readonly WriteCheck[]> {
  const services = new Services(preflight);
  const [ofAccess, ofServices] = await Promise.all([
    new Access(preflight).findings(),
    Promise.all(preflight.writes.map((write) => services.findings(write))),
  ]);
  const check = async (write: PlannedWrite, findings: readonly PreflightFinding[]): Promise<WriteCheck> => {
    const roles = smallestRoles(findings.flatMap(({ missing }) => missing ?? []));
    const isRefused = findings.some(({ answer }) => answer === 'no');
    const validation = isRefused || services.apis.isProjectUnready(write) ? null : await validate(write, preflight);
    if (validation === null) return { findings, roles, validated: false };
    if (validation !== 'accepted') return { findings: [...findings, validation], roles, validated: false };
    // Google has checked this request's permissions and API itself.
    const isWhole = kindOf(write.declaration).requests(write).length === 1;
    return { findings: isWhole ? [] : findings, roles, validated: true };
  };
  return Promise.all(
    preflight.writes.map((write, index) => check(write, [...(ofAccess[index] ?? []), ...(ofServices[index] ?? [])])),
  );
}
