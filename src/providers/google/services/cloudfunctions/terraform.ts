import { valueAt } from '../../../../core/value-paths.ts';
import { type JsonObject, objectOf } from '../../../../core/values/value.ts';
import { type Attribute, type Block, blockOf, isEmpty, Withheld } from '../../definition/terraform-attributes.ts';
import type { HasNewCode, TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  prefixes: ['cloudfunctions2'],
  types: {
    cloudfunctions2_function: { deployedCode },
    cloudfunctions_function: {
      version: 'v1',
      computed: ['https_trigger_url'],
      reshape: { '': firstGeneration, event_trigger: withRetry },
      explained: {
        keys: {
          https_trigger_security_level: 'input.httpsTrigger.securityLevel',
          source_archive_bucket: 'input.sourceArchiveUrl',
          source_archive_object: 'input.sourceArchiveUrl',
          trigger_http: 'input.httpsTrigger',
        },
      },
    },
  },
  // The collection depends on the event's type.
  addresses: (one) => [[String(blockOf(one['service_config'])?.['uri']), 'serviceConfig.uri']],
  derivedDomain: 'cloudfunctions.net',
  nameResult: { field: 'name' },
  imports: {
    'cloudfunctions.functions': ({ name, variant }) => {
      if (variant === undefined) return null;
      // Only the API's first version has the runtime at the top.
      const isFirstGeneration = variant.environment === 'GEN_1' || Boolean(variant.runtime);
      return { type: isFirstGeneration ? 'cloudfunctions_function' : 'cloudfunctions2_function', id: name };
    },
  },
};

/** Each deployment has a build of its own. Google mostly shows its own copy of the archive, and a state the original. */
function deployedCode(values: JsonObject): HasNewCode {
  const build = valueAt(values, 'build_config.0.build');
  const { bucket, object, generation } = objectOf(valueAt(values, 'build_config.0.source.0.storage_source.0'));
  return (live) => {
    const [liveBuild, source] = [
      valueAt(live, 'buildConfig.build'),
      objectOf(valueAt(live, 'buildConfig.source.storageSource')),
    ];
    const isCopy = source['bucket'] !== bucket && String(source['bucket']).startsWith('gcf-');
    const hasGenerations = Boolean(generation && source['generation']);
    const isSameGeneration = hasGenerations && String(generation) === String(source['generation']);
    if (build && liveBuild && build !== liveBuild) return true;
    if (isCopy) return (build && liveBuild) || isSameGeneration ? false : null;
    return source['bucket'] !== bucket || source['object'] !== object || (hasGenerations && !isSameGeneration);
  };
}

function firstGeneration(stored: Block): Block {
  const {
    source_archive_bucket: bucket = null,
    source_archive_object: object = null,
    trigger_http: isHttp,
    https_trigger_security_level: level = null,
    timeout = null,
    ...rest
  } = stored;
  return {
    ...rest,
    timeout: typeof timeout === 'number' ? `${timeout}s` : timeout,
    source_archive_url: archiveUrl(bucket, object),
    https_trigger: isEmpty(isHttp) ? null : [{ security_level: level }],
  };
}

function archiveUrl(bucket: Attribute, object: Attribute): Attribute {
  const withheld = [bucket, object].find((part) => part instanceof Withheld);
  return withheld ?? (isEmpty(bucket) ? null : `gs://${bucket}/${object}`);
}

/** In the API, the presence of an empty object turns the retries on. */
function withRetry(trigger: Block): Block {
  const { retry } = blockOf(trigger['failure_policy']) ?? {};
  if (typeof retry !== 'boolean') return trigger;
  return { ...trigger, failure_policy: retry ? [{ retry: [{}] }] : null };
}
