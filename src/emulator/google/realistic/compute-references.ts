// Compute takes other resources by their URLs, and only from places that fit.
import { isList, isObject, type Json, type JsonObject, objectsAt } from '../../json.ts';
import { refusal } from '../store/fields.ts';
import { idOf, type StoreRequest, storedBelow } from '../store/request.ts';

const URL_FIELD =
  /^(network|subnetwork|sourceImage|sourceSnapshot|healthChecks?|instanceTemplate|urlMap|defaultService|backendService|sslCertificates|group|router|natIps)$/;
const FREE_FORM = /^(labels|metadata|annotations|resourceManagerTags)$/;
const SCOPED = /(^|\/)(global|regions|zones)\//;

const invalid = (field: string, value: Json | undefined, why: string) =>
  refusal(`Invalid value for field '${field}': '${value}'. ${why}`);
const regionIn = (url: Json | undefined) => /(?:regions|zones)\/([a-z]+-[a-z]+\d+)/.exec(String(url))?.[1];

export function checkComputeReferences(resource: JsonObject, request: StoreRequest): void {
  if (request.service !== 'compute') return;
  checkUrls(resource, 'resource', '');
  const type = resource['networkEndpointType'];
  if ((type === 'SERVERLESS' || type === 'PRIVATE_SERVICE_CONNECT') && !request.name.includes('/regions/'))
    throw invalid(
      'resource.networkEndpointType',
      type,
      `Network endpoint of type ${type} is only allowed in regional scope.`,
    );
  for (const [index, nic] of objectsAt(resource, 'networkInterfaces').entries())
    checkInterface(nic, `resource.networkInterfaces[${index}]`, request);
}

function checkUrls(value: Json | undefined, field: string, key: string): void {
  if (FREE_FORM.test(key) || (value === 'default' && /networkInterfaces\[\d+\]\.network$/.test(field))) return;
  if (isList(value)) for (const [index, item] of value.entries()) checkUrls(item, `${field}[${index}]`, key);
  else if (isObject(value))
    for (const [inner, item] of Object.entries(value)) checkUrls(item, `${field}.${inner}`, inner);
  else if (value && URL_FIELD.test(key) && !SCOPED.test(String(value)))
    throw invalid(field, value, 'The URL is malformed.');
}

function checkInterface(nic: JsonObject, field: string, request: StoreRequest): void {
  const region = regionIn(request.name);
  if ((regionIn(nic['subnetwork']) ?? region) !== region) {
    const why = "Scope of the specified subnetwork doesn't match the scope of the instance.";
    throw invalid(`${field}.subnetwork`, nic['subnetwork'], why);
  }
  const ip = objectsAt(nic, 'accessConfigs')[0]?.['natIP'];
  if (ip === undefined) return;
  const reserving = storedBelow(request, `projects/${idOf(request, 'projects')}/`).filter(
    ([, one]) => one['address'] === ip,
  );
  if (reserving.length === 0 || reserving.some(([name]) => regionIn(name) === region)) return;
  const why = `The specified external IP address '${ip}' was not found in region '${region}'.`;
  throw invalid(`${field}.accessConfigs[0].natIP`, ip, why);
}
