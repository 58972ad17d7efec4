import { protects, restricts } from '../../../kit/dangers.ts';
import { refine } from '../../generic/model/refine.ts';

const PROTOCOLS = ['tcp', 'ssl', 'http', 'https', 'http2', 'grpc', 'grpcTls'];

const healthCheck = refine('compute.healthChecks', {
  changes: { knownInDepth: true },
  choices: { alternatives: [PROTOCOLS.map((protocol) => `${protocol}HealthCheck`)] },
});

const limits = (...names: string[]) => names.map((name) => `backends.max${name}`);

const backendService = refine('compute.backendServices', {
  changes: { knownInDepth: true, fixed: ['network'] },
  lists: {
    keyed: { backends: 'group' },
    sets: ['healthChecks', 'customRequestHeaders', 'customResponseHeaders'],
    ordered: ['localityLbPolicies'],
  },
  choices: {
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
  },
  dangers: { 'iap.enabled': restricts(), securityPolicy: protects(), 'logConfig.enable': protects() },
});

const backendBucket = refine('compute.backendBuckets', {
  changes: { knownInDepth: true },
  lists: { sets: ['customResponseHeaders'] },
});

/** A redirect rules out both a service and a route action. Those two may go together. */
const redirects =
  (redirect: string, ...others: string[]) =>
  (prefix: string) =>
    others.map((other) => [prefix + redirect, prefix + other]);

const urlMap = refine('compute.urlMaps', {
  changes: { knownInDepth: true },
  lists: {
    sets: ['hostRules', 'hostRules.hosts', 'pathMatchers.pathRules', 'pathMatchers.pathRules.paths'],
    keyed: { pathMatchers: 'name', 'pathMatchers.routeRules': 'priority' },
  },
  choices: {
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
  },
});

// The first certificate is the default one.
const proxies = [
  refine('compute.targetHttpProxies', { changes: { knownInDepth: true, fixed: ['description', 'proxyBind'] } }),
  refine('compute.targetHttpsProxies', {
    changes: { knownInDepth: true, fixed: ['description', 'proxyBind', 'tlsEarlyData'] },
    lists: { ordered: ['sslCertificates'] },
  }),
  refine('compute.targetSslProxies', { changes: { knownInDepth: true }, lists: { ordered: ['sslCertificates'] } }),
  refine('compute.targetTcpProxies', { changes: { knownInDepth: true } }),
];

const withoutFinalDot = (domain: string) => domain.replace(/\.$/, '');

const certificate = refine('compute.sslCertificates', {
  changes: { knownInDepth: true },
  compare: {
    same: {
      'managed.domains': (declared, live) =>
        typeof declared === 'string' && withoutFinalDot(declared) === withoutFinalDot(String(live)),
    },
  },
});

const endpointGroup = refine('compute.networkEndpointGroups', { changes: { knownInDepth: true } });

export const refinement = [healthCheck, backendService, backendBucket, urlMap, ...proxies, certificate, endpointGroup];
