import { EVERY_WRITE, type PreflightRules } from '../../definition/preflight-rules.ts';

export const preflight: PreflightRules = {
  alsoNeeded: { 'dns.managedZones.rrsets': [{ permission: 'dns.changes.create', on: EVERY_WRITE }] },
  needsBilling: true,
  furtherReads: { 'dns.managedZones': ['dns.resourceRecordSets.list'] },
};
