import { refine } from '../../generic/model/refine.ts';

const PROTOCOLS = ['tcp', 'ssl', 'http', 'https', 'http2', 'grpc', 'grpcTls'];

const healthCheck = refine('compute.healthChecks', {
  knownInDepth: true,
  alternatives: [PROTOCOLS.map((protocol) => `${protocol}HealthCheck`)],
});

const limits = (...names: string[]) => names.map((name) => `backends.max${name}`);

const backendService = refine('compute.backendServices', {
  knownInDepth: true,
  fixed: ['network'],
  keyed: { backends: 'group' },
  sets: ['healthChecks', 'customRequestHeaders', 'customResponseHeaders'],
  ordered: ['localityLbPolicies'],
  alternatives: [
    ['localityLbPolicy', 'localityLbPolicies'],
    limits(
      'Rate',
      'RatePerInstance',
      'RatePerEndpoint',
      'Connections',
      'ConnectionsPerInstance',
      'ConnectionsPerEndpoint',
    ),
  ],
});

const backendBucket = refine('compute.backendBuckets', { knownInDepth: true, sets: ['customResponseHeaders'] });

/** A redirect rules out both a service and a route action. Those two may go together. */
const redirects =
  (redirect: string, ...others: string[]) =>
  (prefix: string) =>
    others.map((other) => [prefix + redirect, prefix + other]);

const urlMap = refine('compute.urlMaps', {
  knownInDepth: true,
  sets: ['hostRules', 'hostRules.hosts', 'pathMatchers.pathRules', 'pathMatchers.pathRules.paths'],
  keyed: { pathMatchers: 'name', 'pathMatchers.routeRules': 'priority' },
  alternatives: [
    ...['', 'pathMatchers.'].flatMap(redirects('defaultUrlRedirect', 'defaultService', 'defaultRouteAction')),
    ...['pathMatchers.pathRules.', 'pathMatchers.routeRules.'].flatMap(
      redirects('urlRedirect', 'service', 'routeAction'),
    ),
    ['pathMatchers.pathRules', 'pathMatchers.routeRules'],
    ['prefixMatch', 'fullPathMatch', 'regexMatch', 'pathTemplateMatch'].map(
      (match) => `pathMatchers.routeRules.matchRules.${match}`,
    ),
  ],
});

// The first certificate is the default one.
const proxies = [
  refine('compute.targetHttpProxies', { knownInDepth: true, fixed: ['description', 'proxyBind'] }),
  refine('compute.targetHttpsProxies', {
    knownInDepth: true,
    fixed: ['description', 'proxyBind', 'tlsEarlyData'],
    ordered: ['sslCertificates'],
  }),
  refine('compute.targetSslProxies', { knownInDepth: true, ordered: ['sslCertificates'] }),
  refine('compute.targetTcpProxies', { knownInDepth: true }),
];

const withoutFinalDot = (domain: string) => domain.replace(/\.$/, '');

const certificate = refine('compute.sslCertificates', {
  knownInDepth: true,
  same: {
    'managed.domains': (declared, live) =>
      typeof declared === 'string' && withoutFinalDot(declared) === withoutFinalDot(String(live)),
  },
});

const endpointGroup = refine('compute.networkEndpointGroups', { knownInDepth: true });

export const refinement = [healthCheck, backendService, backendBucket, urlMap, ...proxies, certificate, endpointGroup];
