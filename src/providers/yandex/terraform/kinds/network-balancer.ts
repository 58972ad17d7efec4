import { textAt } from '../../../../core/values/value.ts';
import { objectsIn } from '../../../kit/terraform/json.ts';
import { inSeconds, named, optionalBlock, type TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = {
  type: 'yandex_lb_network_load_balancer',
  row: (balancer) => ({
    type: textAt(balancer, 'type').toUpperCase(),
    listeners: objectsIn(balancer['listener']).map((listener) => ({
      ...listener,
      target_port: listener['target_port'] || null,
      ...optionalBlock(listener['external_address_spec']),
      ...optionalBlock(listener['internal_address_spec']),
    })),
    attached_target_groups: objectsIn(balancer['attached_target_group']).map((group) => ({
      ...group,
      health_checks: objectsIn(group['healthcheck']).map((check) => ({
        interval: inSeconds(check['interval']),
        timeout: inSeconds(check['timeout']),
        healthy_threshold: check['healthy_threshold'] || null,
        unhealthy_threshold: check['unhealthy_threshold'] || null,
        tcp_options: optionalBlock(check['tcp_options']),
        http_options: optionalBlock(check['http_options']),
      })),
    })),
  }),
  undeclarable: ['allow_zonal_shift'],
  converted: named('allow_zonal_shift'),
};
