import { cloudUrl, isShortName } from '../../../../core/steps/service-short-names.ts';
import { isAgentSignedOut, speaksOfAccess } from '../../transport/failure-details.ts';
import { namesAgent } from '../../transport/service-failures.ts';
import {
  concerns,
  deniesUnnamed,
  emailsIn,
  field,
  isMissing,
  type LateEffect,
  type LateEffects,
} from '../../write-kit/match-refusal-to-change.ts';

const isStillDisabled: LateEffect = (change, refused) => {
  const { failure, service } = refused;
  const api = field(change, 'service');
  const disabled = failure.metadata['service'] ?? /\b[a-z.]+\.googleapis\.com\b/.exec(failure.message)?.[0];
  const isThisApi = (disabled ?? hostOf(service)) === api;
  const isDisabled = failure.diagnostic.code === 'API_DISABLED' || /\bAPI\b.*\bnot enabled/.test(failure.message);
  return isDisabled && isThisApi && concerns(refused, field(change, 'project_id')) && `the new API ${api}`;
};

const hasNoAgentYet: LateEffect = (change, refused) => {
  const { failure, service } = refused;
  const api = field(change, 'service');
  const [name = ''] = api.split('.');
  const isInAddress = emailsIn(failure).some((email) => email.replaceAll('-', '').includes(name));
  const isOwnAgent = hostOf(service) === api || isInAddress || refused.agentOf(name)?.test(failure.message) === true;
  const isAboutAgent = failure.diagnostic.code === 'AGENT_DENIED' || namesAgent(failure) || deniesUnnamed(failure);
  const isLate = speaksOfAccess(failure) || isMissing(failure) || isAgentSignedOut(failure);
  const fits = isAboutAgent && isLate && isOwnAgent && concerns(refused, field(change, 'project_id'));
  return fits && `the service agent of ${api}`;
};

export const lateEffects: LateEffects = {
  service: { afterWrite: [isStillDisabled, hasNoAgentYet] },
  serviceIdentities: { afterWrite: [hasNoAgentYet] },
};

function hostOf(service: string): string {
  return isShortName(service) ? new URL(cloudUrl(service)).host : service;
}
