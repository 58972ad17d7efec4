import { type JsonObject, objectOf, textAt, type ValueObject } from '../../../../core/values/value.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import type { ApiRequest } from '../../transport/client.ts';

/** Version 1 of the API works only on the region's host, and a create needs the project as its namespace. */
function inRegion(request: ApiRequest): ApiRequest {
  const [, project = '', region] = /projects\/([^/]+)\/locations\/([a-z][a-z\d-]*)\//.exec(request.path) ?? [];
  if (region === undefined) return request;
  const regional = { ...request, service: `${region}-${request.service}` };
  if (request.method !== 'POST') return regional;
  const body = objectOf(request.body);
  const metadata: JsonObject = { namespace: project, ...objectOf(body['metadata']) };
  return { ...regional, body: { ...body, metadata } };
}

/** A mapping names its service by the short name, in the mapping's own region. */
function mappedService(desired: ValueObject): readonly string[] {
  const [location] = /^projects\/[^/]+\/locations\/[^/]+/.exec(textAt(desired, 'name')) ?? [];
  const service = textAt(objectOf(desired['spec']), 'routeName');
  return location === undefined || service === '' ? [] : [`${location}/services/${service}`];
}

export const refinement = refine('run.domainmappings', {
  // It is not ready until the domain's DNS records are set.
  health: { states: { RECONCILING: 'waiting' } },
  noun: 'domain mapping',
  extend: () => ({ notes: '`name` is the domain, such as shop.acme.example.' }),
  order: { uses: mappedService, passesCallsOn: true },
  compare: {
    notReturned: ['spec.forceOverride'],
    // The namespace can only be the mapping's own project, and Google returns that by its number.
    same: { 'metadata.namespace': (_, live) => /^\d+$/.test(String(live)) },
  },
  requests: {
    additions: { apiVersion: null, kind: null },
    defaults: { apiVersion: 'domains.cloudrun.com/v1', kind: 'DomainMapping' },
    rewrite: inRegion,
  },
});
