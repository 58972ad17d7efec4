import { createHash } from 'node:crypto';
import { ApiError, errorInfo, preconditionFailure } from '../wire/errors.ts';

const DOMAIN = 'serviceusage.googleapis.com';

/** Service Usage ends its messages with a support token. */
function withHelpToken(message: string): string {
  return `${message}\nHelp Token: A${createHash('sha256').update(message).digest('base64url')}`;
}

function permissionDenied(text: string, verb: string, resource: string, service?: string): ApiError {
  const permission = `serviceusage.services.${verb}`;
  const subject = `?error_code=110002&service=${DOMAIN}&permission=${permission}&resource=${resource}`;
  return new ApiError('PERMISSION_DENIED', withHelpToken(text), [
    preconditionFailure('googleapis.com', subject),
    errorInfo('AUTH_PERMISSION_DENIED', DOMAIN, { permission, resource, service }),
  ]);
}

export function listDenied(consumer: string): ApiError {
  return permissionDenied(`Permission denied to list services for consumer container [${consumer}]`, 'list', consumer);
}

export function serviceDenied(verb: 'get' | 'enable' | 'disable', service: string, consumer: string): ApiError {
  return permissionDenied(`Permission denied to ${verb} service [${service}]`, verb, consumer, DOMAIN);
}

/** The error for a write by a caller who can't see the project. */
export function projectNotFound(id: string): ApiError {
  return new ApiError('PERMISSION_DENIED', withHelpToken(`Project '${id}' not found or permission denied.`), [
    preconditionFailure('googleapis.com', `?error_code=210002&type=Project&resource_id=${id}`),
    errorInfo('RESOURCES_NOT_FOUND', DOMAIN, { resource_id: id, type: 'Project' }),
  ]);
}

export function serviceNotFound(services: readonly string[]): ApiError {
  const joined = services.join(',');
  return new ApiError('PERMISSION_DENIED', withHelpToken(`Not found or permission denied for service(s): ${joined}.`), [
    preconditionFailure('googleapis.com', `?error_code=220002&services=${joined}`),
    errorInfo('SERVICE_CONFIG_NOT_FOUND_OR_PERMISSION_DENIED', DOMAIN, { services: joined }),
  ]);
}

export function billingMissing(projectNumber: string, services: readonly string[], linkedButClosed: boolean): ApiError {
  const joined = services.join(',');
  const state = linkedButClosed ? 'not open' : 'not found';
  const reason = linkedButClosed ? 'UREQ_PROJECT_BILLING_NOT_OPEN' : 'UREQ_PROJECT_BILLING_NOT_FOUND';
  const code = linkedButClosed ? 390002 : 390001;
  const text =
    `Billing account for project '${projectNumber}' is ${state}. ` +
    `Billing must be enabled for activation of service(s) '${joined}' to proceed.`;
  const subject = `?error_code=${code}&project=${projectNumber}${services.map((service) => `&services=${service}`).join('')}`;
  return new ApiError('FAILED_PRECONDITION', withHelpToken(text), [
    preconditionFailure('googleapis.com/billing-enabled', subject),
    errorInfo(reason, `${DOMAIN}/billing-enabled`, { project: projectNumber, services: joined }),
  ]);
}

export function hasDependents(service: string, dependents: readonly string[]): ApiError {
  const joined = dependents.join(',');
  const text =
    `The service ${service} is depended on by the following active service(s): ${joined}; ` +
    'Please specify disable_dependent_services=true if you want to proceed with disabling all services.';
  return new ApiError('FAILED_PRECONDITION', withHelpToken(text), [
    preconditionFailure('googleapis.com', `?error_code=100001&service_name=${service}&services=${joined}`),
    errorInfo('COMMON_SU_SERVICE_HAS_DEPENDENT_SERVICES', DOMAIN, { service_name: service, services: joined }),
  ]);
}

export function hasUsage(service: string): ApiError {
  const text =
    `The service ${service} has usage in the last 30 days. ` +
    'Please specify check_if_service_has_usage=SKIP if you want to proceed with disabling the service.';
  return new ApiError('FAILED_PRECONDITION', withHelpToken(text), [
    preconditionFailure('googleapis.com', `?error_code=100002&service_name=${service}`),
    errorInfo('COMMON_SU_SERVICE_HAS_USAGE', DOMAIN, { service_name: service }),
  ]);
}

export function changeInProgress(services: readonly string[]): ApiError {
  const text = `Another activation or deactivation is in progress for the following service(s): ${services.join(',')}`;
  return new ApiError('FAILED_PRECONDITION', withHelpToken(text));
}

export function notEnabled(service: string): ApiError {
  return new ApiError('FAILED_PRECONDITION', withHelpToken(`The service ${service} is not enabled.`));
}
