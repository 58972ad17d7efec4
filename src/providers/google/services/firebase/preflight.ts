import type { PreflightRules } from '../../definition/preflight-rules.ts';

/** Adding Firebase also enables its APIs, as the caller. */
const TO_ADD = ['resourcemanager.projects.get', 'serviceusage.services.enable', 'serviceusage.services.get'];

export const preflight: PreflightRules = {
  alsoNeeded: { 'firebase.projects': TO_ADD.map((permission) => ({ permission, on: ['create'] })) },
};
