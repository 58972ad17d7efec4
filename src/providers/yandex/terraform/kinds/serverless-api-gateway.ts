import { mapMembers, objectOf, textAt } from '../../../../core/values/value.ts';
import { objectsIn } from '../../../kit/terraform/json.ts';
import { specificationIn } from '../../yc/gateway-specification.ts';
import { inSeconds, named, optionalBlock, type TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = {
  type: 'yandex_api_gateway',
  lacksImport: true,
  row: (gateway) => ({
    execution_timeout: inSeconds(gateway['execution_timeout']),
    attached_domains: objectsIn(gateway['custom_domains']).map(({ fqdn = '', certificate_id = '' }) => ({
      domain: fqdn,
      certificate_id,
    })),
    connectivity: optionalBlock(gateway['connectivity']),
    log_options: optionalBlock(gateway['log_options']),
    variables: mapMembers(objectOf(gateway['variables']), (value) => ({ string_value: String(value) })),
  }),
  details: (gateway) => specificationIn({ openapi_spec: textAt(gateway, 'spec') }),
  undeclarable: ['canary'],
  converted: named('log_options'),
};
