// The shipped load balancer signs nobody in, and the shipped Cloud Run service by default admits only signed-in callers.

import type { Diagnostic } from '../../../../core/diagnostics.ts';
import type { NamingStep } from '../../../../core/steps/name-checks.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import { valueAt } from '../../../../core/value-paths.ts';
import { displayObject, objectOf, textAt } from '../../../../core/values/value.ts';
import { stepDiagnostic } from '../../../kit/linking.ts';
import type { DeclaredSteps } from '../../definition/plan-warnings.ts';
import { nameOf } from '../../definition/refused-combinations.ts';

const isShipped = ({ step }: NamingStep) => step.module?.isShipped === true;

/** Warns when a plan puts a load balancer before a Cloud Run service that refuses its visitors, or closes that service. */
export function planWarnings(steps: readonly NamingStep[], declared: DeclaredSteps): readonly Diagnostic[] {
  return declared.ofKind('compute.networkEndpointGroups').flatMap((group) =>
    servicesOf(group, declared).flatMap((service) => {
      const wasOpen = objectOf(service.live?.resource)['invokerIamDisabled'] === true;
      const isNew = group.write === 'create' || service.write === 'create' || (service.write === 'update' && wasOpen);
      // Steps that somebody wrote by hand on both sides may well be meant for callers with a token.
      if (!isNew || !(isShipped(group) || isShipped(service))) return [];
      if (admitsEverybody(service, steps) || !servesVisitors(group, declared)) return [];
      return stepDiagnostic((service.write === null ? group : service).step, {
        code: 'VISITORS_REFUSED',
        path: [],
        detail: `The service ${lastId(nameOf(service))} admits only signed-in callers, so its load balancer's visitors will get an error such as 403.`,
        hint: `To admit everybody, give the service ${isShipped(service) ? '"access: load-balancer"' : '"invokerIamDisabled: true"'}.`,
      });
    }),
  );
}

function servicesOf(group: NamingStep, declared: DeclaredSteps): readonly NamingStep[] {
  const id = valueAt(displayObject(group.desired), 'cloudRun.service');
  const location = nameOf(group).replace(/\/regions\/([^/]+)\/.*/, '/locations/$1');
  return typeof id === 'string' ? declared.named(['run.services'], `${location}/services/${id}`) : [];
}

/** A value that is unknown yet may turn out to be true. */
function admitsEverybody(service: NamingStep, steps: readonly NamingStep[]): boolean {
  const isUnchecked = service.desired['invokerIamDisabled'] ?? objectOf(service.live?.resource)['invokerIamDisabled'];
  const opens = ({ spec, desired }: NamingStep) =>
    spec.isGrant &&
    spec.kind === 'ensure' &&
    desired['member'] === 'allUsers' &&
    textAt(desired, 'resource').endsWith(nameOf(service));
  return Boolean(isUnchecked) || steps.some(opens);
}

/** Identity-Aware Proxy signs the visitors in, and an internal load balancer has none. */
function servesVisitors(group: NamingStep, declared: DeclaredSteps): boolean {
  return declared.ofKind('compute.backendServices').some(({ desired }) => {
    const fields = displayObject(desired);
    const isOfGroup = JSON.stringify(fields['backends'] ?? []).includes(`${nameOf(group)}"`);
    return (
      isOfGroup && !valueAt(fields, 'iap.enabled') && !textAt(fields, 'loadBalancingScheme').startsWith('INTERNAL')
    );
  });
}
